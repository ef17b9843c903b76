package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// verbOf returns Statement.Verb.
func verbOf(b syntax.Body) string {
	switch x := b.(type) {
	case *syntax.QueryStatement:
		return "SELECT"
	case *syntax.Insert:
		switch {
		case x.Overwrite:
			return "INSERT OVERWRITE"
		case x.Replace:
			return "REPLACE"
		}
		return "INSERT"
	case *syntax.MultiInsert:
		return "MULTI INSERT"
	case *syntax.Update:
		return "UPDATE"
	case *syntax.Delete:
		return "DELETE"
	case *syntax.Merge:
		return "MERGE"
	case *syntax.Copy:
		return x.Verb
	case *syntax.CreateTable:
		if x.Query != nil {
			return "CREATE TABLE AS"
		}
		return "CREATE TABLE"
	case *syntax.CreateView:
		if x.Materialized {
			return "CREATE MATERIALIZED VIEW"
		}
		return "CREATE VIEW"
	case *syntax.Alter:
		return "ALTER " + x.Object
	case *syntax.Rename:
		return "RENAME"
	case *syntax.Drop:
		return "DROP " + x.Object
	case *syntax.Truncate:
		return "TRUNCATE"
	case *syntax.Use:
		return "USE"
	case *syntax.Set:
		return "SET"
	case *syntax.Explain:
		return "EXPLAIN"
	case *syntax.Block:
		return x.Kind
	case *syntax.CreateFunction:
		return "CREATE FUNCTION"
	case *syntax.Other:
		return x.Verb
	}
	return ""
}

// resolveBody resolves a statement of any kind. Outer is the scope of an enclosing WITH clause or
// block, or nil.
func (r *resolver) resolveBody(b syntax.Body, outer *scope) {
	switch x := b.(type) {
	case *syntax.QueryStatement:
		r.resolveQueryStatement(x, outer)
	case *syntax.Insert:
		r.resolveInsert(x, outer, nil)
	case *syntax.MultiInsert:
		r.resolveMultiInsert(x, outer)
	case *syntax.Update:
		r.resolveUpdate(x, outer)
	case *syntax.Delete:
		r.resolveDelete(x, outer)
	case *syntax.Merge:
		r.resolveMerge(x, outer)
	case *syntax.Copy:
		r.resolveCopy(x, outer)
	case *syntax.CreateTable:
		r.resolveCreateTable(x, outer)
	case *syntax.CreateView:
		r.resolveCreateView(x, outer)
	case *syntax.Alter:
		r.resolveAlter(x, outer)
	case *syntax.Rename:
		r.resolveRename(x)
	case *syntax.Drop:
		r.resolveDrop(x)
	case *syntax.Truncate:
		for _, t := range x.Tables {
			id := r.resolveTable(t)
			r.addChange(Change{Verb: "TRUNCATE", Table: r.tables[id], Span: t.Span})
			if !r.dryRun {
				r.objectOf(id).isTruncated = true
			}
			if !partial.MatchString(x.In(r.text)) {
				r.recordEmptying(id)
			}
		}
	case *syntax.Use:
		r.resolveUse(x)
	case *syntax.Set:
		r.resolveSet(x, outer)
		r.setDefaultDataset(x)
		r.setSubstitution(x)
	case *syntax.Explain:
		r.resolveExplain(x, outer)
	case *syntax.Block:
		r.resolveBlock(x, outer)
		r.holdTrigger(x)
	case *syntax.CreateFunction:
		r.mentions.markAll(x.Span) // the tables are read where the function is called
		r.defineFunction(x)
	case *syntax.Other:
		r.recordCallStatement(x)
		r.resolveEffect(x)
		r.resolveSessionEffect(x)
		r.holdPolicy(x)
		r.editTrigger(x)
		r.deallocate(x)
		if r.flink != nil && r.analysis.Dialect == "doris" {
			r.followExternalCatalogs(x)
		} else if r.flink != nil && x.Verb == "CREATE CATALOG" {
			r.declareCatalog(x)
		}
		for _, t := range x.Tables {
			id := r.resolveTable(t)
			if strings.HasPrefix(x.Verb, "ANALYZE") {
				r.addChange(Change{Verb: "ANALYZE", Table: r.tables[id], Span: t.Span})
			} else if strings.HasPrefix(x.Verb, "REFRESH") && strings.Contains(strings.ToUpper(r.analysis.Text[x.Start:t.Start]), "MATERIALIZED") {
				r.addChange(Change{Verb: "REFRESH", Table: r.tables[id], Span: t.Span})
				r.objectOf(id).isRefreshed = !r.dryRun
			}
		}
	}
}

// resolveEffect applies what a statement does to its transaction or to the catalog.
func (r *resolver) resolveEffect(x *syntax.Other) {
	switch e := r.analysis.Script.EffectOf(x); {
	case e == nil:
	case e.IsOnSchema():
		r.resolveSchemaChange(e, x.Span)
	case e.IsOnTransaction():
		r.resolveTransaction(*e)
	case r.dryRun:
	case e.Verb == syntax.CopiesSchema:
		r.resolveSchemaCopy(e, x)
	case e.Verb == syntax.ChangesTables:
		r.reportUnfollowed(e, x.Span)
	case e.Verb == syntax.RestoresTable:
		if !r.undrop(r.tableOfEffect(e.Tables[0], x.Span)) {
			r.reportUnfollowed(e, x.Span)
		}
	case e.Verb == syntax.DropsRoutines:
		for _, name := range e.Routines {
			r.dropRoutine(name)
		}
	case e.Verb == syntax.Comments:
		o := r.changed(r.tableOfEffect(e.Name, x.Span))
		o.comments = append(o.comments, comment{r.position(), e.Column, e.Text})
	}
}

// resolveQueryStatement resolves a SELECT that is a statement of its own, possibly with INTO.
func (r *resolver) resolveQueryStatement(x *syntax.QueryStatement, outer *scope) {
	if r.resolvePartitionFunction(x.Query) {
		return
	}
	rel := r.resolveQuery(x.Query, outer)
	into, temp := selectInto(x.Query)
	if into != nil && len(into.Name.Parts) == 1 && r.isVariable(into.Name.Parts[0].Text) {
		r.assignRows([]syntax.Name{into.Name}, rel, x)
	} else if into != nil {
		id := r.resolveCreated(into, temp)
		r.addChange(Change{Verb: "CREATE", Table: r.tables[id], Span: into.Span})
		r.create(id, creation{isFromQuery: true})
		r.emitTarget(tableWrite{table: id, mode: "CREATE", rel: rel, names: rel.names, tree: x})
		r.declareResult(id, rel, rel.names)
		return
	}
	r.emitQuery(rel, x)
	r.recordSelectedCall(x.Query, rel)
	r.assignRows(x.Variables, rel, x)
	r.assignItems(x.Query, rel)
	if r.functions.open != nil && x.Start < x.Query.Start && strings.HasPrefix(lower(r.text[x.Start:x.Query.Start]), "return") {
		r.addReturned(value{col: r.rowColumn(rel, x)}, x)
	}
}

// emitQuery adds the Target for rows that a statement returns to the client.
func (r *resolver) emitQuery(rel *relation, x syntax.Node) {
	if f := r.functions.open; f != nil {
		f.queries = append(f.queries, rel)
	}
	id := r.internTable([]string{"<query>"}, []bool{true}, QueryTable)
	r.emitTarget(tableWrite{table: id, mode: "QUERY", rel: rel, names: rel.names, tree: x})
}

// selectInto returns the target of SELECT … INTO, and whether it is a temporary table.
func selectInto(q *syntax.Query) (*syntax.Table, bool) {
	if q == nil {
		return nil, false
	}
	e := q.Body
	for {
		switch x := e.(type) {
		case *syntax.Select:
			return x.Into, x.IntoTemp
		case *syntax.SetOp:
			e = x.Left
		case *syntax.Query:
			e = x.Body
		default:
			return nil, false
		}
	}
}

// resolveBlock resolves the statements of a block in order.
func (r *resolver) resolveBlock(x *syntax.Block, outer *scope) {
	before := len(r.variables)
	if x.Kind == "FUNCTION" || x.Kind == "PROCEDURE" {
		outer, own := r.functions.open, &functionResult{returned: variable{value: noValue}}
		outerVariables := r.outerVariables
		r.functions.open, r.outerVariables = own, before
		if r.rules.name == "tsql" { // its procedures share no variables
			r.outerVariables = 0
		}
		defer func() { r.functions.open, r.outerVariables = outer, outerVariables }()
	}
	for _, p := range x.Params {
		r.declareVariable(p.Text, noValue)
	}
	if x.On != nil {
		r.declareTriggerRows(x, x, true)
	} else if x.Kind == "FUNCTION" {
		r.declareFunctionRows(x)
	}
	for _, e := range x.Conditions {
		if r.resolveScriptQuery(e, outer) == nil {
			acc := r.acquire()
			r.walkExpr(e, outer, Filter, inItems, acc)
			r.release(acc)
		} else {
			r.addGuard(x, e)
		}
	}
	if x.Kind == "EXECUTE IMMEDIATE" && len(x.Statements) == 0 {
		r.addUnresolved(Unresolved{Span: x.Span, Name: "EXECUTE"}.Because(problem.DynamicStatement.New()))
	}
	r.bindPlaceholders(x, outer)
	if x.Kind == "FUNCTION" || x.Kind == "PROCEDURE" || x.Kind == "EXECUTE IMMEDIATE" && r.rules.name == "tsql" {
		defer r.enterOwnSession(x)()
	}
	r.carryValues(x)
	r.resolveStatementsOf(x)
	if x.Kind == "FUNCTION" && len(x.Statements) == 1 {
		if q, ok := x.Statements[0].Body.(*syntax.QueryStatement); ok { // a call returns the rows of the query
			r.defineFunction(&syntax.CreateFunction{Span: x.Span, Name: x.Name, Params: x.Params, Query: q.Query})
		}
	}
	if x.Kind == "FUNCTION" {
		r.defineResult(x, r.functions.open)
	}
	// The variables of a DECLARE remain visible to the statements after it.
	switch x.Kind {
	case "DECLARE":
	case "EXECUTE IMMEDIATE":
		r.leaveBindings(x, before)
	case "PACKAGE":
		r.leavePackage(x, before)
	default:
		if r.rules.name == "tsql" && !routineBlocks[x.Kind] {
			r.keepDeclarations(x, before)
		} else {
			r.leaveBlock(before)
		}
	}
}

// resolveUse sets the current catalog and database.
func (r *resolver) resolveUse(x *syntax.Use) {
	name, _ := r.substitutedName(x.Name)
	n := len(name.Parts)
	if n == 0 {
		return
	}
	last := name.Parts[n-1]
	r.defaultsQuoted = last.Quoted
	database := last.Text
	switch x.Object {
	case "CATALOG":
		r.currentCatalog, r.currentDatabase = database, ""
		if r.rules.name == "spark" {
			r.currentDatabase = "default"
		}
		return
	case "WAREHOUSE", "ROLE", "SECONDARY ROLES":
		return
	case "DATABASE", "":
		// In these dialects, a database contains schemas.
		if n == 1 && r.rules.databaseHasSchemas {
			r.currentCatalog, r.currentDatabase = database, ""
			// Snowflake selects PUBLIC. In T-SQL, names that had a schema before USE keep one.
			if r.rules.name == "snowflake" || r.rules.name == "tsql" && r.defaults.Database != "" {
				r.currentDatabase = r.rules.defaultSchema
			}
			return
		}
		if strings.EqualFold(database, "DEFAULT") && !last.Quoted && n == 1 {
			r.currentDatabase = r.defaults.Database
			return
		}
	}
	if n > 1 {
		r.currentCatalog = name.Parts[n-2].Text
	}
	r.currentDatabase = database
}

// resolveTable returns the ID of the table that a reference names, and marks tables such as #t and
// @t as temporary.
func (r *resolver) resolveTable(t *syntax.Table) int32 {
	id := r.internTableRef(t)
	r.noteReference(t, id)
	return id
}

// noteReference records that a name in the text means a table.
func (r *resolver) noteReference(t *syntax.Table, id int32) {
	// A table variable has no qualifier, so the @db in @db.s.t is a placeholder.
	isVariable := r.rules.name == "tsql" && len(t.Name.Parts) <= 1 && strings.HasPrefix(t.In(r.text), "@")
	if isVariable || strings.HasPrefix(r.tables[id].Name, "#") {
		r.tables[id].Temporary = true
	}
	if r.listsReferences {
		r.analysis.References = append(r.analysis.References, Reference{t.Name, r.tables[id]})
	}
}

// addChange adds a Change by the current statement.
func (r *resolver) addChange(c Change) {
	if r.dryRun {
		return
	}
	c.Statement = r.current
	r.analysis.Changes = append(r.analysis.Changes, c)
}
