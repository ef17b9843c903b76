package eval

import "testing"

// The results are those of Python 3, Java 17 and Scala's library. A bar separates the results of several paths.
func TestStringMethods(t *testing.T) {
	type example struct{ expression, want string }
	for _, language := range []struct {
		file, before, after string
		examples            []example
	}{
		{"a.py", "import os\ndb_name = os.environ['db_name']\nout(", ")", []example{
			{`'a\nb\n'.splitlines()`, "['a', 'b']"},
			{`'a\r\n\r\nb'.splitlines()`, "['a', '', 'b']"},
			{`''.splitlines()`, "[]"},
			{`'a\nb'.splitlines(True)`, "['a\n', 'b']"},
			{`len([line for line in open('c.ini')]), len(open('lines.txt').readlines())`, "2 2"},
			{`'a,b,,'.split(',')`, "['a', 'b', '', '']"},
			{`'a,b,c'.split(',', 1), 'a,b,c'.rsplit(',', 1)`, "['a', 'b,c'] ['a,b', 'c']"},
			{`' a  b c '.split(), '  '.split()`, "['a', 'b', 'c'] []"},
			{`' a  b c '.split(None, 1), ' a b  c '.rsplit(maxsplit=1)`, "['a', 'b c '] [' a b', 'c']"},
			{`' a '.split(None, 1), ' a '.split(None, 0)`, "['a'] ['a ']"},
			{`f'{db_name}_x'.split('_')`, "['${db_name}', 'x']"},
			{`f'a.{db_name}.b'.replace('.', '_', 1)`, "a_${db_name}.b"},
			{`'7'.zfill(3), '-7'.zfill(3), 'ä'.zfill(2)`, "007 -07 0ä"},
			{`'raw_x'.startswith('x', 4), 'raw_x'.endswith('raw', 0, 3)`, "True True"},
		}},
		{"A.java", "class A { public static void main(String[] a) { out(", "); } }", []example{
			{`"PROD".equalsIgnoreCase("prod"), "PROD".equals("prod"), "a".equalsIgnoreCase("b")`, "true false false"},
			{`"prod".equalsIgnoreCase(System.getProperty("env", "PROD")) ? "live" : "test"`, "live|test"},
			{`" ".isEmpty(), "".isEmpty(), " ".isBlank(), " a".isBlank()`, "false true true false"},
			{`("" + System.getenv("A")).isEmpty() ? "none" : "some"`, "none|some"},
			{`("a" + System.getenv("A")).isEmpty()`, "false"},
			{`"a\r\nb\n".lines()`, "['a', 'b']"},
			{`"a;b;;".split(";"), "a;b;".split(";", -1), "".split(";")`, "['a', 'b'] ['a', 'b', ''] ['']"},
			{`"a.b.c".split("\\.", 2)`, "['a', 'b.c']"},
			{`"a , b,c".split("\\s*,\\s*"), " a  b".split("\\s+")`, "['a', 'b', 'c'] ['', 'a', 'b']"},
			{`"raw_x".startsWith("x", 4)`, "true"},
		}},
		{"a.scala", "object A { def main(args: Array[String]): Unit = out(", ") }", []example{
			{`scala.io.Source.fromFile("lines.txt").getLines()`, "['a', 'b']"},
			{`" ".isEmpty, " ".nonEmpty`, "false true"},
			{`"a.b".split('.'), "a|b".split('|')`, "['a', 'b'] ['a', 'b']"},
			{`"a\n  |b".stripMargin, "a\n  #b|".stripMargin('#')`, "a\nb a\nb|"},
		}},
	} {
		for _, e := range language.examples {
			got, err := run(language.file, language.before+e.expression+language.after)
			if got != e.want || err != nil {
				t.Errorf("%s: got %q, %v; want %q", e.expression, got, err, e.want)
			}
		}
	}
}
