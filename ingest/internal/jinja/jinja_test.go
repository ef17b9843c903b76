package jinja

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A testHost has an unknown value, one with a guess, and a template to include.
type testHost struct{ assumed []string }

func (h *testHost) Global(_ *State, name string) (Value, bool) {
	v, ok := map[string]Value{
		"modules": Modules, "rows": &Unknown{What: problem.Text("rows"), Text: "?"}, "columns": &Unknown{What: problem.Text("columns"), Text: "*", Guess: NewList("a")},
		"return": Func(func(s *State, a Args) Value { return s.Return(a.Get(0, "", nil)) }),
	}[name]
	return v, ok
}

func (h *testHost) Missing(s *State, name string, _ Args) Value { return s.Fail("%s is missing", name) }
func (h *testHost) Assume(u *Unknown)                           { h.assumed = append(h.assumed, u.What.String()) }
func (h *testHost) Spell(u *Unknown) string                     { return u.Text }

func (h *testHost) Load(name string) (*Template, error) {
	text, ok := map[string]string{"part": "{% macro f() %}F{% endmacro %}[{{ x }}]", "self": "{% include 'self' %}"}[name]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return Parse(text)
}

func render(h *testHost, text string) (string, []int, error) {
	t, err := Parse(text)
	if err != nil {
		return "", nil, err
	}
	return NewState(h).Render(t)
}

// TestRender compares with what Jinja 3.1 has written for the same templates. Each has a line, and its result the next: a quoted
// text, or the word error.
func TestRender(t *testing.T) {
	recorded, err := os.ReadFile("testdata/jinja.txt")
	if err != nil {
		t.Fatal(err)
	}
	for c := range strings.SplitSeq(strings.TrimSpace(string(recorded)), "\n\n") {
		template, result, _ := strings.Cut(c, "\n")
		want, _ := strconv.Unquote(result)
		if got, _, err := render(new(testHost), template); got != want || (err != nil) != (result == "error") {
			t.Errorf("%s\ngot  %q, %v\nwant %s", template, got, err, result)
		}
	}
}

func TestUnknownValues(t *testing.T) {
	for _, c := range []struct{ template, want, assumed string }{
		{"{% set v = rows.columns[0].values() | list + [1] %}{{ v }} {{ 'a' ~ rows }} {{ rows is defined }}", "? a? True", ""},
		{"{% for r in rows %}x{% else %}y{% endfor %}", "y", "rows"},
		{"{% if rows | length > 0 %}x{% endif %}{% if not rows %}y{% endif %}{% if rows != 1 %}z{% endif %}", "yz", "rows rows rows"},
		{"{% if rows and false %}x{% endif %}{% if rows or true %}y{% endif %}", "y", ""},
		{"{% set c = columns %}{{ c }}", "*", ""},
		{"{{ columns | join }}", "a", "columns"},
	} {
		h := new(testHost)
		if got, _, err := render(h, c.template); err != nil || got != c.want || strings.Join(h.assumed, " ") != c.assumed {
			t.Errorf("%s: got %q, %v, assuming %v", c.template, got, err, h.assumed)
		}
	}
}

func TestOtherTemplates(t *testing.T) {
	const template = "{% set x = 1 %}{% include 'part' %}{% include 'no' ignore missing %}{% import 'part' as p %}{% from 'part' import f as g %}" +
		"{{ p.f() }}{{ g() }}{% macro m() %}a{{ return([1]) }}b{% endmacro %}{{ m() + [2] }}"
	if got, _, err := render(new(testHost), template); got != "[1]FF[1, 2]" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestReturnOutsideOfAMacroEndsTheTemplate(t *testing.T) {
	template, _ := Parse("{{ return(1) }}")
	s := NewState(new(testHost))
	if err := s.Try(func() { t.Errorf("it went on with %v", s.Expand(template)) }); err != nil {
		t.Error(err)
	}
}

func TestLines(t *testing.T) {
	text, lines, err := render(new(testHost), "{# a\n#}\none\n{% for i in [1, 2] -%}\n  {{ 'x\\ny' }}\n{% endfor %}\nend")
	if want := []int{2, 3, 5, 5, 5, 5, 6, 7}; err != nil || !slices.Equal(lines, want) {
		t.Errorf("%q has the lines %v, want %v: %v", text, lines, want, err)
	}
	_, _, err = render(new(testHost), "{% macro m() %}\n{{ none.a() }}{% endmacro %}\n{{ m() }}")
	if want := "line 3: in the macro m: none has no method a"; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestBlocks(t *testing.T) {
	blocks, err := Blocks("{# {% macro no() %} #}\n{%- macro a() %}{{ '{% endmacro %}' }}{% raw %}{% endmacro %}{% endraw %}{% endmacro %}\n"+
		"{% docs b %}it's{% enddocs %}{% macro c() %}", "macro", "docs")
	if len(blocks) != 2 || blocks[0].Name != "a" || blocks[0].Line != 2 || blocks[1].Body != "it's" || err == nil {
		t.Errorf("got %+v, %v", blocks, err)
	}
}

func TestFromYAML(t *testing.T) {
	v, err := FromYAML("base: &b {z: 1, a: no}\nown: {<<: *b, z: 2, d: 2024-01-02, s: 'no'}\nown2: 1\nown2: [1.5, ~]")
	want := "{'base': {'z': 1, 'a': False}, 'own': {'z': 2, 'a': False, 'd': 2024-01-02, 's': 'no'}, 'own2': [1.5, None]}"
	if got := NewState(nil).Text(v); err != nil || got != want {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestTemplatesEndAtALimit(t *testing.T) {
	value, nested, steps, repeat := budget.Template.Value, budget.TemplateNesting, budget.Template.Steps, strings.Repeat
	const long = "{% set x = 'a' * 100000 %}"
	doubled := "{% set x = [1] %}" + repeat("{% set x = [x, x] %}", 60)
	for name, c := range map[string]struct {
		template string
		want     *budget.Limit
	}{
		"list_in_itself":       {"{% set x = [] %}{% do x.append(x) %}{{ x }}", nested},
		"dictionary_in_itself": {"{% set x = {} %}{% do x.update({'a': x}) %}{{ x == x }}", nested},
		"list_doubles":         {doubled + "{{ x }}", value},
		"doubles_are_compared": {doubled + "{{ x == x }}", steps},
		"string_doubles":       {long + repeat("{% set x = x ~ x %}", 10), value},
		"repeat":               {"{{ 'a' * 10 ** 11 }}", value},
		"percent":              {"{{ '%9999999999s' % 'a' }}", value},
		"replace":              {long + "{{ x.replace('', x) }}", value},
		"join":                 {long + "{{ x | join(x) }}", value},
		"pattern":              {long + "{{ modules.re.sub('a', x, x) }}", value},
		"width":                {"{{ ['a'] | map('center', 9999999999) }}", value},
		"width_in_a_format":    {"{{ '{:>9999999999}'.format(1) }}", value},
		"batch":                {"{{ [1] | batch(9999999999, 1) }}", value},
		"range":                {"{% for i in range(999999999999) %}{% endfor %}", steps},
		"growing_loop":         {"{% set l = [1] %}{% for i in l %}{% do l.append(1) %}{% endfor %}", steps},
		"output":               {"{% for i in range(400) %}" + repeat("a", 100_000) + "{% endfor %}", budget.Template.Output},
		"macros":               {"{% macro g() %}{{ g() }}{% endmacro %}{{ g() }}", budget.MacroDepth},
		"includes":             {"{% include 'self' %}", budget.MacroDepth},
		"recursive_loop":       {"{% for i in [1] recursive %}{{ loop([1]) }}{% endfor %}", budget.Template.Depth},
		"chain":                {"{{ 1" + repeat(" + 1", 30_000) + " }}", budget.Template.Depth},
		"brackets":             {"{{ " + repeat("(", 1000) + "1" + repeat(")", 1000) + " }}", nested},
		"blocks":               {repeat("{% if a %}{% set b %}", 200), nested},
		"tokens":               {"{{ " + repeat("(", 2_000_001), budget.TemplateTokens},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, err := render(new(testHost), c.template)
			if exceeded, ok := errors.AsType[*budget.Error](err); !ok || exceeded.Limit != c.want {
				t.Errorf("got %.300v, want the limit of %v", err, c.want)
			}
		})
	}
}

// FuzzRender checks that a template ends with its text or an error, whatever it does.
func FuzzRender(f *testing.F) {
	recorded, _ := os.ReadFile("testdata/jinja.txt")
	for c := range strings.SplitSeq(string(recorded), "\n\n") {
		template, _, _ := strings.Cut(c, "\n")
		f.Add(template)
	}
	f.Fuzz(func(t *testing.T, template string) {
		_, _ = Blocks(template, "macro")
		text, lines, err := render(new(testHost), template)
		if errors.Is(err, errEvaluator) || err == nil && len(lines) != strings.Count(text, "\n")+1 {
			t.Errorf("%q has the lines %v: %v", text, lines, err)
		}
	})
}
