package cachefile

import (
	"encoding/gob"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

type numbers struct{ list []struct{ A, B int } }

func (n *numbers) Save(out *gob.Encoder) error {
	return SaveList(out, len(n.list), func(i int) struct{ A, B int } { return n.list[i] })
}

func (n *numbers) Load(in *gob.Decoder) error {
	return LoadList(in, func(int) {}, func(e struct{ A, B int }) { n.list = append(n.list, e) })
}

func TestFileIsReadWholeOrNotAtAll(t *testing.T) {
	name, saved := filepath.Join(t.TempDir(), "index"), &numbers{}
	for i := range 2*chunkLength + 7 {
		saved.list = append(saved.list, struct{ A, B int }{i % 3, i % 5})
	}
	if err := Write(name, 1, "cursor", saved.Save); err != nil {
		t.Fatal(err)
	}
	loaded := &numbers{}
	if cursor, err := Read(name, 1, loaded.Load); err != nil || cursor != "cursor" || !slices.Equal(loaded.list, saved.list) {
		t.Fatalf("cursor %q, %d elements, %v", cursor, len(loaded.list), err)
	}
	if _, err := Read(name, 2, new(numbers).Load); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("another version: %v", err)
	}
	whole, _ := os.ReadFile(name)
	flipped := slices.Clone(whole)
	flipped[len(flipped)/2] ^= 1
	for what, damaged := range map[string][]byte{"empty": nil, "cut": whole[:len(whole)-1], "flipped": flipped} {
		if err := os.WriteFile(name, damaged, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Read(name, 1, new(numbers).Load); err == nil {
			t.Errorf("a file that is %s was read", what)
		}
	}
}
