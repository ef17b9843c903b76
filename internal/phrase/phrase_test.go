package phrase

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestEnglishAndJSON(t *testing.T) {
	for _, c := range []struct {
		phrase        Phrase
		english, json string
	}{
		{"", "", ""},
		{Text("a" + begin + "{0}"), "a\uFFFD{0}", "\"a\uFFFD{0}\""},
		{New("K", "{1} of {0}", "{1}", 2), "2 of {1}", `{"kind":"K","english":"{1} of {0}","values":["{1}","2"]}`},
		{New("K", "({0})", New("L", "l")+"!"), "(l!)",
			`{"kind":"K","english":"({0})","values":[{"parts":[{"kind":"L","english":"l"},"!"]}]}`},
		{New("K", "${{0}}", "a"), "${a}", `{"kind":"K","english":"${{0}}","values":["a"]}`},
		{Name("secret").Or("withheld"), "withheld", `"withheld"`},
		{"cut" + begin + "K" + next, "cut", `"cut"`},
	} {
		if english, encoded := c.phrase.String(), string(c.phrase.JSON()); english != c.english || encoded != c.json {
			t.Errorf("got %q and %s, want %q and %s", english, encoded, c.english, c.json)
		}
	}
}

func placeholders(template string) []string {
	return slices.Compact(slices.Sorted(slices.Values(regexp.MustCompile(`\{\d\}`).FindAllString(template, -1))))
}

// literal returns the value of string literals that are joined with +, or "".
func literal(e ast.Expr) (text string) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ = strconv.Unquote(e.Value)
	case *ast.BinaryExpr:
		text = literal(e.X) + literal(e.Y)
	}
	return text
}

// callsOfNew returns those of the whole module, except for package problem, which has a table and tests it.
func callsOfNew(t *testing.T) (calls []*ast.CallExpr) {
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		skipped := []string{".git", "node_modules", "testdata", "problem"}
		if err == nil && d.IsDir() && slices.Contains(skipped, d.Name()) {
			return fs.SkipDir
		}
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		name := "phrase.New"
		if filepath.Base(filepath.Dir(path)) == "phrase" {
			name = "New"
		}
		source, err := os.ReadFile(path)
		if !strings.Contains(string(source), name) {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, 0)
		for n := range ast.Preorder(file) {
			if call, ok := n.(*ast.CallExpr); ok && types.ExprString(call.Fun) == name {
				calls = append(calls, call)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return calls
}

func TestEveryKindIsTranslated(t *testing.T) {
	templates := map[string]string{}
	for _, call := range callsOfNew(t) {
		kind, english := literal(call.Args[0]), literal(call.Args[1])
		switch {
		case slices.Contains([]string{"NAME", "COLUMN", "TIME", "TIME_OF_DAY"}, kind): // the page formats these
			continue
		case kind == "" || english == "":
			t.Errorf("%s needs literals", types.ExprString(call))
		case templates[kind] != "" && templates[kind] != english:
			t.Errorf("%s has two templates", kind)
		case len(placeholders(english)) != len(call.Args)-2:
			t.Errorf("%s must have exactly the values that its English shows", kind)
		}
		templates[kind] = english
	}
	causes, err := os.ReadFile("../problem/causes.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range []string{"ja", "zh"} {
		var translations map[string]string
		text, err := os.ReadFile("../../web/page/src/api/phrases/" + language + ".json")
		if err == nil {
			err = json.Unmarshal(text, &translations)
		}
		if err != nil {
			t.Fatal(err)
		}
		for kind, english := range templates {
			if got := translations[kind]; got == "" || !slices.Equal(placeholders(got), placeholders(english)) {
				t.Errorf("%s.json: %s is %q, which does not translate %q", language, kind, got, english)
			}
			delete(translations, kind)
		}
		for kind := range translations {
			if !strings.HasPrefix(kind, "PROBLEM_") && !strings.Contains(string(causes), strconv.Quote(kind)) {
				t.Errorf("%s.json: %s is not used", language, kind)
			}
		}
	}
}
