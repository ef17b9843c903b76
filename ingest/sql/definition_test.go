package sql

import "testing"

func TestDefinitionOfOldRow(t *testing.T) {
	const statement = `UPDATE boats SET name = 'a' OUTPUT deleted.name INTO log (was)`
	for name, catalog := range map[string]Catalog{"known_schema": Schema{"boats": {"id", "name"}}, "unknown_schema": nil} {
		t.Run(name, func(t *testing.T) {
			a := Analyze(statement, Options{Dialect: "tsql", Catalog: catalog, Definitions: true})
			d := a.Definer(func(table *Table, column string) string { return table.Name + "." + column })
			if got := d.Column(a.Targets[1], 0).Text; got != "boats.name" {
				t.Errorf("the definition is %q, want boats.name", got)
			}
		})
	}
}
