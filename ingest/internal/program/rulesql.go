package program

// This file finds and runs the SQL of a call that rules describe.

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/internal/rules"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// formatField matches a variable as Python's format, its % and a shell write it.
var formatField = regexp.MustCompile(`\$?\{(?:\w+:)?([A-Za-z_][\w.]*)\}|%\((\w+)\)s|\$([A-Za-z_]\w*)\b\$?`)

// rendered returns a value with its templates expanded, if it is a text.
func (c *ruleCall) rendered(v eval.Value) eval.Value {
	r := c.r
	text, ok := eval.Known(v).(string)
	if !ok {
		return v
	}
	lookUp := c.values.At
	if c.operator != nil {
		text = c.operator.render(text, lookUp)
	} else {
		text = r.render(text, nil, lookUp)
	}
	if c.isBuiltIn && c.kind != rules.Files {
		return text
	}

	// The wrapper may fill in variables in any of the usual notations. Only those in braces can't be anything else.
	return r.m.Substitute(text, formatField, func(groups []string) string {
		name := groups[1] + groups[2] + groups[3]
		if v, ok := c.values.Nested(name); ok && !strings.HasSuffix(groups[0], "$") {
			return r.m.Text(v)
		} else if groups[1] != "" {
			return r.m.Text(r.templateVariable(name))
		}
		return groups[0]
	})
}

// loaded returns the text of the file of SQL that a value names, or else the value. It returns nil if that is missing.
func (c *ruleCall) loaded(v eval.Value) eval.Value {
	r := c.r
	if name, ok := eval.FileName(v); ok {
		v = name
	}
	name := r.m.Text(v)
	if !isSQLFile(name) || strings.Contains(name, "\n") || isStatement(name) {
		return v
	}
	name = r.m.Text(c.rendered(name))
	text, ok := r.m.Read(name).(string)
	if !ok {
		r.problem(problem.ScriptMissing.New(r.text(name)))
		return nil
	}
	return text
}

// statements returns the SQL of the call, with the texts of the files that it names.
func (c *ruleCall) statements() (list []eval.Value) {
	for _, t := range c.SQL {
		convert := c.produced
		if strings.ContainsAny(strings.Join(t.Texts, ""), " \n") { // the files are parts of a statement
			convert = func(v eval.Value) eval.Value { return either(c.loaded(v), &eval.Unknown{Name: "sql"}) }
		}
		for _, v := range c.expand(t, convert) {
			isGuess := c.isBuiltIn && c.kind == rules.Files
			if text, _ := v.(string); isGuess && !copyingStatement.MatchString(text) {
				continue
			}
			c.r.locate(v)
			list = append(list, c.rendered(c.loaded(v)))
		}
	}
	return list
}

// copyingStatement matches SQL that fills a table from others.
var copyingStatement = regexp.MustCompile(sqlLead + `(?:(?:with|use|set|begin|truncate|delete|drop)\s.*\b)?` +
	`(insert\s+(into|overwrite)|merge\s+into|create\s+(\w+\s+){0,3}(table|view))\s.*\b(from|using)\s`)

// run runs SQL. If it ends with a query, the rows of that go to the targets. It returns these rows.
func (c *ruleCall) run(sql eval.Value, from, to side, targets []storeName) eval.Value {
	r := c.r
	var refs []task.Ref
	if sql != nil && !c.isBuiltIn { // a query that is not known concerns only the targets
		targets, refs = to.resolve(targets)
	}
	execute := func(sql eval.Value) eval.Value {
		if !from.isSpark {
			return from.execute(sql, c.data(), refs...)
		} else if text, ok := r.sqlOf(sql, refs...); ok {
			return r.sparkScript(text, eval.Args{})
		} else if refs != nil {
			return r.m.Derived()
		}
		return r.wrap(frame.Opaque(r.m.Line(), nil, nil))
	}
	text, isText := sql.(string)
	if !isText || targets == nil || beginsUnknown(r.text(text)) {
		rows := execute(sql)
		if sql != nil {
			c.write(to, targets, rows)
		}
		return rows
	}

	// The statements before the query may fill temporary tables for it, so the script stays in one piece.
	start := r.lastQueryIn(text)
	switch {
	case start < 0:
		if !c.isBuiltIn && r.analyze(from.target, r.text(text), false).Writes == nil { // the rule expects a query
			c.write(to, targets, r.m.Derived())
		}
		return execute(text)
	case from.isSpark:
		rows := execute(text)
		c.write(to, targets, rows)
		return rows
	case !from.isSame(to) || targets[0].isPath:
		execute(text)
		query := r.standalone(from.target, r.text(text))
		rows := r.rowsFrom(Source{SQL: query, Dialect: from.dialect, Database: from.db, id: from.id})
		c.write(to, targets, rows)
		return rows
	}
	for _, n := range targets {
		c.fill(to, to.ref(n), text, start)
	}
	return r.m.Derived("")
}

// lastQueryIn returns the offset of the last statement of a script that does anything, or -1 if that is no query.
func (r *reader) lastQueryIn(script string) int {
	start, offset := -1, 0
	for _, statement := range r.splitStatements(script) {
		switch {
		case beginsAsQuery(statement) && !writingQuery.MatchString(statement):
			start = offset
		case onlyComments.MatchString(statement + "\n"):
		case !idleStart.MatchString(statement) && !dropStart.MatchString(statement):
			start = -1
		}
		offset += len(statement) + len(";")
	}
	return start
}

var (
	dropStart    = regexp.MustCompile(sqlLead + `drop\s`)
	onlyComments = regexp.MustCompile(sqlLead + `\z`)
)

// fill runs a script in which the query at an offset writes its rows to a table of the same database.
func (c *ruleCall) fill(s side, table task.Ref, script string, start int) {
	if table.Name == "" {
		return
	}
	head := "INSERT INTO " + quotedTable(s.dialect, table.Name) + " BY NAME "
	if columns := c.columns(); slices.Equal(columns, allColumns) {
		head = strings.TrimSuffix(head, "BY NAME ")
	} else if columns != nil {
		quote := func(name string) string { return quotedTable(s.dialect, name) }
		for i := range columns {
			columns[i] = quote(columns[i])
		}
		head = "INSERT INTO " + quote(table.Name) + " (" + strings.Join(columns, ", ") + ") "
	} else if s.dialect == "bigquery" {
		head = "CREATE OR REPLACE TABLE " + quotedTable(s.dialect, table.Name) + " AS "
	}
	query := strings.TrimLeft(script[start:], " \t\r\n")
	c.r.runText(s.target, c.r.m.Rewritten(script[:len(script)-len(query)]+head+query, script))
	s.noteTables(table)
}
