package nebula

import (
	"bytes"
	"encoding/gob"
	"errors"
	"reflect"
	"testing"

	"headwater/graph"
)

func TestStatementsOfTheRedoLogAreReadAgain(t *testing.T) {
	all := []statement{{Text: "a"}, {"b", [][]byte{{1}, bytes.Repeat([]byte{2}, 1<<20)}}, {"c", [][]byte{{3}}}}
	for _, want := range [][]statement{nil, all[:1], all} {
		written, err := appendStatements(nil, want)
		if err != nil {
			t.Fatal(err)
		}
		// Release 0.5.0 wrote one list.
		var released bytes.Buffer
		if err := gob.NewEncoder(&released).Encode(want); err != nil {
			t.Fatal(err)
		}
		for _, entry := range [][]byte{written, compress(released.Bytes())} {
			if got, err := parseStatements(entry); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%d statements came back as %d others: %v", len(want), len(got), err)
			}
		}
		if _, err := parseStatements(compress(released.Bytes()[:released.Len()-1])); !errors.Is(err, graph.ErrFormat) {
			t.Errorf("a truncated entry of %d statements gives %v", len(want), err)
		}
	}
}
