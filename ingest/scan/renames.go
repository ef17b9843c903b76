package scan

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/procedures"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// renames returns the edits that give the tables of a unit the names which they have for everybody. shared has the new names of
// temporary tables.
func (s *scanner) renames(u *unit, all *objects, shared map[string]string) (edits []procedures.Edit) {
	u.rest.replaced = map[mention.Word]bool{}
	own := map[string]bool{} // what the unit creates without a schema, perhaps as a temporary table
	for _, t := range u.outline.Tables {
		own[t.Last()] = own[t.Last()] || t.Creates && len(t.Parts) == 1
	}
	for _, t := range u.outline.Tables {
		written, name := t.In(u.SQL), shared[t.Last()]
		switch {
		case t.Drops:
			continue
		case name != "":
		case len(t.Parts) == linkedParts && u.isOwnServer(t.Parts[0]) && strings.Count(written, ".") == linkedParts-1:
			_, name, _ = strings.Cut(written, ".")
		case !t.Creates && !(own[t.Last()] && len(t.Parts) == 1):
			name = all.realName(u, t.Reference, written)
		}
		if name == "" || name == written || len(name) > procedures.MaxName {
			continue
		}
		if last := mention.Named(written, 0).Name; last != mention.Named(name, 0).Name {
			u.rest.replaced[last] = true
			if t.Qualifies {
				name += " " + written[strings.LastIndexByte(written, '.')+1:]
			}
		}
		edits = append(edits, procedures.Edit{Span: t.Span, Text: name})
	}
	return edits
}

// realName returns how a unit has to write the table that a name refers to: with the schema in which the database finds it, and
// without synonyms. written is the text of the name.
func (o *objects) realName(u *unit, ref procedures.Reference, written string) string {
	here, _ := u.current(ref.Scope)
	for range maxSynonyms {
		var next synonym
		for i, n := range u.candidates(ref) {
			// Only Oracle has no schema of its own that a name falls back to, so any use with the owner's shows where the table is.
			created, named := o.tables[n]
			if next = o.synonyms[n]; next.Synonym != nil && !created {
				break
			}
			next = synonym{}
			if created || named && u.dialect.Name == "oracle" {
				_, current := u.current(ref.Scope)
				isDefault := n.schema == current && len(ref.SearchPath) == 0 || i == 0 && len(ref.SearchPath) > 0
				if len(ref.Parts) == 1 && !isDefault && plainName.MatchString(n.schema) {
					written = n.schema + "." + written
				}
				break
			}
		}
		if next.Synonym == nil {
			break
		}

		// The target is in the database of the synonym, and in Oracle in its schema, unless it names another.
		at := next.in.nameToCreate(next.Reference)
		u, ref, written = next.in, next.Target, next.TargetText
		if len(ref.Parts) == 1 && !strings.Contains(written, "@") {
			schema := defaultSchemaOf(at.namespace)
			if schema == "" && len(next.Parts) > 1 {
				schema = at.schema
			}
			if plainName.MatchString(schema) {
				written, ref.Parts = schema+"."+written, []string{schema, ref.Last()}
			}
		}
		if len(ref.Parts) == 2 && at.database != here && at.database != "" && u.dialect.TSQLSyntax {
			written, ref.Parts = bracketed(at.database)+"."+written, append([]string{at.database}, ref.Parts...)
		}
	}
	return written
}

func bracketed(name string) string { return "[" + strings.ReplaceAll(name, "]", "]]") + "]" }

// linkedParts is the number of parts of a name on a linked server.
const linkedParts = 4

// isOwnServer reports whether a linked server is the one that runs the unit: its host, or the name of a folder around its file.
func (u *unit) isOwnServer(server string) bool {
	_, address, _ := strings.Cut(u.Database.Namespace, "://")
	host, _, _ := strings.Cut(address, ":")
	folders := strings.Split(strings.ToLower(path.Dir(u.job.File)), "/")
	return u.dialect.TSQLSyntax && (server == "localhost" || server == host || server != "." && slices.Contains(folders, server))
}

// reportLinks says which hosts have been named after linked servers and database links.
func (s *scanner) reportLinks(units []*unit) {
	links := map[string]bool{}
	for _, u := range units {
		add := func(ref procedures.Reference) {
			if _, link, ok := strings.Cut(ref.Last(), "@"); ok && u.dialect.Name == "oracle" {
				links[link] = true
			} else if len(ref.Parts) == linkedParts && u.dialect.TSQLSyntax && !u.isOwnServer(ref.Parts[0]) {
				links[ref.Parts[0]] = true
			}
		}
		for _, t := range u.outline.Tables {
			add(t.Reference)
		}
		for _, x := range u.outline.Synonyms {
			add(x.Target)
		}
	}
	if len(links) > 0 {
		s.guess("linked servers are assumed to have the same host name as their link: %s", someOf(slices.Sorted(maps.Keys(links))))
	}
}

// someOf returns the first of some names, for a message.
func someOf(names []string) string {
	const most = 8
	if len(names) > most {
		return strings.Join(names[:most], ", ") + " and " + plural(len(names)-most, "other")
	}
	return strings.Join(names, ", ")
}

// shareTemporaryTables returns names in tempdb for the temporary tables of SQL Server that pass rows from one file to another, by
// unit and former name. A procedure sees those of its callers, and everybody sees one whose name begins with ##.
func (s *scanner) shareTemporaryTables(units []*unit) map[*unit]map[string]string {
	type use struct {
		in    *unit
		table string
	}
	var borrowed []use
	creates, lines, makers := map[use]bool{}, map[use]int32{}, map[string][]*unit{}
	for _, u := range units {
		for _, t := range u.outline.Tables {
			x := use{u, t.Last()}
			if !u.dialect.TSQLSyntax || !strings.HasPrefix(x.table, "#") || t.Drops {
				continue
			}
			if t.Creates && !creates[x] {
				creates[x], makers[x.table] = true, append(makers[x.table], u)
			}
			if _, seen := lines[x]; !seen {
				borrowed, lines[x] = append(borrowed, x), t.Start
			}
		}
	}

	var groups partition[use]
	for _, x := range slices.DeleteFunc(borrowed, func(x use) bool { return creates[x] }) {
		owners := makers[x.table]
		if !strings.HasPrefix(x.table, "##") {
			owners = x.in.nearestCallers(func(u *unit) bool { return creates[use{u, x.table}] })
		}
		for _, owner := range owners {
			groups.join(use{owner, x.table}, x)
		}
		if len(owners) == 0 && !x.in.outline.IsDynamic {
			x.in.job.report(ingest.Problem{Line: x.in.Line(int(lines[x]))}.
				Because(problem.TemporaryNotCreated.New(x.table)))
		}
	}
	shared := map[*unit]map[string]string{}
	for x := range groups.parent {
		if shared[x.in] == nil {
			shared[x.in] = map[string]string{}
		}
		owner := groups.find(x).in
		schema := strings.TrimSuffix(path.Base(owner.job.File), path.Ext(owner.job.File))
		if routines := owner.outline.Routines; len(routines) == 1 {
			schema = cmp.Or(routines[0].Last(), schema)
		}
		shared[x.in][x.table] = "tempdb." + bracketed(strings.ReplaceAll(schema, ".", "_")) + "." + bracketed(strings.TrimLeft(x.table, "#"))
	}
	return shared
}

// nearestCallers returns the first unit with a property on each chain of callers.
func (u *unit) nearestCallers(has func(*unit) bool) (found []*unit) {
	visited := map[*unit]bool{u: true}
	for queue := slices.Clone(u.callers); len(queue) > 0; queue = queue[1:] {
		switch caller := queue[0]; {
		case visited[caller]:
		case has(caller):
			found = append(found, caller)
		default:
			queue = append(queue, caller.callers...)
		}
		visited[queue[0]] = true
	}
	return found
}

// A partition has disjoint sets. The zero value has each element in a set of its own.
type partition[T comparable] struct{ parent map[T]T }

// find returns the representative of the set with an element.
func (p *partition[T]) find(x T) T {
	for {
		up, ok := p.parent[x]
		if !ok || up == x {
			return x
		}
		p.parent[x], x = p.parent[up], up
	}
}

// join unites the sets of two elements. The representative is that of the first.
func (p *partition[T]) join(a, b T) {
	if p.parent == nil {
		p.parent = map[T]T{}
	}
	a, b = p.find(a), p.find(b)
	p.parent[a], p.parent[b] = a, a
}
