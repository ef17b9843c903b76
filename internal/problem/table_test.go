package problem

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"headwater/internal/testkit/reference"
)

//go:generate go test -count=1 -vet=off -run ^TestGenerated . -generate

func read(t *testing.T, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// checkFileHas compares a file with its text, or writes it.
func checkFileHas(t *testing.T, file, text string) {
	t.Helper()
	if flag.Lookup("generate").Value.String() == "true" {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if read(t, file) != text {
		t.Errorf("%s is out of date: run go generate ./internal/problem", file)
	}
}

func TestGeneratedKeys(t *testing.T) {
	all := map[string]string{}
	for code, e := range table {
		all[string(code)] = e.sentence
		if key, ok := keys()[string(code)]; ok && strings.Count(key, "%") != e.arity() {
			t.Errorf("%s must keep its arguments: add a new code instead", code)
		}
	}
	for _, c := range causes {
		if c.summary.name != "" {
			all[c.summary.keyName()] = c.summary.en
		}
	}
	for name, key := range keys() {
		if all[name] == "" {
			t.Errorf("%s must stay in the table, because servers have stored it", name)
		}
		all[name] = key
	}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(all)) {
		fmt.Fprintf(&text, "%s\t%s\n", name, all[name])
	}
	checkFileHas(t, "keys.txt", text.String())
}

func TestGeneratedTranslations(t *testing.T) {
	for i, language := range []string{"ja", "zh"} {
		file := "../../web/page/src/api/phrases/" + language + ".json"
		text := withProblems(t, read(t, file), i)
		for _, c := range causes {
			for _, m := range slices.DeleteFunc([]message{c.summary, c.remedy}, isUnset) {
				translation := []string{m.ja, m.zh}[i]
				if translation == "" || strings.Contains(translation, "{0}") != strings.Contains(m.en, "{0}") {
					t.Errorf("%s: %q does not translate %q", language, translation, m.en)
				}
				member := fmt.Sprintf("%q: %q", m.name, translation)
				if old := regexp.MustCompile(`"` + m.name + `": ".*"`); old.MatchString(text) {
					text = old.ReplaceAllLiteralString(text, member)
				} else {
					text = strings.Replace(text, "{\n", "{\n  "+member+",\n", 1)
				}
			}
		}
		checkFileHas(t, file, text)
	}
}

// withProblems replaces the translations of all codes, which are at the end of a file of the web UI.
func withProblems(t *testing.T, text string, language int) string {
	text = regexp.MustCompile(`,\n  "PROBLEM_\w+": ".*"|\n}\n$`).ReplaceAllString(text, "")
	numbered := regexp.MustCompile(`\{\d\}|%[sq]`)
	for _, code := range slices.Sorted(maps.Keys(table)) {
		e := table[code]
		translation := []string{e.ja, e.zh}[language]
		var want []string
		for i := range e.arity() {
			want = append(want, fmt.Sprintf("{%d}", i))
		}
		got := slices.Sorted(slices.Values(numbered.FindAllString(translation, -1)))
		if translation == "" || !slices.Equal(got, want) {
			t.Errorf("%s needs a translation with the placeholders %v, but has %q", code, want, translation)
		}
		text += fmt.Sprintf(",\n  %q: %q", code.phraseKind(), translation)
	}
	return text + "\n}\n"
}

func isUnset(m message) bool { return m.name == "" }

var placeholders = regexp.MustCompile(`(%[sq]|\{0\})+`)

func TestGeneratedReference(t *testing.T) {
	show := func(text string) string { return reference.Escape(placeholders.ReplaceAllString(text, "…")) }
	text := "# Problem codes\n\n" +
		"This page lists the problems that Headwater reports, by [cause](doubt-causes.md). A message can contain\n" +
		"other messages, and then has the cause that comes first on this page. Doubts of the kind `GUESSED_NAME`\n" +
		"always have that cause. Messages can change between releases, but codes do not.\n"
	for i, c := range causes {
		if i == 0 || c.kind != causes[i-1].kind {
			text += "\n## " + c.kind + "\n"
		}
		if !isUnset(c.summary) {
			text += "\nCause: " + show(c.summary.en) + ".\n"
		}
		remedy := show(c.remedy.en)
		if isUnset(c.remedy) {
			remedy = "The remedy depends on the [kind of doubt](doubts.md#kinds)."
		}
		text += "\n" + remedy + "\n\n" + reference.Header("Code", "Message")
		for _, code := range slices.Sorted(maps.Keys(table)) {
			if table[code].cause == c {
				text += reference.Row("`"+string(code)+"`", show(table[code].sentence))
			}
		}
	}
	reference.Check(t, "../../docs/reference/problem-codes.md", text)
}

func TestEveryCodeRenders(t *testing.T) {
	for code, e := range table {
		v := code.New(slices.Repeat([]any{"x"}, e.arity())...)
		if strings.Contains(v.String(), "%") || !slices.Contains(causes, e.cause) || v.Cause().Key == "" {
			t.Errorf("%s is %q, with the cause %+v", code, v, v.Cause())
		}
		if got := v.phrase().String(); got != v.String() {
			t.Errorf("the phrase of %s is %q, want %q", code, got, v)
		}
	}
}

func TestCallsHaveTheArgumentsOfTheirCode(t *testing.T) {
	arities := map[string]int{}
	files, _ := filepath.Glob("codes*.go")
	for _, file := range files {
		for _, m := range regexp.MustCompile(`(\w+) += define\(("\w+")`).FindAllStringSubmatch(read(t, file), -1) {
			code, _ := strconv.Unquote(m[2])
			arities["problem."+m[1]+".New"] = table[Code(code)].arity()
		}
	}
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata"}, d.Name()) {
			return fs.SkipDir
		}
		if err != nil || filepath.Ext(path) != ".go" || !strings.Contains(read(t, path), "internal/problem") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		for n := range ast.Preorder(file) {
			if call, ok := n.(*ast.CallExpr); ok {
				if want, isNew := arities[types.ExprString(call.Fun)]; isNew && len(call.Args) != want {
					t.Errorf("%s: %s needs %d arguments", path, types.ExprString(call), want)
				}
			}
		}
		return err
	})
	if err != nil || len(arities) != len(table) {
		t.Errorf("checked %d of %d codes: %v", len(arities), len(table), err)
	}
}
