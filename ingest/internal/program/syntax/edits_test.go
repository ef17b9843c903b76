package syntax

import "testing"

func TestComparePython(t *testing.T) {
	for _, c := range []struct {
		name, before, after string
		want                Edit
	}{
		{"layout", "x = f('a', b)", "'''Why.'''\nx = f(\n  \"a\", b)  # so\n", SameResult},
		{"deleted output", "print(x)\nlog.info('a')\nx.execute()\ny = x", "y = x", SameResult},
		{"factor", "y = x * 2 + 0.5", "y = x * 3 + 0.25", OtherValues},
		{"threshold", "y = x[x.fee > 5]", "y = x[x.fee > 6]", OtherValues},
		{"added output", "y = x", "print(x['a'])\ny = x", OtherCode},
		{"deleted SQL", "db.execute('create table t (a int)')\ny = x", "y = x", OtherCode},
		{"deleted effect in output", "print(x.pop('a'))\ny = x", "y = x", OtherCode},
		{"deleted only statement", "if a:\n  print(x)\ny = x", "if a:\ny = x", OtherCode},
		{"deleted method", "x.reset_index(inplace=True)\ny = x", "y = x", OtherCode},
		{"position", "y = x.iloc[:, 2]", "y = x.iloc[:, 3]", OtherCode},
		{"zero", "y = x / 2", "y = x / 0", OtherCode},
		{"string", "y = x['a']", "y = x['b']", OtherCode},
		{"format", "y = f'''\n{a} b'''", "y = f'''\n{a} c'''", OtherCode},
		{"indentation", "if a:\n  b()\n  c()", "if a:\n  b()\nc()", OtherCode},
		{"open string", "y = 'a'", "y = 'a", OtherCode},
	} {
		if got := ComparePython(c.before, c.after); got != c.want {
			t.Errorf("%s: got %d, want %d", c.name, got, c.want)
		}
	}
}
