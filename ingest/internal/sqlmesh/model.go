package sqlmesh

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/ingest/internal/jinja"
	"headwater/ingest/internal/models"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A definition is a model while it is read. Its SQL is expanded only when the names of all are known, since macros ask for the
// columns of others.
type definition struct {
	model      models.Model
	properties *jinja.Dict
	body       []statement
	expander   *expander
	// isBlueprint is set if its file may define others too.
	isBlueprint bool
	// built is set once the expansion has begun, and analyzed once columns has those of the query, or nil.
	built, analyzed bool
	columns         []string
}

func (r *reader) infersNames() bool {
	return dict(r.config.At("model_naming")).At("infer_names") == true
}

// define adds a model with what its properties tell.
func (r *reader) define(d *definition, file string, own *jinja.Dict) error {
	e := d.expander
	get := func(key string) jinja.Value {
		if v := own.At(key); v != nil {
			return v
		} else if v, ok := r.defaults.At(key).(string); ok && strings.HasPrefix(v, "@") && (key != "cron" || strings.Contains(v, "(")) {
			return e.valueOf(e.sql("%s", v))
		}
		return r.defaults.At(key)
	}
	if get("enabled") == false {
		r.disabled = append(r.disabled, file)
		if !e.problem.IsZero() && d.body != nil {
			return problem.ModelDisabled.New(e.problem)
		}
		return nil
	}

	name := text(own.At("name"))
	if parts := strings.Split(strings.TrimSuffix(file, path.Ext(file)), "/")[1:]; name == "" && r.infersNames() {
		name = strings.Join(parts[max(0, len(parts)-3):], ".")
	} else if name == "" {
		return problem.ModelWithoutName.New()
	}
	gateway := cmp.Or(strings.ToLower(known(get("gateway"))), r.gateway)
	e.table = r.qualified(name, gateway)
	if first := r.byTable[strings.ToLower(e.table)]; first != nil {
		return problem.ModelDuplicate.New(first.model.File, name)
	}
	d.model = models.Model{ID: e.table, Table: e.table, File: file, Job: file, Description: text(own.At("description")), Tags: map[string]string{}}
	m := &d.model
	if d.isBlueprint {
		m.Job += "/" + name
	}
	if dialect := dialectName(own.At("dialect")); dialect != r.project.Dialect {
		m.Dialect = dialect
	}
	if owner := known(get("owner")); owner != "" {
		m.Owners = []string{owner}
	}
	for _, tag := range list(own.At("tags")) {
		if known(tag) != "" {
			m.Tags[known(tag)] = ""
		}
	}
	for _, parent := range list(own.At("depends_on")) {
		if text(parent) != "" {
			m.Parents = append(m.Parents, r.qualified(text(parent), gateway))
		}
	}
	for column, kind := range dict(own.At("columns")).All() {
		m.Columns, m.Complete = append(m.Columns, models.Column{Name: text(column), Type: known(kind)}), true
	}
	for _, audit := range slices.Concat(list(r.defaults.At("audits")), list(own.At("audits"))) {
		addAudit(m, e.structured(audit))
	}
	r.setKind(d, e.structured(get("kind")))
	if m.Kind != models.Source && m.Kind != models.Ephemeral {
		m.Schedule = cmp.Or(known(get("cron")), "@daily")
	}
	if other := namespaceOf(r.connection(gateway)); m.Kind != models.Source && gateway != r.gateway && other != r.project.Namespace {
		e.complain(problem.OtherGateway.New(gateway, r.gateway))
	}
	d.properties = jinja.NewDict("column_descriptions", own.At("column_descriptions"))
	if d.body != nil {
		d.properties.Set("pre_statements", r.defaults.At("pre_statements"))
		d.properties.Set("post_statements", r.defaults.At("post_statements"))
	}
	r.definitions, r.byTable[strings.ToLower(m.Table)] = append(r.definitions, d), d
	return nil
}

// structured returns a kind or an audit as a dictionary with its name. YAML may have it as SQL, and Python as a pair.
func (e *expander) structured(v jinja.Value) *jinja.Dict {
	if source, ok := v.(string); ok {
		v = setting(e.sql("%s", source), 0)
	}
	if d := dict(v); d != nil {
		return d
	}
	pair := append(slices.Clone(list(v)), nil, nil)
	d := dict(pair[1]).Clone()
	d.Set("name", pair[0])
	return d
}

func (r *reader) setKind(d *definition, kind *jinja.Dict) {
	m := &d.model
	addCheck(m, "unique_key", list(kind.At("unique_key")))
	if column := list(kind.At("time_column")); len(column) > 0 { // a format may follow
		addCheck(m, "time_column", column[:1])
	}
	switch name := strings.ToUpper(text(kind.At("name"))); {
	case name == "VIEW" || kind.At("name") == nil:
		m.Kind = models.View
	case name == "EMBEDDED":
		m.Kind = models.Ephemeral
	case name == "EXTERNAL":
		m.Kind = models.Source
	case name == "SEED":
		m.Kind = models.Seed
		if err := r.readSeed(m, kind); err != nil && !m.Complete {
			r.fail(m.File, problem.SeedColumnsUnknown.New(err))
		}
	case strings.HasPrefix(name, "SCD_TYPE_2"):
		m.Kind = models.Table
		m.Added = []string{cmp.Or(known(kind.At("valid_from_name")), "valid_from"), cmp.Or(known(kind.At("valid_to_name")), "valid_to")}
	default:
		m.Kind = models.Table
	}
}

// readSeed sets the columns of a seed from the first line of its file, or checks those that the model states.
func (r *reader) readSeed(m *models.Model, kind *jinja.Dict) error {
	file := path.Join(path.Dir(m.File), text(kind.At("path")))
	if rest, ok := strings.CutPrefix(text(kind.At("path")), "$root/"); ok {
		file = path.Clean(rest)
	}
	r.used = append(r.used, file)
	// A hidden file may have a secret in its first line.
	_, isListed := slices.BinarySearch(r.files.Paths, file)
	if extension := path.Ext(file); extension != ".csv" && extension != ".tsv" && (!isListed || path.Base(file)[0] == '.') {
		return problem.SeedFileMissing.New(file)
	}
	content, err := r.files.Read(file)
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	rows := csv.NewReader(strings.NewReader(content))
	rows.LazyQuotes = true
	for _, option := range list(kind.At("csv_settings")) {
		key, value, _ := strings.Cut(text(option), "=")
		if strings.TrimSpace(key) == "delimiter" {
			rows.Comma, _ = utf8.DecodeLastRuneInString(strings.ReplaceAll(value, `\t`, "\t"))
		}
	}
	header, err := rows.Read()
	if err = cmp.Or(err, budget.ModelParts.Check(len(header))); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if m.Complete {
		for _, c := range m.Columns {
			if !slices.ContainsFunc(header, func(name string) bool { return strings.EqualFold(strings.TrimSpace(name), c.Name) }) {
				r.fail(file, problem.SeedLacksColumn.New(c.Name, m.File))
				break
			}
		}
		return nil
	}
	for _, name := range header {
		m.Columns, m.Complete = append(m.Columns, models.Column{Name: strings.Clone(strings.TrimSpace(name))}), true
	}
	return nil
}

// addAudit adds a test for each column that an audit checks on its own, or else one for the table.
func addAudit(m *models.Model, audit *jinja.Dict) {
	name := strings.ToLower(known(audit.At("name")))
	if name == "" {
		return
	}
	kind := strings.TrimSuffix(name, "_non_blocking")
	columns := slices.Concat(list(audit.At("column")), list(audit.At("columns")))
	columns = slices.DeleteFunc(columns, func(c jinja.Value) bool { return known(c) == "" })
	addCheck(m, "audit "+name, columns)
	if len(columns) == 0 || kind == "unique_combination_of_columns" {
		addTest(m, models.Test{Name: name, Kind: kind})
		return
	}
	for _, column := range columns {
		addTest(m, models.Test{Name: name + "." + known(column), Kind: kind, Column: known(column)})
	}
}

var plainColumn = regexp.MustCompile(`^[\pL_][\pL\d_]*$`)

// addCheck records that a property of a model needs some columns.
func addCheck(m *models.Model, property string, columns []jinja.Value) {
	for _, c := range columns {
		if name := known(c); plainColumn.MatchString(name) {
			budget.ModelParts.Enforce(len(m.Checks) + 1)
			query := "select 1 from " + m.Table + " where " + name + " is null"
			m.Checks = append(m.Checks, models.Check{Name: "the " + property + " of " + m.Table, SQL: query})
		}
	}
}

// addTest adds a test, with a number if the model has one of that name.
func addTest(m *models.Model, test models.Test) {
	budget.ModelParts.Enforce(len(m.Tests) + 1)
	same := 0
	for _, other := range m.Tests {
		if name, _, _ := strings.Cut(other.Name, "#"); name == test.Name {
			same++
		}
	}
	if same > 0 {
		test.Name += fmt.Sprint("#", same+1)
	}
	m.Tests = append(m.Tests, test)
}

// build expands the statements of a model, once.
func (r *reader) build(d *definition) {
	if d.built {
		return
	}
	d.built = true
	r.building++
	defer func() { r.building-- }()
	e, m := d.expander, &d.model
	if err := try(func() { r.expandBody(d) }); err != nil {
		if failure, ok := errors.AsType[*jinja.Error](err); ok && !slices.ContainsFunc(d.body, func(s statement) bool { return s.jinja != "" }) {
			err = errors.New(failure.Reason) // it has no line
		}
		m.SQL, m.Lines, e.problem = "", nil, problem.MacrosFailed.New(err)
	}
	m.Problem, m.MissingMacros, d.body = e.problem, e.missing, nil
}

// column returns a column of a model, which it adds if necessary.
func column(m *models.Model, name string) *models.Column {
	i := slices.IndexFunc(m.Columns, func(c models.Column) bool { return strings.EqualFold(c.Name, name) })
	if i < 0 {
		budget.ModelParts.Enforce(len(m.Columns) + 1)
		i, m.Columns = len(m.Columns), append(m.Columns, models.Column{Name: name})
	}
	return &m.Columns[i]
}

// statement returns a statement without its macros.
func (e *expander) statement(s statement) []token {
	if s.tokens == nil {
		s.tokens = e.render(s.jinja, s.line)
	}
	tokens := e.expand(s.tokens)
	for last(tokens).is(";") {
		tokens = tokens[:len(tokens)-1]
	}
	return tokens
}

// expandBody sets the query and the hooks of a model.
func (r *reader) expandBody(d *definition) {
	e, m := d.expander, &d.model
	for name, description := range dict(d.properties.At("column_descriptions")).All() {
		column(m, text(name)).Description = text(description)
	}
	if m.Complete {
		for _, name := range m.Added {
			column(m, name)
		}
	}

	fromConfig := func(key string) (all []statement) {
		for _, source := range list(d.properties.At(key)) {
			all = append(all, statements(text(source), e.dialect)...)
		}
		return all
	}
	var own []statement
	for i := 0; i < len(d.body); i++ {
		if _, isAudit := d.body[i].block("AUDIT"); isAudit {
			i++
		} else if !at(d.body[i].tokens, 0).is("ON_VIRTUAL_UPDATE_BEGIN", "ON_VIRTUAL_UPDATE_END") {
			own = append(own, d.body[i])
		}
	}

	// A macro may stand for the whole query.
	query := slices.IndexFunc(own, func(s statement) bool { return s.isQuery })
	if n := len(own); query < 0 && n > 0 && m.Kind != models.Seed && strings.HasPrefix(at(own[n-1].tokens, 0).text, "@") {
		query = n - 1
	}
	before, after := fromConfig("pre_statements"), fromConfig("post_statements")
	if query < 0 {
		before = append(before, own...)
	} else {
		before, after = append(before, own[:query]...), append(after, own[query+1:]...)
	}

	// The query sees the variables and the temporary tables of the statements before it.
	pre, declarations := e.script(before)
	if query >= 0 {
		tokens := e.statement(own[query])
		if len(e.missing) > 0 && at(tokens, 0).is(e.missing...) {
			tokens, declarations = nil, nil
		}
		m.SQL, m.Lines = format(append(declarations, e.describeColumns(m, tokens, d.properties.At("column_descriptions") == nil)...))
	} else if m.Kind != models.Seed && m.Kind != models.Source && m.Kind != models.Script {
		e.complain(problem.ModelWithoutQuery.New())
	}
	post, _ := e.script(after)
	r.size += len(m.SQL) + len(pre) + len(post)
	budget.ProjectSQL.Enforce(r.size)
	switch {
	case !models.MovesData(pre, e.dialect.Name):
	case m.Kind == models.Script:
		m.SQL = pre
	default:
		m.Hooks = append(m.Hooks, models.Hook{Name: "pre_statements", SQL: pre})
	}
	if models.MovesData(post, e.dialect.Name) {
		m.Hooks = append(m.Hooks, models.Hook{Name: "post_statements", SQL: post})
	}
}

// script returns the text of some statements, and the tokens of those among them that declare something. SQLMesh runs them both
// when it creates a table and when it fills it.
func (e *expander) script(list []statement) (text string, declarations []token) {
	stage := e.stage
	defer func() { e.stage = stage }()
	stages := []string{stage}
	if stage == "evaluating" {
		stages = []string{"creating", stage}
	}
	var b strings.Builder
	seen := map[string]bool{"": true}
	for _, s := range list {
		for _, e.stage = range stages {
			tokens := e.statement(s)
			text, _ := format(tokens)
			if seen[text] || at(tokens, 0).is(e.missing...) {
				continue
			}
			seen[text] = true
			b.WriteString(text + ";\n")
			if models.Declares(text) {
				declarations = append(append(declarations, tokens...), token{text: ";", line: last(tokens).line})
			}
		}
	}
	return b.String(), declarations
}
