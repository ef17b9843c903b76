package repository

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRevisionsAreReadInTheEncodingOfTheSettings(t *testing.T) {
	g := &Git{Folder: t.TempDir(), blobs: map[blob]string{}}
	git := func(args ...string) string {
		out, err := g.run(t.Context(), nil, args...)
		if err != nil {
			t.Fatal(err)
		}
		return strings.TrimSpace(string(out))
	}
	add := func(file, text string) (tree string) {
		if err := os.WriteFile(filepath.Join(g.Folder, file), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		git("add", file)
		return git("write-tree")
	}
	git("init")
	add("a.sql", "select \xe4")
	unset := add("b.sql", "select \xe4")
	set := add(".headwater.yml", "encoding: cp1251\npaths: [{match: b.sql, encoding: cp1253}]")

	for _, revisions := range [][2]string{{set, ""}, {unset, set}} {
		before, after, err := g.Read(t.Context(), revisions[0], revisions[1], Options{})
		if err != nil {
			t.Fatal(err)
		}
		files, err := g.Files(t.Context(), revisions[1])
		if err != nil {
			t.Fatal(err)
		}
		for _, texts := range []map[string]string{before.texts, after.texts, files} {
			if texts["a.sql"] != "select д" || texts["b.sql"] != "select δ" {
				t.Errorf("%q: got %q", revisions, texts)
			}
		}
	}
}
