package affected

import (
	"cmp"
	"context"
	"encoding/json"
	"regexp"
	"slices"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/metadata"
	"headwater/ingest/sql"
	"headwater/ingest/task"
	"headwater/internal/need"
)

// listsColumns matches the macros of dbt that write out whatever columns a relation has when a model is compiled.
var listsColumns = regexp.MustCompile(`\b(get_(filtered_)?columns_in_relation|dbt_utils\.(star|union_relations))\s*\(`)

// throughMacro returns what altered columns do to a model of dbt whose compiled SQL only names them because such a
// macro has listed them. The next run lists others, so the macro acts as a star does. ok is false for any other model.
func (s *search) throughMacro(
	ctx context.Context, job graph.ID, source *need.Source, own []alteration,
) (f finding, ok bool, _ error) {
	var settings task.Settings
	var model metadata.Model
	gaps, err := s.view.Nodes(ctx, []graph.ID{job}, view.WantObserved, func(n view.Node) error {
		// A facet that is missing or withheld has no template.
		_ = json.Unmarshal(n.Observed[task.Member], &settings)
		_ = json.Unmarshal(n.Observed[metadata.ModelFacet], &model)
		return nil
	})
	s.result.Gaps = append(s.result.Gaps, gaps...)
	template := cmp.Or(model.Code, settings.Template)
	isMeant := func(a alteration) bool {
		word := regexp.MustCompile(`(?i)(^|\W)` + regexp.QuoteMeta(a.column) + `($|\W)`)
		return word.MatchString(template) || source.Code.SettingWith(a.column) != "" ||
			len(source.Needs(ctx, a.step.node.ID, a.column, sql.UseFilter)) > 0
	}
	if err != nil || !listsColumns.MatchString(template) || slices.ContainsFunc(own, isMeant) {
		return f, false, err
	}

	code := source.Code
	c := catalogBefore(code, own)
	for i, write := range code.Flows {
		for _, out := range write.Outputs {
			at := slices.IndexFunc(own, func(a alteration) bool { return c.has(out.Sources, a.step.node.ID, a.column) })
			if at < 0 || code.Written[i].IsZero() {
				continue
			}
			f.step.prev = own[at].step
			if len(out.Sources) == 1 && script.Creates(write) {
				f.passed = append(f.passed, outputColumn{code.Written[i], out.Name})
			} else {
				f.changed = append(f.changed, code.Written[i].Column(out.Name))
			}
		}
	}
	return f, true, nil
}
