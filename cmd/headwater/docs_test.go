package main

import (
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// A manual is the repository as its documents refer to it.
type manual struct {
	// paths are those of all files and folders.
	paths map[string]bool
	pages map[string]*document
	// tests has the names of all tests, benchmarks and fuzz targets.
	tests []string
}

// A document is a file in Markdown, taken apart.
type document struct {
	anchors map[string]bool
	// links are their targets. spans are what is in backquotes, and names of files without. code has the lines of code blocks, joined
	// where they end in a backslash.
	links, spans, code []string
}

var (
	testFunction = regexp.MustCompile(`(?m)^func ((?:Test|Benchmark|Fuzz)\w+)\(`)
	codeSpan     = regexp.MustCompile("``(.+?)``|`([^`]+)`")
	linkTarget   = regexp.MustCompile(`\]\(([^)\s]+)[^)]*\)`)
	heading      = regexp.MustCompile(`^#+ +(.*)`)
	notInAnchor  = regexp.MustCompile(`\]\([^)]*\)|[^\pL\pN _-]`)
)

func readManual(t *testing.T, root fs.FS) *manual {
	m := &manual{paths: map[string]bool{}, pages: map[string]*document{}}
	err := fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "node_modules" || file == ".git" || file == "dist") {
			return fs.SkipDir
		}
		m.paths[file] = true
		isPage := strings.HasSuffix(file, ".md") && !strings.Contains(file, "testdata/") && !strings.HasPrefix(file, "web/dist/")
		if !isPage && !strings.HasSuffix(file, "_test.go") {
			return nil
		}
		b, err := fs.ReadFile(root, file)
		if isPage {
			m.pages[file] = parsePage(string(b))
			return err
		}
		for _, name := range testFunction.FindAllSubmatch(b, -1) {
			m.tests = append(m.tests, string(name[1]))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func parsePage(text string) *document {
	p := &document{anchors: map[string]bool{}}
	var prose []string
	fenced, indented, previous := false, false, ""
	for line := range strings.SplitSeq(regexp.MustCompile(`\\\n\s*`).ReplaceAllString(text, ""), "\n") {
		indented = strings.HasPrefix(line, "    ") && (indented || previous == "")
		previous = line
		switch title := heading.FindStringSubmatch(line); {
		case strings.HasPrefix(strings.TrimSpace(line), "```"):
			fenced = !fenced
		case fenced || indented:
			p.code = append(p.code, line)
		case title != nil:
			// GitHub numbers the anchors of equal headings.
			first := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(title[1]), ""), " ", "-")
			anchor := first
			for n := 1; p.anchors[anchor]; n++ {
				anchor = fmt.Sprint(first, "-", n)
			}
			p.anchors[anchor] = true
			fallthrough
		default:
			prose = append(prose, line)
		}
	}
	for paragraph := range strings.SplitSeq(strings.Join(prose, "\n"), "\n\n") {
		for _, span := range codeSpan.FindAllStringSubmatch(paragraph, -1) {
			p.spans = append(p.spans, strings.Join(strings.Fields(span[1]+span[2]), " "))
		}
		paragraph = codeSpan.ReplaceAllString(paragraph, "")
		for _, link := range linkTarget.FindAllStringSubmatch(paragraph, -1) {
			p.links = append(p.links, link[1])
		}
		for word := range strings.FieldsSeq(paragraph) {
			if word = strings.Trim(word, "(),.;:"); ourSource.MatchString(word) {
				p.spans = append(p.spans, word)
			}
		}
	}
	return p
}

// faults returns what a page refers to and does not exist.
func (m *manual) faults(file string) (faults []string) {
	p := m.pages[file]
	for _, link := range p.links {
		if !m.hasTarget(file, link) {
			faults = append(faults, "the link "+link+" leads nowhere")
		}
	}
	for _, span := range p.spans {
		if m.isMissingFile(span) {
			faults = append(faults, "there is no file "+span)
		}
		if testName.MatchString(span) && !slices.Contains(m.tests, span) {
			faults = append(faults, "there is no test "+span)
		}
	}
	for _, line := range slices.Concat(p.code, p.spans) {
		for _, words := range commandLines(line) {
			if err := m.checkCommand(file, words); err != nil {
				faults = append(faults, fmt.Sprintf("%s: %v", strings.Join(words, " "), err))
			}
		}
	}
	return faults
}

func (m *manual) hasTarget(from, link string) bool {
	u, err := url.Parse(link)
	if err != nil || u.Scheme != "" {
		return err == nil
	}
	if u.Path != "" {
		from = path.Join(path.Dir(from), u.Path)
	}
	if p := m.pages[from]; p != nil && u.Fragment != "" {
		return p.anchors[u.Fragment]
	}
	return m.paths[from]
}

var (
	testName  = regexp.MustCompile(`^(Test|Benchmark|Fuzz)[A-Z]\w+$`)
	plainPath = regexp.MustCompile(`^[\w.-]+(/[\w.-]+)*/?$`)
	// ourSource matches files of kinds that only the repository has. Others, like schema.yml, may be those of users.
	ourSource = regexp.MustCompile(`\w\.(go|md|tsx?|mjs|txtar|graphql)$`)
	// goName matches an identifier after the path of its package.
	goName = regexp.MustCompile(`\.[A-Z][\w.]*$`)
)

// isMissingFile reports whether a text looks like a path of the repository, but is not the end of any.
func (m *manual) isMissingFile(text string) bool {
	first, _, nested := strings.Cut(text, "/")
	if !plainPath.MatchString(text) || !ourSource.MatchString(text) && !(nested && m.paths[first] && first != ".") {
		return false
	}
	name := "/" + strings.TrimLeft(path.Clean(goName.ReplaceAllString(text, "")), "./")
	for file := range m.paths {
		if strings.HasSuffix("/"+strings.TrimLeft(file, "."), name) {
			return false
		}
	}
	return true
}

var (
	// shellWord matches a word with its quotes, an operator that ends a command, or a comment.
	shellWord = regexp.MustCompile(`#.*|\$\(|[|;&()]+|(?:'[^']*'|"[^"]*"|[^\s'"|;&()])+`)
	// beforeCommand matches the words that may precede a command: prompts, keys of YAML, and variables.
	beforeCommand = regexp.MustCompile(`^(\$|-|sudo|run:|\w+=.*)$`)
)

// commandLines returns the commands in a line that run headwater or go, as their words.
func commandLines(line string) (commands [][]string) {
	var words []string
	for _, word := range append(shellWord.FindAllString(line, -1), ";") {
		if !strings.ContainsAny(word[:1], "#|;&()") && word != "$(" {
			if len(words) > 0 || !beforeCommand.MatchString(word) {
				words = append(words, word)
			}
			continue
		}
		if len(words) > 1 && (path.Base(words[0]) == "headwater" && words[0] != "cmd/headwater" || words[0] == "go") {
			commands = append(commands, words)
		}
		words = nil
	}
	return commands
}

var (
	lowerCaseWord = regexp.MustCompile(`^[a-z][a-z-]*$`)
	flagWord      = regexp.MustCompile(`^\[?--?([a-z][a-z0-9-]*)`)
	placeholder   = regexp.MustCompile(`^(\./)?[A-Z]+$`)
)

// checkCommand returns an error if a command line names a package, a test, a command, a verb or a flag that does not exist.
func (m *manual) checkCommand(file string, words []string) error {
	if words[0] == "go" {
		return m.checkGo(file, words)
	}
	name := words[1]
	if name == "help" || !lowerCaseWord.MatchString(name) {
		return nil
	}
	c, ok := findCommand(name)
	if !ok {
		return fmt.Errorf("there is no command %s", name)
	}
	flags, _ := c.flags(io.Discard)
	for i, word := range words[2:] {
		_, isValue := positional(flags, words[2:2+i])
		f := flagWord.FindStringSubmatch(word)
		if f != nil && f[1] != "h" && flags.Lookup(f[1]) == nil && (!isValue || strings.HasPrefix(word, "--")) {
			return fmt.Errorf("there is no flag --%s", f[1])
		}
	}
	args, _ := positional(flags, words[2:])
	if len(args) > 0 && strings.HasPrefix(c.short, "deprecated") && lowerCaseWord.MatchString(args[0]) {
		return fmt.Errorf("it is %s", c.short)
	}
	verbs := c.verbs()
	// Where an alternative begins with an argument, a word may be its value.
	if len(verbs) == 0 || regexp.MustCompile(`(^| \| )\[?(NAME|FILE)`).MatchString(c.args) {
		return nil
	}
	for i, arg := range args {
		verbs = slices.DeleteFunc(verbs, func(verb []string) bool { return len(verb) <= i })
		if len(verbs) == 0 || !lowerCaseWord.MatchString(arg) {
			break
		}
		if verbs = slices.DeleteFunc(verbs, func(verb []string) bool { return verb[i] != arg }); len(verbs) == 0 {
			return fmt.Errorf("there is no verb %s", arg)
		}
	}
	return nil
}

func (m *manual) checkGo(file string, words []string) error {
	if !slices.Contains([]string{"run", "test", "build", "install", "generate", "vet"}, words[1]) {
		return nil
	}
	for i, word := range words {
		if placeholder.MatchString(word) {
			continue
		}
		if word == "./cmd/headwater" && words[1] == "run" && i+1 < len(words) {
			return m.checkCommand(file, words[i:])
		}
		if folder := path.Clean(strings.TrimSuffix(word, "...")); strings.HasPrefix(word, "./") && words[i-1] != "-o" {
			if !m.paths[folder] && !m.paths[path.Join(path.Dir(file), folder)] {
				return fmt.Errorf("there is no package %s", word)
			}
			if words[1] == "run" {
				break // the rest are its arguments
			}
		}
		if i > 0 && slices.Contains([]string{"-run", "-bench", "-fuzz"}, words[i-1]) {
			top, _, _ := strings.Cut(strings.Trim(word, `'"`), "/")
			pattern, err := regexp.Compile(top)
			if err != nil || top != "^$" && !slices.ContainsFunc(m.tests, pattern.MatchString) {
				return fmt.Errorf("no test matches %s", word)
			}
		}
	}
	return nil
}

// TestDocumentation checks the links, file names and commands in all documents.
func TestDocumentation(t *testing.T) {
	m := readManual(t, os.DirFS("../.."))
	if m.pages["README.md"] == nil {
		t.Fatal("README.md was not read")
	}
	for file := range m.pages {
		for _, fault := range m.faults(file) {
			t.Errorf("%s: %s", file, fault)
		}
	}
}

func TestFaultsOfDocumentationAreFound(t *testing.T) {
	m := readManual(t, fstest.MapFS{
		"server/routes_test.go": {Data: []byte("func TestRights(")},
		"docs/b.md":             {Data: []byte("# The `--data` flag\n\n```\n# No heading\n```\n")},
		"docs/a.md": {Data: []byte(strings.ReplaceAll(`
[right](b.md#the---data-flag), [wrong](b.md#no-heading), [wrong](c.md), [outside](https://example.com/c.md), ´[code](c.md)´.
´routes_test.go´, ´server/gone.go´, ´server/gone´, ´models/schema.yml´, ´TestRights´, ´TestWrongs´, ´headwater admin
region sit´, ´headwater usage views´, ´headwater bench postgres´ (see lost.go).

    headwater dead --server http://db list | grep -v x   # headwater nonsense
    TOKEN=x headwater serve --data 'a --b' \
      --date today
    go run ./cmd/headwater surf && go run ./server ./input && go run ./gone
    go test -run Rights ./... ; go test -run Wrongs ./server
`, "´", "`"))},
	})
	want := []string{
		"the link b.md#no-heading leads nowhere",
		"the link c.md leads nowhere",
		"there is no file server/gone.go",
		"there is no file server/gone",
		"there is no test TestWrongs",
		"there is no file lost.go",
		"headwater serve --data 'a --b' --date today: there is no flag --date",
		"go run ./cmd/headwater surf: there is no command surf",
		"go run ./gone: there is no package ./gone",
		"go test -run Wrongs ./server: no test matches Wrongs",
		"headwater admin region sit: there is no verb sit",
		"headwater bench postgres: it is deprecated: has moved to go run ./internal/dev/bench",
	}
	if diff := cmp.Diff(want, m.faults("docs/a.md")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
