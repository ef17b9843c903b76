package sqlmesh

import (
	"strings"
	"testing"

	"headwater/ingest/internal/models/modelstest"
)

func TestProjects(t *testing.T) { modelstest.Run(t, Read) }

func TestLimits(t *testing.T) {
	const head = "MODEL (name a.b);\n"
	for name, files := range map[string]map[string]string{
		"recursion":           {"models/m.sql": head + "@DEF(f, x -> @f(x)); SELECT @f(1)"},
		"doubling":            {"models/m.sql": head + "@DEF(x, 1);" + strings.Repeat("@DEF(x, @x + @x);", 60) + "SELECT @x"},
		"doubling of a name":  {"models/m.sql": head + "@DEF(x, a);" + strings.Repeat("@DEF(x, @{x}@{x});", 60) + "SELECT @x"},
		"nested loops":        {"models/m.sql": head + "SELECT " + strings.Repeat("@EACH([1, 2, 3, 4], x -> ", 30) + "x" + strings.Repeat(")", 30)},
		"nested calls":        {"models/m.sql": head + "SELECT " + strings.Repeat("@IF(TRUE, ", 50_000)},
		"circular blueprint":  {"models/m.sql": "MODEL (name @x, blueprints ((x := @x))); SELECT 1"},
		"loop of Jinja":       {"models/m.sql": head + "JINJA_QUERY_BEGIN; {% for i in range(9999) %}{% for j in range(9999) %}{% endfor %}{% endfor %}"},
		"doubling in Python":  {"config.py": "a = [1]\n" + strings.Repeat("a = [a, a]\n", 60)},
		"brackets in Python":  {"models/m.py": "@model(" + strings.Repeat("[", 50_000) + strings.Repeat("]", 50_000) + ")"},
		"brackets of a block": {"models/m.sql": "MODEL (name a.b, tags " + strings.Repeat("(", 5000) + strings.Repeat(")", 5001) + "; SELECT 1"},
	} {
		t.Run(name, func(t *testing.T) {
			p, _ := Read(t.Context(), modelstest.Files(files), nil)
			var reasons string
			for _, m := range p.Models {
				reasons += m.Problem.String()
			}
			for _, problem := range p.Problems {
				reasons += problem.Reason.String()
			}
			if !strings.Contains(reasons, "exceeds the limit") {
				t.Errorf("got %.300q", reasons)
			}
		})
	}
}

func FuzzRead(f *testing.F) {
	f.Add("MODEL (name a.b, kind SEED (path 'x', csv_settings (delimiter = ';')), audits (a(b := [c])), columns (a MAP<a, b>));")
	f.Add("MODEL (name @{x}.b, blueprints ((x := a))); @WITH(1 = 1) a AS (SELECT 1) SELECT DISTINCT ON (a) a::INT, -- a\n@STAR(a.b) FROM t @JOIN(FALSE) u")
	f.Add("MODEL (name a.b); @DEF(f, (a, b) -> a); SELECT @EACH([1], x -> @'@x'), @PIVOT(a, ['b']), @IF(a IN (1), $$a$$) FROM (@UNION('all', a.b))")
	f.Add("x = {'a': f'{b}', **c}\nconfig = Config(gateways={'a': os.getenv('b')})\n@model('a.b', audits=[('a', {})], blueprints=[{'a': 1}])")
	f.Fuzz(func(t *testing.T, text string) {
		p, _ := Read(t.Context(), modelstest.Files(map[string]string{"models/m.sql": text, "models/m.py": text, "config.py": text, "audits/a.sql": text}), nil)
		for _, m := range p.Models {
			if m.Lines != nil && len(m.Lines) != strings.Count(m.SQL, "\n")+1 {
				t.Errorf("%d lines for %q", len(m.Lines), m.SQL)
			}
		}
	})
}
