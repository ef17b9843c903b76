package lookml

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/internal/problem"
)

// A model has the views and explores of a project as some refinements make them. Files of models that include the same
// refinements in the same order share one.
type model struct {
	*project
	title string
	// persistWith is the datagroup of its explores, or nil.
	persistWith *node
	// refinements are by the key and the name of their block, in the order in which they apply.
	refinements map[[2]string][]refinement
	views       map[*node]*view
	explores    map[*node]*explore
}

// A refinement is one with the include that has brought its file in, which may be nil.
type refinement struct {
	*node
	include *node
}

// findModels sets the model for each file of one, and that for the blocks which none includes.
func (p *project) findModels() {
	shared := map[string]*model{}
	modelFor := func(title string, files ...string) *model {
		m := &model{
			project: p, title: title, refinements: map[[2]string][]refinement{},
			views: map[*node]*view{}, explores: map[*node]*explore{},
		}
		var order strings.Builder
		if len(files) == 1 && p.files[files[0]].get("persist_with") != nil {
			m.persistWith = p.files[files[0]].get("persist_with")
			order.WriteString(files[0])
		}
		p.walk(files, func(file string, include *node) {
			for _, block := range p.files[file].children {
				if name, refines := strings.CutPrefix(block.text, "+"); refines {
					key := [2]string{block.key, name}
					m.refinements[key] = append(m.refinements[key], refinement{block, include})
					fmt.Fprintln(&order, file, include != nil && strings.Contains(include.text, "*"))
				}
			}
		})
		if shared[order.String()] == nil {
			shared[order.String()] = m
		}
		return shared[order.String()]
	}
	p.paths = slices.Sorted(maps.Keys(p.files))
	for _, file := range p.paths {
		if strings.HasSuffix(file, ".model.lkml") || p.files[file].get("connection") != nil {
			p.models[file] = modelFor(modelOf(file), file)
		}
	}

	// Without a model, the files that include the most decide the order.
	widest := slices.Clone(p.paths)
	slices.SortStableFunc(widest, func(a, b string) int {
		return len(p.files[b].all("include")) - len(p.files[a].all("include"))
	})
	p.whole = modelFor("project", widest...)
}

// modelsWith returns those that include a file, or else the one of the whole project.
func (p *project) modelsWith(file string) (found []*model) {
	for _, name := range slices.Sorted(maps.Keys(p.models)) {
		if m := p.models[name]; !slices.Contains(found, m) && p.includes(name)[file] {
			found = append(found, m)
		}
	}
	if found == nil {
		return []*model{p.whole}
	}
	return found
}

// walk visits some files and all that they include, once each and after what it includes.
func (p *project) walk(files []string, visit func(file string, include *node)) {
	seen := map[string]bool{}
	var enter func(files []string, by *node)
	enter = func(files []string, by *node) {
		for _, file := range files {
			if seen[file] {
				continue
			}
			seen[file] = true
			for _, include := range p.files[file].all("include") {
				enter(p.filesFor(include), include)
			}
			visit(file, by)
		}
	}
	enter(files, nil)
}

// includes returns a file and all that it includes, also by way of others.
func (p *project) includes(file string) map[string]bool {
	if p.included[file] == nil {
		p.included[file] = map[string]bool{}
		p.walk([]string{file}, func(other string, _ *node) { p.included[file][other] = true })
	}
	return p.included[file]
}

// filesFor returns those that an include means. A project without a manifest may have any folder around the file as its
// root.
func (p *project) filesFor(include *node) []string {
	pattern := p.withConstants(include.text)
	if strings.HasPrefix(pattern, "//") { // it is of another project
		return nil
	} else if !strings.HasPrefix(pattern, "/") {
		return p.glob(path.Join(path.Dir(include.file), pattern))
	}
	found := p.glob(p.root + pattern[1:])
	folder := path.Dir(include.file)
	for found == nil && len(folder) > len(p.root) && folder != path.Dir(folder) {
		found, folder = p.glob(folder+pattern), path.Dir(folder)
	}
	return found
}

func (p *project) glob(pattern string) []string {
	found, isCached := p.matching[pattern]
	if !isCached {
		fixed, matcher := pattern[:strings.IndexAny(pattern+"*", "*?")], matcherOf(pattern)
		for _, file := range p.paths {
			if strings.HasPrefix(file, fixed) && matcher != nil && matcher.MatchString(file) {
				found = append(found, file)
			}
		}
		p.matching[pattern] = found
	}
	return found
}

// matcherOf returns what matches the files of an include. It may leave out the extensions, and has ** for any folders.
func matcherOf(pattern string) *regexp.Regexp {
	quoted := regexp.QuoteMeta(strings.ToValidUTF8(pattern, "?"))
	wildcards := strings.NewReplacer(`\*\*/`, `(.*/)?`, `\*`, `[^/]*`, `\?`, `[^/]`)
	matcher, _ := regexp.Compile("^" + wildcards.Replace(quoted) + `((\.view)?\.lkml)?$`)
	return matcher // nil if the pattern is too large
}

// refined returns a block with its refinements.
func (m *model) refined(block *node) *node {
	all := m.refinements[[2]string{block.key, block.text}]
	for i, r := range all {
		block = merged(block, r.node)

		// Looker does not define the order of the files that one wildcard includes.
		for _, earlier := range all[:i] {
			if r.include != nil && r.include == earlier.include &&
				!m.includes(r.file)[earlier.file] && r.value("final") != "yes" {
				block = merged(block, conflicts(earlier.node, r.node))
			}
		}
	}
	return block
}

// conflicts returns a refinement that only adds a problem to each block to which two others give different SQL.
func conflicts(a, b *node) *node {
	found := &node{key: b.key, text: b.text, file: b.file}
	for _, p := range b.children {
		for _, other := range a.all(p.key) {
			switch {
			case strings.HasPrefix(p.key, "sql") && p.text != other.text,
				p.key == "derived_table" && conflicts(other, p).problems != nil:
				why := problem.RefinementOrder.New(a.file, b.file, strings.TrimPrefix(b.text, "+"))
				found.problems = []problem.Value{why}
			case p.text != "" && p.text == other.text && p.children != nil:
				found.children = append(found.children, conflicts(other, p))
			}
		}
	}
	return found
}
