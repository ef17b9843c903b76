package search

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestALoadedIndexGoesOnLikeTheSavedOne(t *testing.T) {
	table := func(i int, description string) *view.Node {
		name := graph.Name{Kind: graph.DataStoreKind, Namespace: "hive://m", Name: fmt.Sprint("shop.orders_", i)}
		columns := []graph.Field{{Path: "id"}, {Path: fmt.Sprint("part_", i%7)}}
		facts := graph.Facts{Description: description, Columns: columns[:i%3]}
		return &view.Node{ID: name.ID(), Name: name, Facts: facts}
	}
	saved, loaded := trackedIndex{NewIndex()}, trackedIndex{NewIndex()}
	for i := range savedTogether + 10 {
		saved.Set(table(i, ""))
	}
	saved.Set(table(1, "replaced"))
	saved.Remove(table(2, "").ID)

	var file bytes.Buffer
	if err := saved.Save(gob.NewEncoder(&file)); err != nil {
		t.Fatal(err)
	}
	if err := loaded.Load(gob.NewDecoder(&file)); err != nil {
		t.Fatal(err)
	}
	saved.Set(table(3, "more orders of the shop"))
	loaded.Set(table(3, "more orders of the shop"))
	if !reflect.DeepEqual(saved.Index, loaded.Index) {
		t.Error("the indexes differ")
	}
}
