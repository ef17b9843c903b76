package migration

import (
	"slices"
	"strings"
	"unicode"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/syntax"
)

// A pruning reduces the modules that a migration imports to the definitions whose names it may need. Most migrations
// only want a type or a constant. Setting up all of the application for each took 70 ms a migration in one project.
type pruning struct {
	// wanted has the words of the migration and of the definitions that have been kept.
	wanted map[string]bool
	// sources has the pruned modules, and omitted the names that they lack.
	sources map[string]*eval.Source
	omitted []string
}

// A definition is a statement at the top level of a module, with the names that it sets and the words in its text.
type definition struct {
	node         syntax.Node
	names, words []string
}

func wordsIn(text string) []string {
	separates := func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return slices.Compact(slices.Sorted(strings.FieldsFuncSeq(text, separates)))
}

func (p *pruning) want(words []string) {
	for _, word := range words {
		p.wanted[word] = true
	}
}

func (p *pruning) wantsAny(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return p.wanted[name] })
}

// untilComplete calls read for a migration, and again as long as a module has lacked something that another one turned
// out to need. That ends, since each round keeps more.
func (r *reader) untilComplete(file string, read func()) {
	p := &pruning{wanted: map[string]bool{}}
	p.want(wordsIn(r.files[file]))
	r.pruning = p
	for isComplete := false; !isComplete; isComplete = !p.wantsAny(p.omitted) {
		p.sources, p.omitted = map[string]*eval.Source{}, nil
		read()
	}
}

// pruned returns a module with only its imports and the definitions that are wanted.
func (r *reader) pruned(source *eval.Source) *eval.Source {
	p := r.pruning
	if done := p.sources[source.Path]; done != nil {
		return done
	}
	if r.definitions[source.Path] == nil {
		r.definitions[source.Path] = definitionsIn(source)
	}
	all := r.definitions[source.Path]

	// What is kept may need other definitions, which mostly precede it.
	isKept := make([]bool, len(all))
	for hasGrown := true; hasGrown; {
		hasGrown = false
		for i, d := range slices.Backward(all) {
			if !isKept[i] && p.wantsAny(d.names) {
				isKept[i], hasGrown = true, true
				p.want(d.words)
			}
		}
	}
	body := &syntax.Block{At: source.Body.At}
	for i, d := range all {
		if isKept[i] || isImport(d.node) {
			body.List = append(body.List, d.node)
		} else {
			p.omitted = append(p.omitted, d.names...)
		}
	}
	tree := &syntax.File{Language: syntax.Python, Body: body}
	p.sources[source.Path] = &eval.Source{Path: source.Path, Text: source.Text, File: tree}
	return p.sources[source.Path]
}

func definitionsIn(source *eval.Source) (all []definition) {
	lines, list := strings.Split(source.Text, "\n"), source.Body.List
	variables := assignments(source.Body)
	for i, n := range list {
		end := len(lines)
		if i+1 < len(list) {
			end = min(end, list[i+1].Line())
		}
		d := definition{node: n, names: namesSetBy(n, variables)}
		d.words = wordsIn(strings.Join(lines[min(n.Line()-1, end):end], "\n"))
		if isImport(n) { // a name that is imported under another one is wanted with that
			d.names = slices.DeleteFunc(d.names, func(name string) bool { return !isAlias(n, name) })
		}
		all = append(all, d)
	}
	return all
}

func isImport(n syntax.Node) bool {
	b, ok := n.(*syntax.Block)
	if ok && len(b.List) > 0 {
		_, ok = b.List[0].(*syntax.Import)
	}
	return ok
}

// isAlias reports whether a block of imports gives something a name that is not its own.
func isAlias(imports syntax.Node, name string) bool {
	return slices.ContainsFunc(imports.(*syntax.Block).List, func(n syntax.Node) bool {
		x, ok := n.(*syntax.Import)
		return ok && x.As == name && x.Name != name
	})
}

// namesSetBy returns the names that a statement defines, and those of the module's variables that it may modify.
func namesSetBy(n syntax.Node, variables map[string]*syntax.Assign) (names []string) {
	var inner []syntax.Node
	switch x := n.(type) {
	case *syntax.Func:
		return []string{x.Name}
	case *syntax.Class:
		return []string{x.Name}
	case *syntax.Name:
		return []string{x.ID}
	case *syntax.Import:
		return []string{x.As}
	case *syntax.Call:
		names = namesSetBy(x.Callee, variables)
		return slices.DeleteFunc(names, func(name string) bool { return variables[name] == nil })
	case *syntax.Attribute:
		inner = []syntax.Node{x.X}
	case *syntax.Index:
		inner = []syntax.Node{x.X}
	case *syntax.Assign:
		inner = x.Targets
	case *syntax.List:
		inner = x.Items
	case *syntax.Block:
		inner = x.List
	case *syntax.If:
		inner = []syntax.Node{x.Then, x.Else}
	case *syntax.For:
		inner = []syntax.Node{x.Body}
	case *syntax.With:
		inner = []syntax.Node{x.Body}
	case *syntax.Try:
		inner = append([]syntax.Node{x.Body, x.Else}, x.Handlers...)
	}
	for _, part := range inner {
		names = append(names, namesSetBy(part, variables)...)
	}
	return names
}
