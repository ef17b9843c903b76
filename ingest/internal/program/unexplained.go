package program

// This file records the calls that no rule describes, although they may move data.

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/syntax"
	"headwater/ingest/internal/rules"
)

// Troubles implements eval.Wrappers.
func (w wrappers) Troubles() int { return w.troubles }

func (r *reader) noteTrouble() {
	if !r.m.Importing() {
		r.troubles++
	}
}

// Troubled implements eval.Wrappers.
func (w wrappers) Troubled(c eval.WrapperCall) {
	w.noteCall(rules.Call{Kind: rules.Function, Name: shortName(c.Names[0]), IsFollowed: true}, c.Args, nil)
}

// shortName returns the last two parts of a qualified name.
func shortName(name string) string {
	parts := strings.Split(name, ".")
	return strings.Join(parts[max(0, len(parts)-2):], ".")
}

// publicPackages are those whose functions are known to move no data by the names of tables, or else are described.
var publicPackages = append(strings.Fields(`
	__future__ airflow alembic argparse asyncio base64 click concurrent configparser contextlib copy csv dataclasses
	datetime dateutil decimal django dotenv enum flask functools glob hashlib importlib inspect io itertools java jinja2
	json math operator org os pathlib pendulum polars prefect pydantic random re requests scala scipy shutil sqlalchemy
	string subprocess tempfile textwrap threading time typer typing urllib uuid yaml`), lookingPackages...)

// lookingFunction matches the names of Python's own functions and of usual methods that move no data.
var lookingFunction = regexp.MustCompile(`^(get|set|has|is)(attr|instance|env|Logger|_?[Oo]ption|_?[Pp]roperty)?$|` +
	`^(append|add|add_argument|pop|index|count|remove|setdefault|format|join|split|replace|startswith|endswith|` +
	`write|super|type|len|str|repr|hash|input|xcom_p\w+|` +
	`\w*[Ee]xists|(drop|delete|grant)_\w+|\w*(Error|Exception|Warning))$`)

var (
	// telemetryPackages and telemetryMethod only report on what a program does, often with the names of its tables.
	telemetryPackages = strings.Fields(`
		datadog ddtrace loguru newrelic opentelemetry prometheus_client sentry_sdk slack slack_sdk statsd structlog`)
	telemetryMethod = regexp.MustCompile(`^(incr|increment|decrement|gauge|timing|histogram|set_tag|set_attribute)$|` +
		`(?i:^(notify|alert)(_|$)|^(send|post)_(\w+_)?(slack|alert|notification|e?mail)(_|$))`)
)

// A nameRole is what the name of a function says about it.
type nameRole struct{ isTelemetry, onlyLooks bool }

// roleOf returns that of a name. Without the cache, the patterns take half the time of evaluating a program in Java.
func (r *reader) roleOf(name string) nameRole {
	role, isKnown := r.roles[name]
	if !isKnown {
		if r.roles == nil {
			r.roles = map[string]nameRole{}
		}
		role = nameRole{telemetryMethod.MatchString(name), lookingFunction.MatchString(name)}
		r.roles[name] = role
	}
	return role
}

// Reported implements eval.Wrappers. A table in a field of a log is not used there, but SQL may be logged and run.
func (w wrappers) Reported(a eval.Args) {
	isSQL := func(k eval.Keyword) bool { return isStatement(k.Value) }
	w.accountFor(eval.Args{Keywords: slices.DeleteFunc(slices.Clone(a.Keywords), isSQL)})
}

// accountFor records that all is known of what becomes of the names and the SQL among some arguments.
func (r *reader) accountFor(a eval.Args) {
	if r.m.Importing() {
		return
	}
	for _, argument := range r.argumentsIn(a) {
		if r.work.isNew("accounted", argument.Text) {
			r.Described = append(r.Described, argument.Text)
		}
	}
}

// noteUnknownFunction records a call of a function that is neither in the repository nor known.
func (r *reader) noteUnknownFunction(callee *eval.Unknown, a eval.Args) {
	top, _, _ := strings.Cut(callee.Library(), ".")
	role := r.roleOf(a.Name)
	isTelemetry := slices.Contains(telemetryPackages, top) || role.isTelemetry
	if isTelemetry && !slices.ContainsFunc(a.Values(), isStatement) {
		r.accountFor(a)
		return
	}
	if callee.Rows != nil || role.onlyLooks || slices.Contains(publicPackages, top) {
		return
	}
	name := callee.QualifiedName()
	if _, ok := callee.Of.(*operator); ok || r.program.Rules.Match(rules.Function, callee.QualifiedNames()...) != nil {
		return
	}
	if callee.Path == "" { // the variables that lead to a method differ between its calls
		name = a.Name
	}

	// A job that inherits its code from a library has the names of its tables in attributes.
	if job, ok := callee.Receiver().(*eval.Instance); ok && len(a.Values()) == 0 {
		names := callee.QualifiedNames()
		name, a.Keywords = shortName(names[len(names)-1]), []eval.Keyword{{Name: "self", Value: job.Attributes()}}
	}
	r.noteCall(rules.Call{Kind: rules.Function, Name: name}, a, nil)
}

// noteUnexplained records an operator of the company's own, or one of Airflow that is not known.
func (o *operator) noteUnexplained() {
	r := o.r
	c, args := rules.Call{Kind: rules.Operator, Name: o.class, Line: o.line}, o.args
	isPublic := strings.HasPrefix(o.name, "airflow.") || o.name == ""
	if o.instance != nil {
		c.Name, args, c.IsFollowed = o.instance.ClassName(), o.withoutTaskID(o.instance.Arguments()), !o.isUnknown
	} else if isPublic && !o.isUnknown {
		return
	}
	if o.setting("python_callable") == nil && !onlyLooks.MatchString(c.Name) {
		r.noteCall(c, args, nil)
	}
}

// withoutTaskID returns the arguments of a subclass without the one that it passes on as the ID of the task. That one
// stays if the subclass also keeps it, or gives it to its base in another way.
func (o *operator) withoutTaskID(a eval.Args) eval.Args {
	id, _ := o.args.Get(-1, "task_id").(string)
	if id == "" || o.instance == nil {
		return a
	}
	fields := eval.Args{Keywords: o.r.keywords(o.instance.Fields)}
	for _, kept := range slices.Concat(o.r.argumentsIn(o.args), o.r.argumentsIn(fields)) {
		if kept.Name != "task_id" && strings.Contains(kept.Text, id) {
			return a
		}
	}

	// If several arguments have that text, it is not known which of them is the ID.
	isID := func(given rules.Argument) bool {
		_, err := strconv.Atoi(given.Name)
		return given.Text == id && err != nil
	}
	given := o.r.argumentsIn(a)
	if first := slices.IndexFunc(given, isID); first < 0 || slices.ContainsFunc(given[first+1:], isID) {
		return a
	}
	a.Keywords = slices.DeleteFunc(slices.Clone(a.Keywords), func(k eval.Keyword) bool { return k.Value == id })
	return a
}

// onlyLooks matches the class of an operator that waits for a table, checks it or tells people about it.
var onlyLooks = regexp.MustCompile(`Sensor|Check|Email|Slack|Trigger|Branch`)

// taskSettings are the arguments of every operator that may look like the name of a table.
var taskSettings = strings.Fields("task_id task_display_name doc doc_md default_args owner pool queue name image")

// noteCall adds a call to the unexplained ones, if it has any text. refers, unless nil, tells the arguments that a rule
// refers to.
func (r *reader) noteCall(c rules.Call, a eval.Args, refers func(name string) bool) {
	if r.m.Importing() || c.Name == "" {
		return
	}
	c.File, c.Line = r.program.Path, cmp.Or(c.Line, r.m.Line())
	c.HasResult = c.Kind == rules.Function && !a.IsStatement() && r.m.Language() == syntax.Python
	c.Arguments = slices.DeleteFunc(r.argumentsIn(a), func(a rules.Argument) bool {
		outermost, _, _ := strings.Cut(a.Name, ".")
		isSetting := c.Kind == rules.Operator && slices.Contains(taskSettings, outermost)
		isCovered := a.IsSQL || c.HasBothEnds || c.HasResult // the result takes the place of a target
		isExplained := isCovered && refers != nil && refers(outermost)
		return isSetting || isExplained
	})
	c.IsInOperator = c.Kind == rules.Function && r.airflow.running != nil && r.airflow.running.instance != nil
	c.HasRows = r.m.RowsOf(a.Values()...) != nil
	if c.Arguments != nil && r.work.isNew(c) {
		r.work.Unexplained = append(r.work.Unexplained, c)
	}
}

// argumentsIn returns the texts among some arguments, each by its name if that is known, or else by its position.
func (r *reader) argumentsIn(a eval.Args) (list []rules.Argument) {
	byName := eval.DictOf(a.Keywords...)
	for i := 0; i < len(a.List) && byName.At("1") == nil; i++ {
		list = r.appendArguments(list, strconv.Itoa(i+1), a.List[i], 0)
	}
	for name, v := range byName.All() {
		if _, err := strconv.Atoi(name.(string)); err != nil || r.program.apply != nil {
			list = r.appendArguments(list, name.(string), v, 0)
		}
	}
	return list
}

// appendArguments appends the texts in the value of an argument.
func (r *reader) appendArguments(list []rules.Argument, name string, v eval.Value, depth int) []rules.Argument {
	const deepest, most = 3, 200
	if depth > deepest || len(list) > most {
		return list
	}
	switch x := eval.Known(v).(type) {
	case string:
		if o := r.airflow.running; o != nil && templatedName.MatchString(x) {
			x = o.render(x, func(string) eval.Value { return nil })
		}
		if argument, ok := ArgumentOf(name, eval.Spell(x)); ok {
			list = append(list, argument)
		}
	case *eval.List:
		for _, item := range x.Items {
			list = r.appendArguments(list, name, item, depth+1)
		}
	case *eval.Dict:
		list = append(list, rules.Argument{Name: name, IsMapping: true})
		for key, item := range x.All() {
			if key, ok := key.(string); ok && !IsValuesName(name) {
				list = r.appendArguments(list, name+"."+key, item, depth+1)
			}
		}
	}
	return list
}

// templatedName matches one word with parts from a template. Other texts are not names, whatever they render to.
var templatedName = regexp.MustCompile(`^[^\s{]*(\{\{[^{}\n]*\}\}[^\s{]*)+$`)

var valuesName = regexp.MustCompile(`(?i)^(\w*params|parameters|values|vars|variables|context|hivevar|v)$`)

// IsValuesName reports whether the name of an argument says that it has the values of a template.
func IsValuesName(name string) bool { return valuesName.MatchString(name) }

// ArgumentOf returns the argument with a text, or false if that can be neither SQL nor a name.
func ArgumentOf(name, text string) (rules.Argument, bool) {
	const longestName = 300
	isWord := text != "" && len(text) <= longestName && !strings.ContainsAny(text, " \n")
	a := rules.Argument{Name: name, Text: text, IsSQL: isStatement(text) || isWord && isSQLFile(text)}
	return a, a.IsSQL || isWord
}

// isUnknownPackage reports whether a file imports by some words what is neither in the repository nor known.
func (repo *Repository) isUnknownPackage(file, imported string) bool {
	name := append(strings.FieldsFunc(imported, func(c rune) bool { return c == ',' || c <= ' ' }), "")[0]
	top, _, _ := strings.Cut(name, ".")
	return top != "" && !slices.Contains(publicPackages, top) && repo.Module(file, name) == ""
}

var (
	// tableLike matches a string that is a name with a schema, or an argument that is named like a table.
	tableLike = regexp.MustCompile(`["'][\w{}$]+\.[\w{}$.]+["']|(?i:table\w*\s*=\s*f?["'])`)
	// statementString matches a string that begins as SQL does, or that ends as the name of a file of SQL does.
	statementString = regexp.MustCompile(`(?i)["']\s*(select|with|insert|merge|create)\s|\.[sh]ql["']`)
)
