package scan

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestLinksToAzureDevOps(t *testing.T) {
	const want = "https://dev.azure.com/port/data/_git/dw?version=GCabc&path=/etl/in%20%26%20out.sql" +
		"&line=3&lineEnd=4&lineStartColumn=1&lineEndColumn=1"
	for _, origin := range []string{
		"https://port@dev.azure.com/port/data/_git/dw",
		"git@ssh.dev.azure.com:v3/port/data/dw",
		"port@vs-ssh.visualstudio.com:v3/port/data/dw",
	} {
		root := writeFiles(t, map[string]string{".git/config": "[remote \"origin\"]\n\turl = " + origin})
		c := checkoutOf(filepath.Join(root, "etl"))
		s := scanner{settings: &settings{URL: linksAt(c.url(), "abc")}}
		if got := s.link("in & out.sql", 3); got != want {
			t.Errorf("%s: got %s", origin, got)
		}
	}
}

func TestPointersOfLFSAreNamed(t *testing.T) {
	pointer := "version https://git-lfs.github.com/spec/v1\noid sha256:" + strings.Repeat("0a", 32) + "\nsize 12345\n"
	l, err := Folder(t.Context(), writeFiles(t, map[string]string{
		"load.sql": pointer, "sales.twbx": pointer, "stock.pbix": pointer, "rows.txt": pointer, "rows.csv": pointer,
	}), Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range l.Problems {
		if !p.Unread || p.Why().Code() != errInLFS.Code() || strings.HasPrefix(p.Where, "rows.") {
			t.Errorf("got the problem %v", p)
		}
	}
	if len(l.Advice) != 1 || !strings.Contains(l.Advice[0], "git lfs pull") {
		t.Errorf("got the advice %q", l.Advice)
	}
	if len(l.Problems) != 3 {
		t.Errorf("got the problems %v, want one for the script and each workbook", l.Problems)
	}
}
