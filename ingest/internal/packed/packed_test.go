package packed

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestMessages(t *testing.T) {
	const count = 200
	r := rand.New(rand.NewPCG(1, 66))
	var m Messages
	want, got := make([][]byte, count), make([][]byte, count)
	for i := range want {
		want[i] = bytes.Repeat([]byte{byte(i)}, r.IntN(1<<r.IntN(20)))
		m.Add(want[i])
	}
	for _, i := range r.Perm(count) {
		got[i] = m.Get(i)
	}
	if !slices.EqualFunc(got, want, bytes.Equal) || len(m.full) < 2 {
		t.Errorf("the messages of %d chunks have changed", len(m.full))
	}
}
