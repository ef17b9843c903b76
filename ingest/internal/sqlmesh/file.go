package sqlmesh

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/ingest/internal/models"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A statement has tokens, or the text of a block of Jinja that begins in a line.
type statement struct {
	tokens  []token
	jinja   string
	line    int
	isQuery bool
}

var jinjaBlock = regexp.MustCompile(`(?is)\bJINJA_(QUERY|STATEMENT)_BEGIN\s*;(.*?)(?:\bJINJA_END\b\s*;?|\z)`)

// statements splits a file.
func statements(text string, d *syntax.Dialect) (list []statement) {
	line, offset := 1, 0
	advance := func(to int) { line, offset = line+strings.Count(text[offset:to], "\n"), to }
	addSQL := func(end int) {
		for _, tokens := range split(lex(text[offset:end], line, d), ";") {
			list = append(list, statement{tokens: tokens, isQuery: tokens[0].is("SELECT", "WITH", "FROM", "(", "@WITH", "@UNION", "PIVOT", "UNPIVOT")})
		}
	}
	for _, m := range jinjaBlock.FindAllStringSubmatchIndex(text, -1) {
		addSQL(m[0])
		advance(m[4])
		list = append(list, statement{jinja: text[m[4]:m[5]], line: line, isQuery: strings.EqualFold(text[m[2]:m[3]], "QUERY")})
		advance(m[1])
	}
	addSQL(len(text))
	return list
}

// block returns the properties in a statement such as MODEL (…), by their names in lower case.
func (s statement) block(keyword string) (properties map[string][]token, ok bool) {
	if !at(s.tokens, 0).is(keyword) || !at(s.tokens, 1).is("(") {
		return nil, false
	}
	properties = map[string][]token{}
	for _, property := range split(s.tokens[2:closing(s.tokens, 1)], ",") {
		properties[strings.ToLower(property[0].value())] = property[1:]
	}
	return properties, true
}

// ownDialect matches the dialect of a model, which decides how its file is split into tokens.
var ownDialect = regexp.MustCompile(`(?is)\bmodel\s*\((?:[^;]*?,)??\s*dialect\s+['"]?(\w+)`)

// readSQL adds the models in a file of SQL: one, or one for each of its blueprints.
func (r *reader) readSQL(file, text string) error {
	first := r.newExpander()
	if m := ownDialect.FindStringSubmatch(text); m != nil {
		first.dialect = dialectNamed(m[1])
	}
	body := statements(text, first.dialect)
	if len(body) == 0 {
		return nil
	}
	raw, ok := body[0].block("MODEL")
	var comments []string
	if ok {
		head := body[0].tokens
		comments, body = slices.Concat(head[0].comments(first.dialect)), body[1:]
		if end := closing(head, 1) + 1; end < len(head) {
			return problem.ModelBlockUnended.New()
		}
	} else if !r.infersNames() {
		return problem.ModelBlockMissing.New()
	}
	blueprints := [][]token{nil}
	if value := raw["blueprints"]; len(value) > 0 {
		if value[0].nesting() == 0 {
			value = first.expand(value)
		}
		if !first.problem.IsZero() {
			return problem.BlueprintsUnknown.New(first.problem)
		}
		blueprints = items(value)
	}
	for _, blueprint := range blueprints {
		// The models of a file share its budget.
		e := r.newExpander()
		e.dialect, e.state.Budget, e.blueprint = first.dialect, first.state.Budget, map[string][]token{}
		for _, variable := range items(blueprint) {
			e.blueprint[strings.ToLower(variable[0].value())] = variable[min(2, len(variable)):]
		}
		for _, s := range body {
			e.charge(s.tokens)
			e.state.Budget.Retain(len(s.jinja))
		}
		properties := e.properties(raw)
		if properties.At("description") == nil {
			properties.Set("description", strings.Join(comments, "\n"))
		}
		first.state.Budget = e.state.Budget
		if err := r.define(&definition{expander: e, body: body, isBlueprint: blueprint != nil}, file, properties); err != nil {
			return err
		}
	}
	return nil
}

// properties returns those of a MODEL block that matter for lineage.
func (e *expander) properties(raw map[string][]token) *jinja.Dict {
	d := new(jinja.Dict)
	if gateway := strings.ToLower(nameOf(e.expand(raw["gateway"]))); gateway != "" {
		d.Set("gateway", gateway)
		e.variables = e.reader.variables(gateway)
	}
	for _, key := range slices.Sorted(maps.Keys(raw)) {
		switch value := raw[key]; key {
		case "name":
			isBracket := func(t token) bool { return t.is("[", "]") } // the quotes of T-SQL
			d.Set(key, nameOf(slices.DeleteFunc(e.expand(value), isBracket)))
		case "dialect", "owner", "cron", "description":
			if len(value) != 1 || value[0].kind != quotedToken || strings.Contains(value[0].text, "@{") { // "@daily" is no macro
				value = e.expand(value)
			}
			d.Set(key, nameOf(value))
		case "enabled":
			d.Set(key, e.holds(e.expand(value)))
		case "tags", "depends_on":
			d.Set(key, setting(e.expand(value), 0))
		case "kind", "audits":
			// Most of their arguments do not matter here, so their macros need not be understood.
			why, missing := e.problem, e.missing
			v := setting(e.expand(value), 0)
			if d.Set(key, v); key == "audits" || !strings.HasPrefix(at(value, 0).text, "@") {
				e.problem, e.missing = why, missing
			}
		case "columns", "column_descriptions":
			columns := new(jinja.Dict)
			for _, column := range columnList(items(e.expand(value))) {
				if i := findText(column, "="); i < len(column) {
					columns.Set(nameOf(column[:i]), nameOf(column[i+1:]))
				} else {
					columns.Set(column[0].value(), textOf(column[1:]))
				}
			}
			d.Set(key, columns)
		}
	}
	return d
}

// columnList joins the parts of a list of columns that a comma within a type such as MAP<TEXT, INT> has split.
func columnList(parts [][]token) (columns [][]token) {
	open := 0
	for _, part := range parts {
		if n := len(columns) - 1; open > 0 {
			columns[n] = append(append(columns[n], token{text: ","}), part...)
		} else {
			columns = append(columns, slices.Clone(part))
		}
		for _, t := range part {
			if t.is("<") {
				open++
			} else if t.is(">") {
				open--
			}
		}
	}
	return columns
}

// setting returns the value of a property. Something like SEED (path 'a.csv') is a dictionary, which has SEED as its name.
func setting(tokens []token, depth int) jinja.Value {
	budget.ConfigDepth.Enforce(depth)
	if content, ok := inside(tokens); ok {
		l := new(jinja.List)
		for _, item := range split(content, ",") {
			l.Items = append(l.Items, setting(item, depth+1))
		}
		return l
	}
	content, isCall := inside(tokens[min(1, len(tokens)):])
	if !isCall {
		return nameOf(tokens)
	}
	d := new(jinja.Dict)
	for _, argument := range split(content, ",") {
		value := argument[1:]
		if at(value, 0).is(":=", "=") {
			value = value[1:]
		}
		d.Set(strings.ToLower(argument[0].value()), setting(value, depth+1))
	}
	d.Set("name", tokens[0].value())
	return d
}

// readPython adds the models that a file of Python declares. What they do is not known.
func (r *reader) readPython(file, source string) (err error) {
	m := parseModule(source, r.stated)
	var reads []jinja.Value
	for _, function := range []string{"resolve_table", "table"} {
		m.calls(function, func(arguments []jinja.Value, _ *jinja.Dict) {
			if len(arguments) == 1 && strings.Contains(known(arguments[0]), ".") {
				reads = append(reads, arguments[0])
			}
		})
	}
	m.calls("@model", func(arguments []jinja.Value, properties *jinja.Dict) {
		if len(arguments) > 0 {
			properties.Set("name", arguments[0])
		}
		if properties.At("depends_on") == nil {
			properties.Set("depends_on", jinja.NewList(reads...))
		}
		if properties.At("kind") == nil && r.defaults.At("kind") == nil && properties.At("is_sql") != true {
			properties.Set("kind", "FULL")
		}
		blueprints := list(properties.At("blueprints"))
		if len(blueprints) == 0 {
			blueprints = []jinja.Value{nil}
		}
		for _, blueprint := range blueprints {
			e := r.newExpander()
			e.problem, e.blueprint = problem.PythonModel.New(), map[string][]token{}
			for key, value := range dict(blueprint).All() {
				e.blueprint[strings.ToLower(text(key))] = e.sql("%s", e.literal(value))
			}
			own := properties.Clone()
			m.budget.Step(size(own.At("columns"), 0) + size(own.At("depends_on"), 0))
			if name := own.At("name"); name != nil {
				own.Set("name", e.template(text(name)))
				if known(own.At("name")) == "" {
					err = problem.PythonModelUnnamed.New()
					return
				}
			}
			var parents []jinja.Value
			for _, parent := range list(own.At("depends_on")) {
				parents = append(parents, known(e.template(text(parent))))
			}
			own.Set("depends_on", jinja.NewList(parents...))
			err = errors.Join(err, r.define(&definition{expander: e, isBlueprint: blueprint != nil}, file, own))
		}
	})
	if err == nil && !strings.Contains(source, "@model(") && strings.Contains(source, "sqlmesh") && strings.Contains(source, "model") {
		return problem.PythonModelFile.New()
	}
	return err
}

// readExternal adds the tables that a file of YAML describes. Those for the gateway come first, so that they count.
func (r *reader) readExternal(file, source string) error {
	v, err := r.readYAML(source)
	for _, gateway := range slices.Compact([]string{r.gateway, ""}) {
		for _, item := range list(v) {
			properties := dict(item).Clone()
			e := r.newExpander()
			name := nameOf(e.sql("%s", text(properties.At("name"))))
			if strings.EqualFold(text(properties.At("gateway")), gateway) && name != "" && r.find([]string{name}) == nil {
				properties.Set("name", name)
				properties.Set("kind", "EXTERNAL")
				err = errors.Join(err, r.define(&definition{expander: e, isBlueprint: true}, file, properties))
			}
		}
	}
	return err
}

// readAudits adds the standalone audits in a file to the models that they read. Models name the other audits themselves.
func (r *reader) readAudits(_, source string) error {
	body := statements(source, dialectNamed(r.project.Dialect))
	for i := 0; i+1 < len(body); i++ {
		if properties, ok := body[i].block("AUDIT"); ok && at(properties["standalone"], 0).is("TRUE") {
			e := r.newExpander()
			query, _ := format(e.statement(body[i+1]))
			for _, table := range sql.Analyze(query, sql.Options{Dialect: e.dialect.Name}).Inputs {
				if d := r.find(table.Parts); d != nil {
					addTest(&d.model, models.Test{Name: nameOf(properties["name"]), Kind: "audit"})
				}
			}
		}
	}
	return nil
}

// addEnvironmentStatements adds the statements that run before and after all models.
func (r *reader) addEnvironmentStatements() {
	for _, stage := range []string{"before_all", "after_all"} {
		d := &definition{expander: r.newExpander(), properties: jinja.NewDict("pre_statements", r.config.At(stage))}
		d.expander.stage = stage
		d.model = models.Model{ID: stage, File: r.configFile, Job: r.configFile + "/" + stage, Kind: models.Script}
		r.definitions = append(r.definitions, d)
	}
}
