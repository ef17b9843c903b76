package models

import (
	"fmt"
	"slices"
	"strings"

	"headwater/ingest/internal/rulefiles"
	"headwater/ingest/internal/rules"
	"headwater/ingest/internal/vars"
	"headwater/ingest/naming"
	"headwater/internal/budget"
	"headwater/internal/problem"
	"headwater/internal/sqlshape"
)

// A Materializer applies the rules for materializations to models. Its zero value has no rules.
type Materializer struct{ Rules *rules.Set }

// Materializer returns the one for the rules in a repository's settings file. It has none if that is missing or
// invalid, which a scan of the same files reports.
func (*Project) Materializer(settings string, read func(file string) (string, error)) Materializer {
	set, _ := rulefiles.Load(settings, read)
	return Materializer{set}
}

// A Transfer fills a table from another one, with columns that are not known.
type Transfer struct{ From, To string }

// Apply changes a model as the rules for its materialization say, and returns what they add that is not SQL. A query
// takes the place of the model's own, and another statement becomes a hook.
func (z Materializer) Apply(m *Model) (transfers []Transfer) {
	match := z.Rules.Match(rules.Materialization, m.Materialization)
	if match == nil || m.Materialization == "" {
		return nil
	}
	match.Use()
	if m.Problem.Code() == problem.CustomMaterialization {
		m.Problem = problem.Value{}
	}
	statements, reads, writes, err := expandForModel(match, m)
	if err != nil {
		m.Problem = problem.TemplateOverLimit.New(err)
		return nil
	}

	for _, sql := range statements {
		if sqlshape.IsQuery(sql) {
			m.SQL, m.Lines = sql, []int{1}
		} else {
			m.Hooks = append(slices.Clip(m.Hooks), Hook{Name: fmt.Sprint(m.Materialization, len(m.Hooks)+1), SQL: sql})
		}
	}
	transfer := func(from, to string, isCopy bool) {
		if from == to {
			return
		} else if isCopy {
			sql := "INSERT INTO " + to + " BY NAME SELECT * FROM " + from
			m.Hooks = append(slices.Clip(m.Hooks), Hook{Name: fmt.Sprint(m.Materialization, len(m.Hooks)+1), SQL: sql})
			return
		}
		transfers = append(transfers, Transfer{from, to})
	}
	for _, table := range reads {
		transfer(besideModel(m, table), m.Table, false)
	}
	for _, table := range writes {
		transfer(m.Table, besideModel(m, table), match.Copies)
	}
	return transfers
}

// besideModel returns the name of a table with the database and the schema of a model, as far as it has none.
func besideModel(m *Model, table string) string {
	own := naming.Parts(m.Table)
	return strings.Join(append(own[:max(0, len(own)-len(naming.Parts(table)))], table), ".")
}

// expandForModel returns the SQL and the tables of some rules. They can refer to $sql, $this and the model's config.
func expandForModel(match *rules.Match, m *Model) (statements, reads, writes []string, err error) {
	defer budget.Catch(&err)
	work := budget.Budget{Limits: &budget.Task}
	find := func(path []string) []any {
		switch strings.Join(path, ".") {
		case "sql":
			return []any{"\n" + m.SQL + "\n"} // it may end with a comment
		case "this":
			return []any{m.Table}
		case "this.name", "this.identifier":
			return partOf(m.Table, 1)
		case "this.schema":
			return partOf(m.Table, 2)
		case "this.database":
			return partOf(m.Table, 3)
		}
		return valuesAt(m.Config, path)
	}
	e := rules.Expander{
		Values: func(ref *rules.Reference) (texts []string) {
			for _, v := range ref.Resolve(find) {
				texts = append(texts, fmt.Sprint(v))
			}
			return texts
		},
		Unknown: vars.Placeholder,
		Concat: func(parts ...string) string {
			text := strings.Join(parts, "")
			work.Retain(len(text) + 1)
			return text
		},
	}
	expand := func(templates []*rules.Template) (texts []string) {
		for _, t := range templates {
			texts = append(texts, t.Expand(e)...)
		}
		return texts
	}
	return expand(match.SQL), expand(match.Reads), expand(match.Writes), nil
}

// partOf returns a part of a name, counted from its end, or nil.
func partOf(table string, n int) []any {
	if parts := naming.Parts(table); n <= len(parts) {
		return []any{parts[len(parts)-n]}
	}
	return nil
}

// valuesAt returns what some keys lead to in a setting. It looks into each item of a list.
func valuesAt(v any, path []string) (values []any) {
	switch x := v.(type) {
	case []any:
		for _, item := range x {
			values = slices.Concat(values, valuesAt(item, path))
		}
	case map[string]any:
		if len(path) > 0 {
			return valuesAt(x[path[0]], path[1:])
		}
	default:
		if len(path) == 0 && v != nil && v != "" {
			return []any{v}
		}
	}
	return values
}
