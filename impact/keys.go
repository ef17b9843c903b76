package impact

// PostgreSQL gives each primary and unique key an index, which ON CONFLICT needs. This file follows these as objects.

import (
	"cmp"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// keyObjects returns what a statement does to the indexes of keys.
func (f *analyzed) keyObjects(s *sql.Statement) (list []*object) {
	if dialect := f.Script.Dialect.Name; dialect != "postgres" && dialect != "ansi" {
		return nil
	}
	follow := func(table *syntax.Table, definition syntax.Node) {
		add := func(e syntax.ObjectEdit, name string) {
			e.Kind, e.Table, e.IfExists = "index", table, true
			at := sourceLine{f, f.line(s.Start)}
			list = append(list, &object{&e, e.Kind, strings.ToLower(name), e.Verb == "DROP", at, s, true})
		}
		edit := f.Script.ConstraintsOf(definition)
		if edit.Dropped != "" && edit.NewName == "" {
			add(syntax.ObjectEdit{Verb: "DROP"}, edit.Dropped)
		}
		for _, key := range edit.Added {
			if key.References != nil {
				continue
			}
			e, suffix := syntax.ObjectEdit{Verb: "CREATE", Unique: true}, "_pkey"
			for _, column := range key.Columns {
				e.Columns = append(e.Columns, strings.ToLower(column))
			}
			if key.IsUnique {
				suffix = "_" + strings.Join(e.Columns, "_") + "_key"
			}
			add(e, cmp.Or(key.Name, lastPart(dotted(table.Name))+suffix))
		}
	}
	switch body := s.Tree.Body.(type) {
	case *syntax.CreateTable:
		if len(body.Columns) > 0 {
			follow(body.Name, body)
		}
	case *syntax.Alter:
		for i := 0; i < len(body.Actions) && body.Table != nil; i++ {
			follow(body.Table, &body.Actions[i])
		}
	}
	return list
}
