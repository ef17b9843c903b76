package dataform

import (
	"strings"
	"testing"

	"headwater/ingest/internal/models/modelstest"
)

func TestProjects(t *testing.T) { modelstest.Run(t, Read) }

func TestCompiledAlone(t *testing.T) {
	files := modelstest.Files(map[string]string{"graph.json": `{"nodes": []}`, "compiled.json": `{"dataformCoreVersion": "3.0.0", "projectConfig": {},
		"tables": [null, {"type": "view", "fileName": "definitions/a.sqlx", "target": {"schema": "s", "name": "a"}, "query": "SELECT 1"}]}`})
	if p := ReadCompiled(files, "graph.json"); p != nil {
		t.Errorf("another graph is read as %v", p)
	}
	p := ReadCompiled(files, "compiled.json")
	if len(p.Models) != 1 || p.Models[0].File != "compiled.json" || p.Models[0].Job != "compiled.json/s.a" || p.Models[0].SQL != "SELECT 1" {
		t.Errorf("got %+v", p)
	}
}

func FuzzTranslate(f *testing.F) {
	f.Add("config { a: '}' }\njs { `${`}`}` /* } */ }\npre_operations { a\n---\nb }\nSELECT '''${a}''', '\\'' -- ${b}")
	f.Fuzz(func(t *testing.T, text string) {
		if module, err := translate(text); err == nil && !strings.HasPrefix(module, "module.sqlx(") {
			t.Errorf("got %q", module)
		}
	})
}
