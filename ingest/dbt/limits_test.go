package dbt

import (
	"strings"
	"testing"

	"headwater/internal/budget"
)

// compileModel compiles a project with a template as the model m, and with an ordinary one, which must not suffer from it.
func compileModel(t *testing.T, template, macros string) Node {
	t.Helper()
	m, err := Compile(map[string]string{
		ProjectFile: "name: p\nvars: {a: \"{{ var('b') }}{{ var('b') }}\", b: \"{{ 'b' * 5000000 }}\", l: [1, {k: v}]}", "macros/f.sql": macros,
		"models/m.sql": template, "models/n.sql": "select {{ 2 * 3 }} as x",
	}, func(string) (string, bool) { return "", false })
	if err != nil {
		t.Fatal(err)
	}
	if n := m.Nodes["model.p.n"]; n.CompiledCode != "select 6 as x" {
		t.Errorf("the other model is %q, with the problem %q", n.CompiledCode, n.Problem)
	}
	return m.Nodes["model.p.m"]
}

func TestTemplatesEndAtALimit(t *testing.T) {
	value, nested, repeat := budget.Template.Value, budget.TemplateNesting, strings.Repeat
	const long = "{% set x = 'a' * 100000 %}"
	for name, c := range map[string]struct {
		template string
		want     *budget.Limit
	}{
		"list_in_itself":       {"{% set x = [] %}{% do x.append(x) %}{{ x }}", nested},
		"dictionary_in_itself": {"{% set x = {} %}{% do x.update({'a': x}) %}{{ x == x }}", nested},
		"namespace_in_itself":  {"{% set x = namespace() %}{% set x.a = x %}", nested},
		"in_itself_meanwhile":  {"{% set x = [] %}{{ x ~ x.append(x) }}", nested},
		"list_doubles":         {"{% set x = [1] %}" + repeat("{% set x = [x, x] %}", 60), value},
		"string_doubles":       {long + repeat("{% with x = x ~ x %}", 10) + repeat("{% endwith %}", 10), value},
		"repeat":               {"{{ 'a' * 99999999999 }}", value},
		"power":                {"{{ 'a' * 10 ** 11 }}", value},
		"percent":              {"{{ '%9999999999s' % 'a' }}", value},
		"replace":              {long + "{{ x | replace('a', x) }}", value},
		"replace_method":       {long + "{{ x.replace('', x) }}", value},
		"join":                 {long + "{{ x | join(x) }}", value},
		"join_method":          {long + "{{ x.join(x) }}", value},
		"width":                {"{{ ['a'] | map('center', 9999999999) }}", value},
		"width_in_a_block":     {"{% filter indent(width=9999999999) %}a\nb{% endfilter %}", value},
		"width_in_a_format":    {"{{ '{:>9999999999}'.format(1) }}", value},
		"batch":                {"{{ [1] | batch(9999999999, 1) }}", value},
		"variables":            {"{{ var('a') }}", value},
		"range":                {"{% for i in range(999999999999) %}{% endfor %}", budget.Template.Steps},
		"letters":              {"{% for c in 'a' * 5000000 %}{% endfor %}", budget.Template.Steps},
		"output":               {"{% for i in range(400) %}" + repeat("a", 100_000) + "{% endfor %}", budget.Template.Output},
		"own_macro":            {"{% macro g() %}{{ g() }}{% endmacro %}{{ g() }}", budget.Template.Depth},
		"recursive_loop":       {"{% for i in [1] recursive %}{{ loop([1]) }}{% endfor %}", budget.Template.Depth},
		"block":                {"{% block b %}{{ self.b() }}{% endblock %}", budget.Template.Depth},
		"macros":               {"{{ f() }}", budget.MacroDepth},
		"brackets":             {"{{ " + repeat("(", 1000) + "1" + repeat(")", 1000) + " }}", nested},
		"blocks":               {repeat("{% if a %}{% set b %}", 200), nested},
		"chain":                {"{{ " + repeat("not ", 6000) + "a }}", budget.TemplateChain},
		"tokens":               {repeat("(", 2_000_001), budget.TemplateTokens},
	} {
		t.Run(name, func(t *testing.T) {
			n := compileModel(t, c.template, "{% macro f() %}{{ f() }}{% endmacro %}")
			if !strings.HasSuffix(n.Problem, c.want.String()) || n.CompiledCode != "" {
				t.Errorf("got %.80q with the problem %.300q, want the limit of %v", n.CompiledCode, n.Problem, c.want)
			}
		})
	}
}

func TestTemplatesIncludeNothing(t *testing.T) {
	for _, template := range []string{"{% include 'template' %}", "{% extends 'template' %}", "{% import 'template' as t %}"} {
		if n := compileModel(t, template, ""); !strings.Contains(n.Problem, errOtherTemplate.Error()) {
			t.Errorf("%s has the problem %q", template, n.Problem)
		}
	}
}

func TestWideModelsAreWithinTheBudget(t *testing.T) {
	const template = `{% set list, text = [], namespace(all='') %}{% for i in range(500) %}{% do list.append('column_' ~ i) %}
		{%- set text.all = text.all ~ ', sum(column_' ~ i ~ ')' %}{% endfor %}select {{ list | join(', ') }}{{ text.all }}`
	if n := compileModel(t, template, ""); n.Problem != "" || strings.Count(n.CompiledCode, "column_499") != 2 {
		t.Errorf("got %.80q with the problem %q", n.CompiledCode, n.Problem)
	}
}

func TestErrorsDoNotShowTheInstrumentation(t *testing.T) {
	for _, template := range []string{"{{ 2 * a[c](d) }}", "{% if 1 %}{{ 1 + x(y)(z) }}{% endif %}", "{% for i in [1] %}{{ i | none }}{% endfor %}"} {
		if p := compileModel(t, template, "").Problem; p == "" || strings.Contains(p, "__") || strings.Contains(p, "filtered_") {
			t.Errorf("%s has the problem %q", template, p)
		}
	}
}

// FuzzCompile renders one template. Whatever it does, the output is within the budget.
func FuzzCompile(f *testing.F) {
	for _, seed := range []string{
		"{% set x = [] %}{% do x.append(x) %}{{ x }}",
		"{% set d = {'a': [1, 2.5]} %}{% do d.update(b=d.a[::-1]) %}{% for k, v in d.items() if k %}{{ loop.index * 2 }}{{ v | join(k) }}{% endfor %}",
		"{% macro g(a, b=a) %}{{ return(a ~ b if a is string else caller()) }}{% endmacro %}{% call g(1) %}{{ ref('n').name }}{% endcall %}",
		"{% set n = namespace(s='%5s') %}{% set n.s = n.s | format('a') | indent(2) %}{% with t = n.s.split('a') %}{{ t | tojson }}{% endwith %}",
		"{% for i in range(1, 9, 2) | batch(2) recursive %}{{ '{0:>3}'.format(i[0]).zfill(4) }}{% break %}{% else %}{# c #}{% endfor %}",
		"{% block b %}{% filter upper %}{% set s %}{{ dbt_utils.star(this) }}{% endset %}{{ s }}{% endfilter %}{% endblock %}{% raw %}{{{% endraw %}",
		"{{ config(a=var('l')) }}{{ var('l') | map('string') | select('in', 'a') | sort | unique | list }}{{ adapter.dispatch('g')(1 ** 2 // 3) }}",
	} {
		f.Add(seed)
	}
	env := func(string) (string, bool) { return "", false }
	// It is shared, since making one takes far longer than rendering.
	r := newRenderer(nil, env, func(string) []string { return []string{"a", "b"} })
	f.Fuzz(func(t *testing.T, template string) {
		r.vars = map[string]any{"l": []any{1, map[string]any{"k": "v"}}, "t": template}
		if out, err := r.render("m", template); err == nil && len(out.sql) > budget.Template.Output.Max() {
			t.Errorf("%d bytes of SQL", len(out.sql))
		}
	})
}
