package sql

import (
	"bufio"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// TestMutatedScripts analyzes scripts of testdata with words removed, repeated, exchanged or taken from another script. None
// may cause an internal error, and none may have a name after FROM or INTO, no table in the answer, and full confidence.
// SQL_MUTATIONS sets the number of scripts.
func TestMutatedScripts(t *testing.T) {
	n := 5_000
	if s := os.Getenv("SQL_MUTATIONS"); s != "" {
		var err error
		if n, err = strconv.Atoi(s); err != nil {
			t.Fatal(err)
		}
	}
	scripts := goldenScripts(t)
	random := rand.New(rand.NewPCG(1, 2))
	for range n {
		s := scripts[random.IntN(len(scripts))]
		words := strings.Fields(s.text)
		for range 1 + random.IntN(3) {
			i := random.IntN(len(words))
			switch random.IntN(4) {
			case 0:
				words[i] = ""
			case 1:
				words[i] += " " + words[i]
			case 2:
				k := random.IntN(len(words))
				words[i], words[k] = words[k], words[i]
			case 3:
				other := strings.Fields(scripts[random.IntN(len(scripts))].text)
				words[i] = other[random.IntN(len(other))]
			}
		}
		text := strings.Join(words, " ")
		a := Analyze(text, Options{Dialect: s.dialect})
		for _, u := range a.Unresolved {
			if u.Detail.Code() == problem.AnalyzerFailed {
				t.Fatalf("%s: %s\n%s", s.dialect, u.Name, text)
			}
		}
		for _, f := range a.Flows {
			for _, p := range f.Plan {
				a.Snippet(p, 50)
			}
		}
		for _, st := range a.Statements {
			for _, w := range st.Warnings {
				if strings.HasPrefix(w.Reason, "internal error") {
					t.Fatalf("%s: %s\n%s", s.dialect, w.Reason, text)
				}
			}
			if st.Confidence == 1 && len(a.Tables) == 0 && namesTable(st.Tree) {
				t.Fatalf("%s: no table, but full confidence\n%s", s.dialect, text)
			}
		}
	}
}

// namesTable reports whether a statement names a table after FROM or INTO that the answer should have. DUAL, the tables
// of CTEs and functions, and arrays in the result of a function are none.
func namesTable(s *syntax.Statement) bool {
	others := 0
	results := make(map[string]bool) // aliases of functions
	syntax.Inspect(s, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.CTE, *syntax.CreateFunction:
			others++
		case *syntax.Table:
			if isDual(x) || len(x.Name.Parts) > 1 && results[x.Name.Parts[0].Text] {
				others++
			}
		case *syntax.TableFunc:
			results[x.Alias.Name.Text] = true
		}
		return true
	})
	return len(s.Mentions) > 0 && others == 0
}

type goldenScript struct{ dialect, text string }

// goldenScripts returns the inputs of the golden cases.
func goldenScripts(t *testing.T) []goldenScript {
	t.Helper()
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	var scripts []goldenScript
	for _, name := range files {
		f, err := os.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		var current *goldenScript
		lines := bufio.NewScanner(f)
		for lines.Scan() {
			line := lines.Text()
			switch {
			case strings.HasPrefix(line, "lineage"):
				_, dialect, _ := strings.Cut(line, "dialect=")
				dialect, _, _ = strings.Cut(dialect, " ")
				current = &goldenScript{dialect: dialect}
			case line == "----":
				if current != nil && strings.TrimSpace(current.text) != "" {
					scripts = append(scripts, *current)
				}
				current = nil
			case current != nil:
				current.text += line + "\n"
			}
		}
		if err := lines.Err(); err != nil {
			t.Fatal(err)
		}
	}
	if len(scripts) < 100 {
		t.Fatalf("only %d scripts", len(scripts))
	}
	return scripts
}
