package sql

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/pgsession"
	"headwater/ingest/sql/syntax"
)

// A TableFinder is a Catalog that knows of tables whose columns it may not know. It helps to choose among the schemas of
// a search path.
type TableFinder interface {
	Has(table []string) bool
}

// searchSchema returns the schema in which PostgreSQL's search path finds a table that is named without one: the first
// that is known to have it, or else the first of all. The schema is empty if the script has set no path. isGuess is
// set if there are several, and none is known to have the table.
func (r *resolver) searchSchema(t *syntax.Table) (_ syntax.Ident, isGuess bool) {
	if len(t.Name.Parts) != 1 {
		return syntax.Ident{}, false
	}
	s := r.searchPathAt(t.Name.Start)
	path := s.schemas
	if len(path) == 0 {
		return syntax.Ident{}, false
	}
	isCreated := r.current != nil && creates(r.current.Tree.Body, t)
	if isCreated && r.createsTemporary(r.current.Tree.Body, t) || !isCreated && r.isTemporary(t.Name.Parts[0]) {
		return syntax.Ident{}, false
	}
	if len(path) > 1 && !isCreated {
		// A guess puts a table into the first schema, so a mere name there may come from an earlier guess.
		isNamedInFirst := false
		for i, schema := range path {
			switch has, isMereName := r.schemaHas(schema.Text, t.Name.Parts[0].Text); {
			case isMereName && (i == 0 || isNamedInFirst):
				isNamedInFirst = true
			case has:
				return schema, false
			}
		}
		if r.current != nil {
			_, drops := r.current.Tree.Body.(*syntax.Drop) // scripts drop what they are about to create
			return path[0], !drops
		}
	}
	return path[0], false
}

// A searchPath has the schemas that the statements of a script have set so far.
type searchPath struct {
	script  *syntax.Script
	schemas []syntax.Ident
	session pgsession.Session
	pending pgsession.Timeline
}

// needsQuotes matches the stored name of a schema that is no plain identifier, and no variable either.
var needsQuotes = regexp.MustCompile(`^[^{:]*[\p{Lu} .-][^{:]*$`)

// searchPathAt advances the search path to an offset of the script.
func (r *resolver) searchPathAt(offset int32) *searchPath {
	path := &r.searchPath
	if path.script != r.analysis.Script {
		*path = searchPath{script: r.analysis.Script, pending: pgsession.TimelineOf(r.analysis.Script)}
	}
	if path.pending.Advance(&path.session, offset) {
		path.schemas = nil
		// Only a catalog could tell whether the role has a schema.
		for _, name := range (pgsession.Values{Path: path.session.Path}).Schemas("", nil) {
			path.schemas = append(path.schemas, syntax.Ident{Text: name, Quoted: needsQuotes.MatchString(name)})
		}
	}
	return path
}

func creates(b syntax.Body, t *syntax.Table) bool {
	switch x := b.(type) {
	case *syntax.CreateTable:
		return x.Name == t
	case *syntax.CreateView:
		return x.Name == t
	case *syntax.QueryStatement:
		into, _ := selectInto(x.Query)
		return into == t
	}
	return false
}

// createsTemporary reports whether a statement creates t as a temporary table, which is in no schema of the path.
func (r *resolver) createsTemporary(b syntax.Body, t *syntax.Table) bool {
	switch x := b.(type) {
	case *syntax.CreateTable:
		return x.Name == t && x.Temporary
	case *syntax.CreateView:
		return x.Name == t && r.isTemporaryView(x)
	case *syntax.QueryStatement:
		into, isTemporary := selectInto(x.Query)
		return into == t && isTemporary
	}
	return false
}

// isTemporaryView reports whether a view is temporary. In PostgreSQL, it also is if it reads a temporary table.
func (r *resolver) isTemporaryView(x *syntax.CreateView) bool {
	mayBeImplicit := r.rules.name == "postgres" && len(x.Name.Name.Parts) == 1 && !x.Materialized
	if x.Temporary || !mayBeImplicit || x.Query == nil {
		return x.Temporary
	}
	if len(r.temporaries) == 0 {
		return false
	}
	var names, ctes []syntax.Ident
	syntax.Inspect(x.Query, func(n syntax.Node) bool {
		if t, ok := n.(*syntax.Table); ok && len(t.Name.Parts) == 1 {
			names = append(names, t.Name.Parts[0])
		} else if c, ok := n.(*syntax.CTE); ok {
			ctes = append(ctes, c.Name)
		}
		return true
	})
	return slices.ContainsFunc(names, func(name syntax.Ident) bool {
		r.steps += len(ctes) / namesPerStep
		r.checkDeadline()
		isCTE := func(c syntax.Ident) bool { return strings.EqualFold(c.Text, name.Text) }
		return r.isTemporary(name) && !slices.ContainsFunc(ctes, isCTE)
	})
}

// namesPerStep is how many comparisons of names count as one step of the analysis.
const namesPerStep = 16

// isTemporary reports whether the session has a temporary table with a name. It hides the tables of the search path.
func (r *resolver) isTemporary(name syntax.Ident) bool {
	id, ok := r.temporaries[strings.ToLower(name.Text)]
	isLive := ok && r.isLiveTemporary(id) && !r.isBeingCreated(id)
	return isLive || strings.HasPrefix(name.Text, "#")
}

// schemaHas reports whether the script so far, or the catalog, has a table, and whether the catalog has only its name.
func (r *resolver) schemaHas(schema, name string) (known, isMereName bool) {
	if i := slices.IndexFunc(r.tables, func(t *Table) bool {
		return t != nil && strings.EqualFold(t.Name, name) && strings.EqualFold(t.Database, schema)
	}); i >= 0 && !r.infos[i].isUndone {
		return !r.isGone(int32(i)), false
	}
	table := []string{schema, name}
	if r.currentCatalog != "" {
		table = slices.Insert(table, 0, r.currentCatalog)
	}
	return r.catalogHas(table)
}

// catalogHas reports whether the catalog has a table, and whether it has only its name.
func (r *resolver) catalogHas(table []string) (known, isMereName bool) {
	if finder, ok := r.schemas.(TableFinder); ok {
		r.stopwatch.ask(func() { known = finder.Has(table) })
	} else if r.schemas != nil {
		r.stopwatch.ask(func() { _, known = r.schemas.Columns(table) })
	}
	if finder, ok := r.schemas.(interface{ HasOnlyName(table []string) bool }); ok && known {
		r.stopwatch.ask(func() { isMereName = finder.HasOnlyName(table) })
	}
	return known, isMereName
}
