package readindex

import (
	"context"
	"errors"
	"math"
	"net/http/httptest"
	"reflect"
	"testing"

	"headwater/internal/cluster/call"
	"headwater/internal/cluster/touched"
)

func TestAsk(t *testing.T) {
	calls := &call.Server{Region: "eu"}
	server := httptest.NewServer(calls)
	defer server.Close()
	client := &call.Client{Region: "eu", HTTP: server.Client(), URLs: []string{server.URL}}
	after := touched.Cursor{Epoch: math.MaxUint64, Sequence: 7}
	if _, err := Ask(t.Context(), client, after); !errors.Is(err, call.ErrUnknown) {
		t.Errorf("a region without the method: %v", err)
	}

	want := State{3, []uint64{math.MaxUint64 - 1}, after, true, Usage{math.MaxUint64 - 2, true}}
	Serve(calls, func(_ context.Context, c touched.Cursor) (State, error) {
		s := want
		s.Cursor = c
		return s, nil
	})
	if got, err := Ask(t.Context(), client, after); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
}
