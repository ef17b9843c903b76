package sql

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jump"
	"headwater/ingest/sql/syntax"
)

// A guard is a query in the condition of IF or WHILE. It decides whether the statements in a span run at all, so it
// filters the rows that they write.
type guard struct {
	syntax.Span
	deps   []dep
	inputs []*Table
}

// addGuard makes the last query of the current statement a guard of a block. If a branch returns, the guard covers the
// rest of the routine.
func (r *resolver) addGuard(x *syntax.Block, condition syntax.Expr) {
	if x.Kind != "IF" && x.Kind != "WHILE" || r.dryRun || len(r.current.Targets) == 0 {
		return
	}
	query := r.current.Targets[len(r.current.Targets)-1]
	if slices.ContainsFunc(query.Inputs, describesDatabase) {
		return
	}
	g := guard{Span: syntax.Span{Start: condition.Range().End, End: x.End}, inputs: query.Inputs}
	g.deps = appendRowDeps(nil, query.deps, Filter)
	for _, c := range query.columns {
		g.deps = appendRowDeps(g.deps, r.columns[c].deps, Filter)
	}
	for _, branch := range x.Branches() {
		if jump.AtEnd(branch, r.text) == "return" {
			g.End = max(g.End, r.control.routineEnd)
		}
	}
	r.guards = append(slices.DeleteFunc(r.guards, func(old guard) bool { return old.End <= x.Start }), g)
}

// describesDatabase reports whether a table is one in which scripts look up whether an object exists.
func describesDatabase(t *Table) bool {
	return catalogNames[strings.ToUpper(t.Database)] || catalogNames[strings.ToUpper(t.Name)] ||
		postgresCatalog.MatchString(t.Name)
}

// postgresCatalog matches the system tables that scripts name without pg_catalog. User tables may begin with pg_ too.
var postgresCatalog = regexp.MustCompile(`(?i)^pg_(attrdef|attribute|auth_members|authid|available_extensions|cast|` +
	`class|collation|constraint|database|depend|description|enum|event_trigger|extension|foreign_\w+|group|` +
	`index(es)?|inherits|language|locks|matviews|namespace|operator|partitioned_table|partitions|polic(y|ies)|proc|` +
	`publication\w*|replication_slots|roles|rules|sequences?|settings|shadow|stat_\w+|stats|subscription|table_def|` +
	`tables|tablespace|trigger|ts_\w+|type|user|user_mappings?|views)$`)

var catalogNames = wordSet(`PG_CATALOG SYS INFORMATION_SCHEMA SYSOBJECTS SYSCOLUMNS SYSINDEXES SYSDATABASES`)

// applyGuards adds those of the current statement to what it writes. A look at the target itself is no flow.
func (r *resolver) applyGuards(t *Target) {
	if t.Mode == "QUERY" || t.Mode == "VIEW" {
		return
	}
	for _, g := range r.guards {
		r.steps += 1 + len(g.deps)
		if r.current.Start < g.Start || r.current.Start >= g.End {
			continue
		}
		isOwn := func(d dep) bool { return r.baseColumns[d.base].table == t.Table.id }
		t.deps = normalize(append(slices.DeleteFunc(slices.Clone(g.deps), isOwn), t.deps...))
		t.Dependencies = r.sourcesOf(t.deps)
		for _, in := range g.inputs {
			if in != t.Table && !slices.Contains(t.Inputs, in) {
				t.Inputs = append(t.Inputs, in)
			}
		}
	}
}
