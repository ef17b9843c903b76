package dbcatalog

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
)

// The kinds of dependents that the impact of a change tells apart.
const (
	foreignKeyKind = "FOREIGN_KEY"
	generatedKind  = "GENERATED_COLUMN"
	policyKind     = "POLICY"
	triggerKind    = "TRIGGER"
	// The others only have a name.
	partitionKeyKind = "PARTITION_KEY"
	otherKind        = "DATABASE_OBJECT"
)

// addDependent records that an object needs a table, and a column of it unless that is empty. The table may be nil.
func addDependent(t *metadata.DataStore, d metadata.Dependent, column string) {
	if t == nil {
		return
	}
	at := slices.IndexFunc(t.Dependents, func(have metadata.Dependent) bool {
		return have.Kind == d.Kind && have.Name == d.Name
	})
	if at < 0 {
		at, t.Dependents = len(t.Dependents), append(t.Dependents, d)
	}
	if column != "" {
		t.Dependents[at].Columns = append(t.Dependents[at].Columns, column)
	}
}

// partitionKey is the name of such a key.
const partitionKey = "the partition key"

// addKey records that a table, which may be nil, is partitioned, sorted or clustered by some columns.
func addKey(t *metadata.DataStore, name string, columns ...string) {
	for _, column := range columns {
		addDependent(t, metadata.Dependent{Kind: partitionKeyKind, Name: name, Own: true}, column)
	}
}

// addObstacle records that the database refuses to drop some columns of a table, which may be nil, while an index, a
// constraint or the like exists.
func addObstacle(t *metadata.DataStore, name string, columns ...string) {
	for _, column := range columns {
		addDependent(t, metadata.Dependent{Kind: otherKind, Name: name, Own: true, OnlyDrop: true}, column)
	}
}

// expressionWord matches a name in an expression, with the parenthesis if it is that of a function.
var expressionWord = regexp.MustCompile("`[^`]+`|\"[^\"]+\"|" + `\[[^]]+\]|[\pL_][\pL\d_$]*\(?`)

// columnsIn returns the columns of a table, which may be nil, that an expression names. The database has printed it,
// so these have the case of their definitions.
func columnsIn(t *metadata.DataStore, expression, dialect string) (columns []string) {
	for _, word := range expressionWord.FindAllString(syntax.OnlyCode(expression, syntax.Lookup(dialect)), -1) {
		name := strings.Trim(word, "`\"[]")
		isNamed := func(c metadata.Column) bool { return c.Name == name }
		if t != nil && slices.ContainsFunc(t.Columns, isNamed) && !slices.Contains(columns, name) {
			columns = append(columns, name)
		}
	}
	return columns
}

// tidyDependents sorts the dependents of a table, and removes their secrets and the words that are no columns.
func tidyDependents(t *metadata.DataStore) {
	for i := range t.Dependents {
		d := &t.Dependents[i]
		var columns []string
		for _, c := range t.Columns {
			if slices.ContainsFunc(d.Columns, func(word string) bool { return strings.EqualFold(word, c.Name) }) {
				columns = append(columns, c.Name)
			}
		}
		d.Columns, d.Definition = columns, redact.SQL(d.Definition)
	}
	slices.SortFunc(t.Dependents, func(a, b metadata.Dependent) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	})
}

// addTriggerNeeds makes a trigger a dependent of the table whose rows it gets as NEW and OLD. Its lineage does not
// show that it needs a column which it only sets or tests.
func addTriggerNeeds(t *task.Task, analyzed analyzedTask, tables map[graph.ID]*metadata.DataStore) {
	a := analyzed.analysis
	a = sql.AnalyzeScript(a.Script, a.DialectReason, sql.Options{Needs: true})
	inStatement := map[*sql.Table]bool{}
	for _, n := range a.Needs {
		inStatement[n.Table] = inStatement[n.Table] || n.Column == ""
	}
	for _, n := range a.Needs {
		if n.Table == nil || inStatement[n.Table] || n.Use&sql.UseByName == 0 {
			continue
		}
		// The first analysis has completed the name with the database and the schema.
		for _, table := range analyzed.analysis.Tables {
			extra := len(table.Parts) - len(n.Table.Parts)
			isSame := extra >= 0 && slices.Equal(table.Parts[extra:], n.Table.Parts)
			if name, ok := analyzed.names.Table(table); ok && isSame {
				addDependent(tables[name.ID()], metadata.Dependent{Kind: triggerKind, Name: t.ID, Own: true}, n.Column)
			}
		}
	}
}

func tablesByID(tables []*metadata.DataStore) map[graph.ID]*metadata.DataStore {
	byID := make(map[graph.ID]*metadata.DataStore, len(tables))
	for _, t := range tables {
		byID[naming.Respell(t.In("")).ID()] = t
	}
	return byID
}

// addGenerated records that a column needs those of its table that an expression names.
func addGenerated(t *metadata.DataStore, column, expression string) {
	for _, word := range identifier.FindAllString(expression, -1) {
		if !strings.EqualFold(word, column) {
			addDependent(t, metadata.Dependent{Kind: generatedKind, Name: column, Own: true}, word)
		}
	}
}
