// Package lookml reads projects of Looker.
//
// A view is a table or a query with fields, whose SQL is analyzed one by one (view.go). A field that computes anything becomes a
// metric. An explore becomes a chart with the fields that it offers, and a tile of a dashboard one with the fields that it shows.
package lookml

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// A project has the files in the folder of a manifest, or all that are in no such folder.
type project struct {
	result    *bi.Project
	databases bi.Databases
	// root is its folder, empty or with a slash at the end.
	root string

	files     map[string]*node
	constants map[string]string
	// paths are those of the files, sorted. matching caches them by pattern, and included by the file that includes them.
	paths    []string
	matching map[string][]string
	included map[string]map[string]bool
	// blocks has the views, the explores and the datagroups by their key and name.
	blocks map[[2]string][]*node
	// models are by their files. whole has all refinements.
	models map[string]*model
	whole  *model
	// metrics has the metrics of each field, which may differ by model and explore.
	metrics map[fieldKey][]*bi.Metric
	// aliases has the first explore or join that gives a view another name, by that name.
	aliases map[string]*node
	// unnested has the arrays of the views that joins unnest, by name.
	unnested map[string][]array
	// nesting is the number of fields and views that are being resolved.
	nesting int
}

const manifest = "manifest.lkml"

// Read returns what some files with the extensions .lkml and .lookml define.
func Read(files []bi.File, databases bi.Databases) *bi.Project {
	result := &bi.Project{}
	groups := map[string][]bi.File{"": nil}
	for _, f := range files {
		if folder, name := path.Split(f.Path); name == manifest {
			groups[folder] = nil
		}
	}
	for _, f := range files {
		root, _ := path.Split(f.Path)
		for _, ok := groups[root]; !ok; _, ok = groups[root] {
			root, _ = path.Split(strings.TrimSuffix(root, "/"))
		}
		groups[root] = append(groups[root], f)
	}
	for _, root := range slices.Sorted(maps.Keys(groups)) {
		p := &project{
			result: result, databases: databases, root: root, files: map[string]*node{}, constants: map[string]string{},
			blocks: map[[2]string][]*node{}, models: map[string]*model{}, metrics: map[fieldKey][]*bi.Metric{}, matching: map[string][]string{},
			included: map[string]map[string]bool{}, aliases: map[string]*node{}, unnested: map[string][]array{},
		}
		p.read(groups[root])
	}
	return result
}

func (p *project) read(files []bi.File) {
	var dashboards []bi.File
	var views, explores []*node
	for _, f := range files {
		if strings.HasSuffix(f.Path, ".lookml") {
			dashboards = append(dashboards, f)
			continue
		}
		root, err := parse(f.Path, f.Text)
		if err != nil {
			p.result.Unread(f.Path, err.line, problem.FileBroken.New(err))
			continue
		}
		p.files[f.Path] = root
		for _, key := range unknownIn(root, nil) {
			p.result.Unread(f.Path, 0, problem.FileParameterUnknown.New(key))
		}
		for _, group := range root.all("datagroup") {
			key := [2]string{group.key, group.text}
			p.blocks[key] = append(p.blocks[key], group)
		}
		for _, c := range root.all("constant") {
			p.constants[c.text] = c.value("value")
		}
		for _, e := range root.all("explore") {
			p.noteArrays(e)
			for _, block := range append(e.all("join"), e) {
				if block.get("from") != nil {
					p.aliases[block.text] = cmp.Or(p.aliases[block.text], block)
				}
			}
		}
		for _, block := range slices.Concat(root.all("view"), root.all("explore")) {
			if strings.HasPrefix(block.text, "+") {
				continue
			}
			p.blocks[[2]string{block.key, block.text}] = append(p.blocks[[2]string{block.key, block.text}], block)
			if block.value("extension") == "required" {
				continue
			}
			if block.key == "view" {
				views = append(views, block)
			} else {
				explores = append(explores, block)
			}
		}
	}
	p.findModels()
	for _, key := range slices.SortedFunc(maps.Keys(p.whole.refinements), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		if p.blocks[key] == nil {
			first := slices.MinFunc(p.whole.refinements[key], func(a, b refinement) int { return cmp.Compare(a.file, b.file) })
			p.result.Unread(first.file, 0, problem.RefinedBlockMissing.New(key[0], key[1]))
		}
	}
	for _, block := range views {
		for _, m := range p.modelsWith(block.file) {
			v := m.viewOf(block)
			for _, name := range slices.Sorted(maps.Keys(v.definitions)) {
				v.field(name)
			}
			v.publish()
		}
	}
	for _, block := range explores {
		p.result.Charts = append(p.result.Charts, p.chartOf(block))
	}
	for _, f := range dashboards {
		p.readDashboards(f)
	}
}

// id returns the ID for a name.
func (p *project) id(name string) string { return p.result.UniqueID("", p.root+name) }

// modelOf returns the name of the model in a file, or that of any other file.
func modelOf(file string) string {
	name, _, _ := strings.Cut(path.Base(file), ".")
	return name
}

// blockNamed returns the view or the explore that a name means in a file, or nil. Of several it takes one that the file includes,
// or else the nearest.
func (p *project) blockNamed(key, name, file string) *node {
	blocks := p.blocks[[2]string{key, name}]
	if len(blocks) == 0 {
		return nil
	}
	for i := 0; len(blocks) > 1 && i < len(blocks); i++ {
		if p.includes(file)[blocks[i].file] {
			return blocks[i]
		}
	}
	return slices.MaxFunc(blocks, func(a, b *node) int { return cmp.Compare(sharedFolders(a.file, file), sharedFolders(b.file, file)) })
}

// sharedFolders returns how many folders have both of two files, and one more if these are side by side.
func sharedFolders(a, b string) (count int) {
	for i := 0; i < min(len(a), len(b)) && a[i] == b[i]; i++ {
		if a[i] == '/' {
			count++
		}
	}
	if path.Dir(a) == path.Dir(b) {
		count++
	}
	return count
}

// complete returns a block on top of those that it extends, and with its refinements.
func (m *model) complete(block *node, within []*node) *node {
	if slices.Contains(within, block) || len(within) > maxExtensions {
		return &node{}
	}
	own := m.refined(block)
	var base *node
	for _, name := range own.list("extends") {
		if extended := m.blockNamed(block.key, name, block.file); extended != nil {
			base = merged(base, m.complete(extended, append(within, block)))
		} else {
			base = merged(base, &node{missingBase: name})
		}
	}
	result := *merged(base, own)
	result.text, result.file = block.text, block.file
	return &result
}

// maxExtensions is how long a chain of extends may be.
const maxExtensions = 12

func (m *model) viewOf(block *node) *view {
	if m.views[block] == nil {
		v := &view{model: m, declared: block, name: block.text, block: m.complete(block, nil), definitions: map[string]*node{}, values: map[string]*bi.Value{}}
		v.database = m.databases.Open(m.connectionOf(block.file), "", "", "")
		for _, d := range v.block.children {
			if slices.Contains(fieldKeys, d.key) {
				v.definitions[d.text] = d
			}
		}
		m.views[block] = v
	}
	return m.views[block]
}

// viewNamed returns the view that a name means in a file, or nil.
func (m *model) viewNamed(name, file string) *view {
	if block := m.blockNamed("view", name, file); block != nil {
		return m.viewOf(block)
	}
	return nil
}

// viewNear returns the view that the fields of another mean by a name. That may be what an explore calls it.
func (m *model) viewNear(name string, from *view) *view {
	if v := m.viewNamed(name, from.block.file); v != nil {
		return v
	}
	if block := m.aliases[name]; block != nil {
		return m.viewNamed(block.value("from"), block.file)
	}
	return nil
}

// connectionOf returns the name of the connection of the first model that includes a file, or else of any.
func (p *project) connectionOf(file string) (connection string) {
	for _, model := range p.paths {
		name := p.withConstants(p.files[model].value("connection"))
		if name != "" && p.includes(model)[file] {
			return name
		}
		connection = cmp.Or(connection, name)
	}
	return connection
}

func (m *model) exploreOf(block *node) *explore {
	if m.explores[block] == nil {
		m.explores[block] = m.newExplore(m.complete(block, nil))
	}
	return m.explores[block]
}

// exploreNamed returns the explore that a dashboard means by its name and that of its model, or nil.
func (p *project) exploreNamed(name, model string) *explore {
	file := ""
	for candidate := range p.models {
		if path.Base(candidate) == model+".model.lkml" {
			file = max(file, candidate)
		}
	}
	if block := p.blockNamed("explore", name, file); block != nil {
		return cmp.Or(p.models[file], p.modelsWith(block.file)[0]).exploreOf(block)
	}
	return nil
}
