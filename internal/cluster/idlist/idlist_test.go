package idlist

import (
	"bytes"
	"encoding/gob"
	"errors"
	"slices"
	"testing"

	"headwater/graph"
)

func TestListsSurviveGob(t *testing.T) {
	table := graph.Name{Kind: graph.DataStoreKind, Namespace: "hive://dw", Name: "orders"}.ID()
	type message struct{ Some, None List }
	sent, received := message{Some: List{table, table.Column("id"), {}}}, message{}
	var wire bytes.Buffer
	if err := errors.Join(gob.NewEncoder(&wire).Encode(sent), gob.NewDecoder(&wire).Decode(&received)); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(received.Some, sent.Some) || len(received.None) > 0 {
		t.Errorf("got %v, want %v", received, sent)
	}
}

func TestATruncatedListIsRefused(t *testing.T) {
	if err := new(List).UnmarshalBinary(make([]byte, size+1)); !errors.Is(err, graph.ErrFormat) {
		t.Errorf("got %v", err)
	}
}
