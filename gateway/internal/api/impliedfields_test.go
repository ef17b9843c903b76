package api

import (
	"context"
	"strconv"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

// A copiedColumn is a view of one table, whose column c has a number of copies.
type copiedColumn struct {
	view.View
	table  graph.ID
	copies int
}

func (copiedColumn) Resolve(_ context.Context, id graph.ID) (graph.ID, error) { return id, nil }

func (v copiedColumn) Nodes(_ context.Context, _ []graph.ID, _ view.Want, f func(view.Node) error) ([]view.Gap, error) {
	return nil, f(view.Node{ID: v.table, Facts: graph.Facts{Columns: []graph.Field{{Path: "c"}}}})
}

func (v copiedColumn) Flows(
	_ context.Context, _ []graph.ID, q view.FlowQuery, f func([]view.Flow) error,
) ([]view.Gap, error) {
	var flows []view.Flow
	for i := 0; q.Fields && i < v.copies; i++ {
		to := v.table.Column(strconv.Itoa(i))
		flows = append(flows, view.Flow{From: v.table.Column("c"), To: to, Kinds: graph.Identity})
	}
	return nil, f(flows)
}

func TestFieldIsNotCalledMissingAfterACutSearch(t *testing.T) {
	table := graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: "t"}.ID()
	for copies, wantError := range map[int]bool{maxCopies - 1: false, maxCopies: true} {
		wanted := map[graph.ID]string{table.Column("c.f"): "c.f"}
		found, _, err := findImplied(t.Context(), copiedColumn{table: table, copies: copies}, wanted, 0)
		if found != nil || (err != nil) != wantError {
			t.Errorf("with %d copies, found %v with the error %v", copies, found, err)
		}
	}
}
