package gitsource

import (
	"strings"
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/storage/memory"
)

func TestTreeThatRepeatsItselfIsRefused(t *testing.T) {
	store, blob := memory.NewStorage(), &plumbing.MemoryObject{}
	blob.SetType(plumbing.BlobObject)
	must(blob.Write([]byte("SELECT 1")))
	hash, mode := must(store.SetEncodedObject(blob)), filemode.Regular
	for range 40 { // each level doubles the files
		entries := []object.TreeEntry{{Name: "a", Mode: mode, Hash: hash}, {Name: "b", Mode: mode, Hash: hash}}
		encoded := store.NewEncodedObject()
		if err := (&object.Tree{Entries: entries}).Encode(encoded); err != nil {
			t.Fatal(err)
		}
		hash, mode = must(store.SetEncodedObject(encoded)), filemode.Dir
	}
	r, tree := Remote{folder: "."}, must(object.GetTree(store, hash))
	for size, want := range map[int64]string{maxBytes: "more than 100 files", 20: "choose a directory"} {
		_, err := r.writeTree(t.Context(), t.TempDir(), store, tree, 100, size)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestNamesThatGitRefusesAreNotWritten(t *testing.T) {
	for _, name := range []string{"..", ".git", ".GIT", "git~1", "a/../.git"} {
		tree := &object.Tree{Entries: []object.TreeEntry{{Name: name, Mode: filemode.Regular}}}
		_, err := (&Remote{folder: "."}).writeTree(t.Context(), t.TempDir(), memory.NewStorage(), tree, 100, 100)
		if err == nil || !strings.Contains(err.Error(), "git does not allow") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
