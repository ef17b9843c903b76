package trace

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/ingest/naming"
)

// A searchPath is a change of the current schema in a database. The schema is empty if it is reset, or if the span hides it.
type searchPath struct{ namespace, database, schema string }

var (
	setSearchPath = regexp.MustCompile(`(?i)^\s*(?:re)?set\s+(?:session\s+|local\s+)?search_path\b\s*(?:to\b|=)?([^;/]*)`)
	schemaName    = regexp.MustCompile(`^[\pL\d_-]+$`)
)

// searchPath returns the change that the statement of a span makes, or nil. Only the first schema of the path counts.
func (a *attributes) searchPath() *searchPath {
	match := setSearchPath.FindStringSubmatch(a.statement)
	if match == nil {
		return nil
	}
	c := naming.Connect(clean(a.dbSystem), clean(a.host), clean(a.port), clean(a.database))
	path := &searchPath{namespace: c.Namespace, database: c.Database}
	for item := range strings.SplitSeq(match[1], ",") {
		item = strings.TrimSpace(item)
		name := strings.Trim(item, `"'`)
		if name == "$user" || name == "pg_catalog" || name == "pg_temp" {
			continue
		}
		const maxName = 63
		if schemaName.MatchString(name) && utf8.RuneCountInString(name) <= maxName && !strings.EqualFold(item, "default") {
			path.schema = strings.Clone(naming.Identifier(c.Namespace, name, name != item))
		}
		break
	}
	return path
}

// applySearchPaths gives each statement the schema that its operation last set in the same database. Spans do not
// identify connections, so an operation is assumed to have one for each database.
func (e *evaluator) applySearchPaths(spans []span) {
	if !slices.ContainsFunc(spans, func(s span) bool { return s.detail != nil && s.detail.searchPath != nil }) {
		return
	}
	var order []int
	for i := range spans {
		if d := spans[i].detail; d != nil && d.database && e.first[i] >= 0 {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(spans[i].detail.start, spans[j].detail.start) })
	type connection struct {
		operation           int32
		namespace, database string
	}
	current := map[connection]string{}
	for _, i := range order {
		if p := spans[i].detail.searchPath; p != nil {
			current[connection{e.first[i], p.namespace, p.database}] = p.schema
		} else if s := spans[i].statement(); s != nil {
			s.Schema = cmp.Or(current[connection{e.first[i], s.Namespace, s.Database}], s.Schema)
		}
	}
}
