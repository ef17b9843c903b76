package scan

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/procedures"
	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
)

// An objectName is the full name of a table, a routine or a synonym, in lower case. What is not known is empty.
type objectName struct{ namespace, database, schema, name string }

// publicSchema has Oracle's public synonyms. It can't be the name of another schema, which would be in lower case.
const publicSchema = "PUBLIC"

// objects are those that the files define.
type objects struct {
	// tables has true for those that are created, and false for those that are only named with their schema.
	tables   map[objectName]bool
	synonyms map[objectName]synonym
	// routines has those of a package under package.routine. Overloads and versions share a name.
	routines map[objectName][]routine
	// specifications are those of packages.
	specifications map[objectName]specification
	// callsOf has the calls of the routines in a unit, by the offsets of their names.
	callsOf map[*unit]map[int32][]procedures.Call
}

type synonym struct {
	*procedures.Synonym
	in *unit
}

type routine struct {
	*procedures.Routine
	in *unit
}

func newObjects(units []*unit) *objects {
	o := &objects{
		tables: map[objectName]bool{}, synonyms: map[objectName]synonym{}, routines: map[objectName][]routine{},
		specifications: map[objectName]specification{}, callsOf: map[*unit]map[int32][]procedures.Call{},
	}
	for _, u := range units {
		for i := range u.outline.Packages {
			p := &u.outline.Packages[i]
			if n := u.nameToCreate(p.Reference); !p.IsBody && o.specifications[n].Package == nil {
				o.specifications[n] = specification{p, u}
			}
		}
		for _, t := range u.outline.Tables {
			if t.Creates || len(t.Parts) > 1 {
				n := u.nameToCreate(t.Reference)
				o.tables[n] = o.tables[n] || t.Creates
			}
		}
		for i := range u.outline.Synonyms {
			x := &u.outline.Synonyms[i]
			n := u.nameToCreate(x.Reference)
			if x.IsPublic {
				n.schema = publicSchema
			}
			if _, ok := o.synonyms[n]; !ok {
				o.synonyms[n] = synonym{x, u}
			}
		}
		for i := range u.outline.Routines {
			r := &u.outline.Routines[i]
			n := u.nameToCreate(r.Reference)
			if r.Package != "" {
				n.name = r.Package + "." + n.name
			}
			o.routines[n] = append(o.routines[n], routine{r, u})
		}
	}
	for _, u := range units {
		for _, c := range u.outline.Calls {
			for _, r := range o.called(u, c.Reference) {
				if o.callsOf[r.in] == nil {
					o.callsOf[r.in] = map[int32][]procedures.Call{}
				}
				o.callsOf[r.in][r.Start] = append(o.callsOf[r.in][r.Start], c)
			}
		}
	}
	return o
}

// current returns the database and the schema that are current at a place.
func (u *unit) current(at *procedures.Scope) (database, schema string) {
	schema = strings.ToLower(u.Database.Schema)
	if dot := strings.LastIndexByte(schema, '.'); dot >= 0 {
		database, schema = schema[:dot], schema[dot+1:]
	}
	if at.Database != "" {
		database, schema = at.Database, ""
	}
	return database, cmp.Or(schema, defaultSchemaOf(u.Database.Namespace))
}

// candidates returns the objects that a name may mean, in the order in which the database looks for them.
func (u *unit) candidates(ref procedures.Reference) (names []objectName) {
	database, schema := u.current(ref.Scope)
	var schemas []string
	switch n := len(ref.Parts); {
	case n > 2:
		database = strings.Join(ref.Parts[:n-2], ".")
		schemas = []string{cmp.Or(ref.Parts[n-2], defaultSchemaOf(u.Database.Namespace))}
	case n == 2:
		schemas = ref.Parts[:1]
	case u.dialect.Name == "oracle":
		schemas = []string{cmp.Or(ref.Owner, schema), schema, publicSchema}
	case u.dialect.TSQLSyntax:
		schemas = []string{cmp.Or(ref.Owner, schema), schema}
	default:
		schemas = slices.DeleteFunc(slices.Clone(ref.SearchPath), func(s string) bool {
			return s == "$user" || s == "default" || strings.HasPrefix(s, "pg_")
		})
		if len(schemas) == 0 {
			schemas = []string{schema}
		}
	}
	for _, schema := range schemas {
		names = append(names, objectName{u.Database.Namespace, database, schema, ref.Last()})
	}
	return names
}

// nameToCreate returns the object that CREATE with a name makes.
func (u *unit) nameToCreate(ref procedures.Reference) objectName {
	names := u.candidates(ref)
	if u.dialect.TSQLSyntax { // the schema of a procedure does not count for DDL
		return names[len(names)-1]
	}
	return names[0]
}

// maxSynonyms is the length of the longest chain of synonyms that is followed. Oracle allows chains, and so cycles.
const maxSynonyms = 8

// called returns the routines that a call may run.
func (o *objects) called(u *unit, ref procedures.Reference) []routine {
	if len(o.routines) == 0 {
		return nil
	}
	if n := len(ref.Parts); u.dialect.Name == "oracle" && (n > 1 || ref.Package != "") {
		inPackage := ref
		if inPackage.Parts = []string{ref.Package}; n > 1 {
			inPackage.Parts = ref.Parts[:n-1]
		}
		if found := o.findRoutines(u, inPackage, "."+ref.Last()); found != nil {
			return found
		}
	}
	return o.findRoutines(u, ref, "")
}

// findRoutines returns the routines with a name, or with a suffix those in the package of that name.
func (o *objects) findRoutines(u *unit, ref procedures.Reference, suffix string) []routine {
	found, _ := lookUpObject(o, u, ref, o.routines, suffix)
	return found
}

// lookUpObject returns the entry for the name that a reference resolves to, also through synonyms. The suffix is appended to that name.
func lookUpObject[T any](o *objects, u *unit, ref procedures.Reference, entries map[objectName]T, suffix string) (found T, ok bool) {
	for range maxSynonyms {
		var next synonym
		for _, n := range u.candidates(ref) {
			next = cmp.Or(next, o.synonyms[n])
			n.name += suffix
			if found, ok = entries[n]; ok {
				return found, true
			}
		}
		if next.Synonym == nil {
			break
		}
		u, ref = next.in, next.Target
	}
	return found, false
}

// linkCalls makes each job a caller of the jobs with the procedures that it runs, unless that would close a cycle.
func (o *objects) linkCalls(units []*unit) {
	for _, u := range units {
		tried := map[*unit]bool{u: true}
		for _, c := range u.outline.Calls {
			for _, r := range o.called(u, c.Reference) {
				if tried[r.in] || !r.IsProcedure && !r.Writes {
					continue
				}
				tried[r.in], r.in.callers = true, append(r.in.callers, u)
				if callee := r.in.job; !slices.Contains(callee.callers, u.job) && !u.job.isRunBy(callee, map[*job]bool{}) {
					callee.callers = append(callee.callers, u.job)
				}
			}
		}
	}
}

// isRunBy reports whether j is another job, or that runs it, directly or not.
func (j *job) isRunBy(other *job, visited map[*job]bool) bool {
	if visited[j] {
		return false
	}
	visited[j] = true
	return j == other || slices.ContainsFunc(j.callers, func(caller *job) bool { return caller.isRunBy(other, visited) })
}

// borrowingLimit returns how many bytes of other files each of some units may get. The calls beyond it are listed.
func borrowingLimit(units []*unit) int {
	const ofOne = 256 << 10
	return min(ofOne, budget.BorrowedSQL.Max()/max(1, len(units)))
}

// borrowedQueries returns the edits that show a unit the queries whose rows it gets from other files of its database. The query of
// a procedure takes the place of INSERT's EXEC, and the definitions of functions precede the text.
func (o *objects) borrowedQueries(u *unit, limit int) (edits []procedures.Edit) {
	size := 0
	only := func(from *unit, c procedures.Call) (routine, bool) {
		found := o.called(from, c.Reference)
		if len(found) != 1 || found[0].in == u || size+len(found[0].Query)+int(found[0].Function.End-found[0].Function.Start) > limit {
			return routine{}, false
		}
		here, _ := from.current(c.Scope)
		there, _ := found[0].in.current(found[0].Scope)
		return found[0], here == there && found[0].in.dialect == u.dialect
	}

	// A function is known to the analysis by the last part of its name.
	defined := map[string]bool{}
	delimiter := map[string]string{"tsql": "\nGO\n", "oracle": ";\n/\n"}[u.dialect.Name]
	for _, r := range u.outline.Routines {
		defined[r.Last()] = true
	}
	var borrow func(from *unit, within syntax.Span)
	borrow = func(from *unit, within syntax.Span) {
		for _, c := range from.outline.Calls {
			if c.Start < within.Start || c.End > within.End || defined[c.Last()] {
				continue
			}
			if f, ok := only(from, c); ok && f.Function.End > 0 && !f.Writes && delimiter != "" {
				defined[c.Last()], size = true, size+int(f.Function.End-f.Function.Start)
				borrow(f.in, f.Function)
				edits = append(edits, procedures.Edit{Text: f.Function.In(f.in.SQL) + delimiter})
			}
		}
	}
	if slices.ContainsFunc(u.outline.Tables, func(t procedures.Table) bool { return t.Writes }) {
		borrow(u, syntax.Span{End: int32(len(u.SQL))})
	}

	for _, c := range u.outline.Calls {
		if c.Inserts.End == 0 {
			continue
		}
		if p, ok := only(u, c); ok && p.Query != "" && !strings.Contains(p.Query, "#") {
			// The call stays, for the order of the jobs.
			size += len(p.Query)
			edits = append(edits, procedures.Edit{Span: c.Inserts, Text: p.Query + "\n;" + c.Inserts.In(u.SQL)})
		} else if len(o.called(u, c.Reference)) > 0 || !isSystemProcedure(c.Last()) {
			u.rest.openLine = cmp.Or(u.rest.openLine, u.Line(int(c.Start)))
		}
	}
	return edits
}

// isSystemProcedure reports whether a name is like those of SQL Server's own procedures.
func isSystemProcedure(name string) bool {
	return strings.HasPrefix(name, "sp_") || strings.HasPrefix(name, "xp_")
}
