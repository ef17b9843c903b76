package dbcatalog

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/internal/procedures"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// aliasReporter is the reporter of synonyms, and of the names that tables have by way of a link.
const aliasReporter = "synonym"

// A link is the server behind a linked server or a database link. database and schema are empty if names must have their own.
type link struct{ namespace, database, schema string }

// table returns the data store that some parts of a name mean at the link.
func (l link) table(parts []string) metadata.Ref {
	parts = slices.Clone(parts)
	for _, outer := range []struct {
		name  string
		below int
	}{{l.schema, 1}, {l.database, 2}} {
		if outer.name != "" && len(parts) == outer.below {
			parts = slices.Insert(parts, 0, outer.name)
		}
	}
	return metadata.Ref{Namespace: l.namespace, Name: (&catalog{namespace: l.namespace}).name(parts...)}
}

// addAlias makes one name another of a data store.
func (c *catalog) addAlias(name, of metadata.Ref) {
	if c.aliases == nil {
		c.aliases = map[metadata.Ref]bool{}
	}
	if name != of && !c.aliases[name] {
		c.aliases[name], c.further = true, append(c.further, &metadata.DataStore{Ref: name, Reporter: aliasReporter, SameAs: of})
	}
}

// followLinks adds the real names of the tables that SQL reaches by links. The analysis takes the name of a link for that of a host.
// It returns a problem for each linked server that the catalog does not show.
func (c *catalog) followLinks(a *sql.Analysis, names *derive.Names) (problems []ingest.Problem) {
	for _, t := range a.Tables {
		name, ok := names.DataStore(t)
		if l, isLinked := c.links[name.Namespace]; ok && isLinked {
			c.addAlias(metadata.Ref{Namespace: name.Namespace, Name: name.Name}, l.table(naming.Parts(name.Name)))
		} else if reason := c.hiddenServer(t.Parts); ok && !reason.IsZero() {
			problems = append(problems, ingest.Problem{}.Because(reason))
		}
	}
	return slices.Compact(problems)
}

// hiddenServer returns why it is not known where a name of SQL Server leads, or an empty string.
func (c *catalog) hiddenServer(parts []string) problem.Value {
	if c.linkedServers == nil || len(parts) != 4 || c.linkedServers[strings.ToLower(parts[0])] {
		return problem.Value{}
	}
	if _, isListed := c.linkedServers[strings.ToLower(parts[0])]; isListed {
		return problem.LinkWithoutSource.New(parts[0])
	}
	return problem.LinkHidden.New(parts[0])
}

// addLink records where a link with a name leads.
func (c *catalog) addLink(scheme, name string, to link) {
	if c.links == nil {
		c.links = map[string]link{}
	}
	namespace, _ := naming.Namespace(scheme + "://" + name)
	if first, taken := c.links[namespace]; !taken {
		c.links[namespace] = to
	} else if first != to {
		c.guesses = append(c.guesses, "several links are named "+name+", and all are assumed to point to "+first.namespace)
	}
}

// completeTasks makes the SQL of the tasks from an index on say what it means: dynamic SQL becomes a literal as far as it is built from
// constants, and a table without a schema gets what fullName returns for it, unless that is empty. schema is that of the task.
func (c *catalog) completeTasks(from int, fullName func(schema, table string) string) {
	for _, t := range c.tasks[from:] {
		dialect := syntax.Lookup(t.Dialect)
		if t.SQL == "" {
			continue
		}
		folded := procedures.Fold(t.SQL, dialect, nil)
		if t.SQL, _ = procedures.Apply(t.SQL, nil, folded.Edits); len(folded.Open) > 0 {
			c.noteOpen(t)
		}
		var edits []procedures.Edit
		for _, table := range procedures.Read(t.SQL, dialect).Tables {
			if len(table.Parts) != 1 || table.Creates || strings.Contains(table.In(t.SQL), "@") {
				continue
			}
			if name := fullName(t.Database.Schema, table.Last()); name != "" {
				if table.Qualifies && !strings.EqualFold(table.Last(), lastPart(name)) {
					name += " " + table.In(t.SQL)
				}
				edits = append(edits, procedures.Edit{Span: table.Span, Text: name})
			}
		}
		t.SQL, _ = procedures.Apply(t.SQL, nil, edits)
	}
}

func lastPart(name string) string {
	parts := naming.Parts(name)
	return parts[len(parts)-1]
}

// ref returns the data store for identifiers as the database stores them.
func (c *catalog) ref(identifiers ...string) metadata.Ref {
	return metadata.Ref{Namespace: c.namespace, Name: c.name(identifiers...)}
}

// defaultSchemaOf returns the schema that a name like shop..orders means.
func defaultSchemaOf(scheme string, parts []string) []string {
	if at := len(parts) - 2; at >= 0 && parts[at] == "" {
		parts[at] = graph.DefaultSchema(scheme)
	}
	return parts
}
