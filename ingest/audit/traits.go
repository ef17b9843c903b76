package audit

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// traits are what the syntax tree of a statement shows beyond its lineage.
type traits struct {
	// movesRows is set if it is of a kind that passes rows on, and mayWrite if that may be to a table.
	movesRows, mayWrite bool
	// definesRoutine is set if it creates a procedure or a function. That runs nothing.
	definesRoutine bool
	// callsRoutine is set if it calls a procedure, or runs SQL that it has built.
	callsRoutine bool
	// runsString is set if it runs or prepares SQL in a string.
	runsString bool
	// onlyMoves is set if it drops, renames or swaps tables.
	onlyMoves bool
	// hasDependents is set if it may define or change keys, generated columns, policies or triggers.
	hasDependents bool
	// takesWholeRows is set if it gives all columns to a function.
	takesWholeRows bool
	// tableFunctions has the names of those in FROM, in upper case.
	tableFunctions []string
}

// The first words of the statements that pass rows on, for those that could not be parsed.
var (
	writingWords = strings.Fields("INSERT UPSERT UPDATE MERGE REPLACE COPY CREATE CALL")
	readingWords = strings.Fields("SELECT WITH FROM UNLOAD DO")
)

// wholeRowFunctions begin the names of the functions that take all columns for a star.
var wholeRowFunctions = strings.Fields("OBJECT_CONSTRUCT HASH TUPLE TO_JSON")

func traitsOf(tree *syntax.Statement) (t traits) {
	switch x := tree.Body.(type) {
	case *syntax.CreateFunction:
		t.definesRoutine = true
	case *syntax.Block:
		t.definesRoutine, t.movesRows = len(x.Name.Parts) > 0, x.Kind == "DO"
		t.hasDependents = x.On != nil
	case *syntax.CreateTable:
		t.hasDependents = len(x.Columns) > 0 && !x.Temporary
	case *syntax.Other:
		t.hasDependents = strings.HasSuffix(x.Verb, " POLICY") || strings.HasSuffix(x.Verb, " TRIGGER")
	case *syntax.Drop, *syntax.Rename:
		t.onlyMoves = true
	case *syntax.Alter:
		t.hasDependents = true
		t.onlyMoves = slices.ContainsFunc(x.Actions, func(a syntax.AlterAction) bool {
			return a.Verb == "RENAME" || a.Verb == "SWAP"
		})
	}
	syntax.Inspect(tree, func(n syntax.Node) bool {
		t.add(n)
		return true
	})
	return t
}

func (t *traits) add(n syntax.Node) {
	switch x := n.(type) {
	case *syntax.QueryStatement:
		t.movesRows = true
	case *syntax.Insert, *syntax.MultiInsert, *syntax.Update, *syntax.Merge, *syntax.Copy, *syntax.CreateView:
		t.movesRows, t.mayWrite = true, true
	case *syntax.CreateTable:
		t.movesRows, t.mayWrite = t.movesRows || x.Query != nil, true
	case *syntax.Other:
		word, _, _ := strings.Cut(strings.ToUpper(x.Verb), " ")
		writes := slices.Contains(writingWords, word)
		t.mayWrite, t.callsRoutine = t.mayWrite || writes, t.callsRoutine || word == "CALL" || word == "EXECUTE"
		if !x.Known {
			t.movesRows = t.movesRows || writes || slices.Contains(readingWords, word)
		}
	case *syntax.Block:
		t.callsRoutine = t.callsRoutine || strings.HasPrefix(x.Kind, "EXECUTE")
		t.runsString = t.runsString || x.Kind == "EXECUTE IMMEDIATE" || x.Kind == "PREPARE"
	case *syntax.TableFunc:
		t.tableFunctions = append(t.tableFunctions, innermost(x.Call))
	case *syntax.Star:
		t.takesWholeRows = t.takesWholeRows || x.Pattern != ""
	case *syntax.List:
		hasStar := slices.ContainsFunc(x.Items, func(item syntax.SelectItem) bool { return isStar(item.Expr) })
		t.takesWholeRows = t.takesWholeRows || hasStar
	case *syntax.Call:
		hasStar := x.Star || slices.ContainsFunc(x.Args, isStar)
		takesAll := x.Func == "COLUMNS" || hasStar && hasPrefixIn(x.Func, wholeRowFunctions)
		t.takesWholeRows = t.takesWholeRows || takesAll
	}
}

func isStar(e syntax.Expr) bool {
	_, ok := e.(*syntax.Star)
	return ok
}

// innermost returns the name of a function in FROM, which may be wrapped in TABLE().
func innermost(c *syntax.Call) string {
	if c == nil {
		return ""
	}
	if len(c.Args) == 1 && c.Func == "TABLE" {
		if inner, ok := c.Args[0].(*syntax.Call); ok {
			return strings.ToUpper(inner.Func)
		}
	}
	return strings.ToUpper(c.Func)
}

func hasPrefixIn(name string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// fileFunctions begin the names of ClickHouse's functions that read files or other servers.
var fileFunctions = strings.Fields("S3 GCS URL FILE HDFS AZUREBLOBSTORAGE ICEBERG DELTALAKE HUDI REMOTE CLUSTER")

func (t *traits) readsFiles() bool {
	return slices.ContainsFunc(t.tableFunctions, func(name string) bool { return hasPrefixIn(name, fileFunctions) })
}

// plainFunctions are the table functions that read no tables.
var plainFunctions = strings.Fields("FLATTEN GENERATOR SPLIT_TO_TABLE UNNEST")

func (t *traits) mayHideTables() bool {
	isOther := func(name string) bool { return !slices.Contains(plainFunctions, name) }
	return slices.ContainsFunc(t.tableFunctions, isOther)
}
