package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLibrariesAreCurrent(t *testing.T) {
	files, err := generate(os.DirFS(root))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range files {
		if got, err := os.ReadFile(filepath.Join(root, name)); err != nil || string(got) != want {
			t.Errorf("%s is out of date: run go generate ./internal/dev/clientgen", name)
		}
	}
}

func TestInvalidSelectionsAreRefused(t *testing.T) {
	const schema = `type Query { table: Table } type Table { name: String }`
	for selections, want := range map[string]string{
		`fragment Client on Query { table { name } }`:                              "must select one fragment",
		`fragment Client on Query { table { ...T } } fragment T on Table { size }`: `"size"`,
	} {
		if _, err := newModel(schema, selections); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %s", selections, err, want)
		}
	}
}
