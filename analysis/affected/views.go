package affected

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/sql"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

var followsRename = phrase.New("VIEW_FOLLOWS",
	"PostgreSQL updates views after a rename, so this breaks only if its definition is run again")

// viewsOf returns the script of a task that defines views and moves no data, as a migration does, or else nil. Its views live
// in the database, each on its own: if one breaks, the others and the script's tables stay as they are.
func (s *search) viewsOf(ctx context.Context, task graph.ID) (*script.Script, error) {
	if err := s.scripts.Load(ctx, []graph.ID{task}); err != nil || !strings.Contains(strings.ToLower(s.scripts.Text(task)), "view") {
		return nil, err
	}
	code, err := s.scripts.Script(ctx, task)
	moves := func(t *sql.Target) bool { return !t.NoFlow && t.Mode != "VIEW" && t.Mode != "MATERIALIZED VIEW" }
	if code == nil || len(code.Views) == 0 || code.Opaque() != "" || slices.ContainsFunc(code.Flows, moves) {
		return nil, err
	}
	return code, nil
}

// narrowToViews leaves a failure with the views that may use an altered column, if its task only defines views. inputs are all
// that the task reads of altered data stores, and stored are its flows from them.
func (s *search) narrowToViews(ctx context.Context, f *failure, inputs []reader, altered map[graph.ID][]alteration, stored []link) error {
	code, err := s.viewsOf(ctx, f.task)
	if code == nil {
		return err
	}
	var direct []graph.ID
	for _, r := range inputs {
		for _, id := range r.outputs {
			uses := slices.ContainsFunc(stored, func(l link) bool { return l.to.Base() == id }) ||
				slices.ContainsFunc(code.Writes(id), func(t *sql.Target) bool { return mayName(t.Statement.In(code.Text), altered[r.store]) })
			if uses && r.store == f.store {
				direct = append(direct, id)
			} else if uses {
				f.others = append(f.others, id)
			}
		}
	}
	if len(direct) > 0 {
		f.outputs = direct
	}
	return nil
}

// spareViews removes the tasks that only define views from written, which has the outputs of failing tasks. It also doubts that
// a new name breaks their views in PostgreSQL.
func (s *search) spareViews(ctx context.Context, failures []failure, written map[graph.ID][]graph.ID) error {
	for i := range failures {
		f := &failures[i]
		follows := s.Change == Rename && f.step.prev.prev == nil && view.DefaultPlatform(s.Roots[0].Name.Namespace) == "postgres"
		if !follows && len(written[f.task]) <= len(f.outputs) {
			continue
		}
		code, err := s.viewsOf(ctx, f.task)
		if err != nil {
			return err
		}
		if code == nil {
			continue
		}
		if delete(written, f.task); follows {
			f.step.doubt = cmp.Or(f.step.doubt, followsRename)
		}
	}
	return nil
}

// fixBlockingView adds a fix for a job with views on a column of PostgreSQL, which refuses to change its type. Nothing
// breaks, since the change itself fails. dbt drops and creates its views as needed.
func (s *search) fixBlockingView(ctx context.Context, root *view.Node, inputs []reader) error {
	at := slices.IndexFunc(inputs, func(r reader) bool { return r.store == root.ID.Base() })
	if !s.Fixes || at < 0 || view.DefaultPlatform(root.Name.Namespace) != "postgres" {
		return nil
	}
	r := inputs[at]
	code, err := s.viewsOf(ctx, r.task)
	if code == nil || code.Compiled || script.IsVirtual(root.Facts.Kind) {
		return err
	}
	needs := s.needs.JobSource(r.task, code).Needs(ctx, r.store, root.Name.Column, need.AnyUse)
	if len(needs) == 0 {
		return nil
	}
	s.addBlockingFix(r, phrase.New("BLOCKS_RETYPE",
		"has a view that uses {0}, so PostgreSQL refuses to change its type", inputColumn(root.Name.Column)), needs)
	return nil
}

// addBlockingFix adds a fix for a job that is in the way of a new type, and does not break.
func (s *search) addBlockingFix(r reader, reason phrase.Phrase, needs []need.Need) {
	fix := step{prev: s.result.nodes[r.store].step, task: r.task, cause: WrongType, reason: reason, doubt: needs[0].Doubt}
	fix.node = &state{Entry: Entry{ID: r.task}}
	fix.doubted = fix.node
	s.addFix(&failure{reader: r, step: fix, needs: needs}, &fix)
}
