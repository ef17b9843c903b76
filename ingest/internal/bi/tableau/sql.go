package tableau

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/dashboard"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

var (
	// sessionParameter matches one of initial SQL, for which Tableau puts in a string.
	sessionParameter = regexp.MustCompile(`'?\[(TableauServerUser(Full)?|TableauApp|TableauVersion|WorkbookName)\]'?`)
	// argumentInSQL matches the place of an argument of RAWSQL.
	argumentInSQL = regexp.MustCompile(`%\d+`)
)

// initialSQL returns what Tableau runs when it opens a connection.
func initialSQL(connection *element) string {
	text := parameterInSQL.ReplaceAllString(strings.TrimSpace(connection.get("one-time-sql")), "NULL")
	return sessionParameter.ReplaceAllStringFunc(text, func(m string) string {
		if strings.Contains(m, "'") { // it is within a string
			return m
		}
		return "'tableau'"
	})
}

// noteWrites records the lasting tables that the initial SQL of the data source fills.
func (s *dataSource) noteWrites() {
	for c := range s.connection.within() {
		if c.get("one-time-sql") == "" {
			continue
		}
		if d, ok := s.database(c); ok {
			s.project.AddInitialWrites(s.file, d)
		}
	}
}

// rawSQL returns what an expression that is passed to the database names itself. It is a part of Tableau's query, in
// which each table has the name of its relation.
func (s *dataSource) rawSQL(text string) *field {
	if text == "" {
		return &field{Value: bi.Unknown(problem.RawSQLComputed.New())}
	}
	var database bi.Database
	var from []string
	inner, names := map[string]bi.Relation{}, slices.Sorted(maps.Keys(s.relations))
	for i, name := range names {
		d, ok := s.database(s.connectionOf[name])
		if !ok {
			continue
		}
		table := fmt.Sprint("tableau_relation_", i)
		database, inner[table], from = d, s.relations[name], append(from, table+" "+dashboard.Quote(d.Dialect, name))
		if columns := s.columnsOf(name); columns != nil && len(names) > 1 { // for names without a qualifier
			inner[table] = columns
		}
	}
	if from == nil {
		return &field{Value: bi.Unknown(problem.RawSQLWithoutDatabase.New(s.title))}
	}
	f := &field{objects: map[*object]bool{}}
	f.Value = database.Expression(argumentInSQL.ReplaceAllString(text, "NULL"), strings.Join(from, ", "), inner)
	for _, name := range names {
		for _, table := range s.relations[name].Tables().Sources {
			if slices.ContainsFunc(f.Sources, func(used bi.Source) bool { return used.Ref == table.Ref }) {
				f.objects[s.objectOf[name]] = true
			}
		}
	}
	return f
}

// columnsOf returns those that the file lists for a relation.
func (s *dataSource) columnsOf(relation string) (columns bi.Fields) {
	for _, name := range slices.Sorted(maps.Keys(s.columns)) {
		if parts := s.columns[name]; parts[0] == relation {
			columns = append(columns, bi.Column{Name: parts[len(parts)-1], Value: s.stored(parts, nil).Value})
		}
	}
	return columns
}
