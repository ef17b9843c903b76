package repository

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"headwater/impact"
	"headwater/ingest/dbt"
	"headwater/ingest/scan"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// Options control how a revision is read.
type Options struct {
	// Env looks up environment variables that projects of dbt refer to.
	Env func(string) (string, bool)
	// Compiled are artifacts of dbt, or nil. Their compiled SQL is used for the models that are the same in both revisions.
	Compiled *dbt.Artifacts
	SQL      sql.Options
	// Variables are values for those in scripts and templates.
	Variables map[string]string
}

// A Revision is the SQL of a repository at one time.
type Revision struct {
	impact.Revision
	// Stored are the names that tables of dbt projects have in the database, as far as they are known.
	Stored map[string]string

	// texts has the files by their paths, and projects the folders of dbt, each with a slash at the end.
	texts    map[string]string
	projects []string
}

// Read reads two revisions. An empty revision is the working tree.
func (g *Git) Read(ctx context.Context, base, head string, o Options) (before, after *Revision, err error) {
	old, err := g.Files(ctx, base)
	if err != nil {
		return nil, nil, err
	}
	files, err := g.Files(ctx, head)
	if err != nil {
		return nil, nil, err
	}
	var wait errgroup.Group
	wait.Go(func() (err error) {
		before, err = g.readRevision(ctx, old, files, o)
		return err
	})
	wait.Go(func() (err error) {
		after, err = g.readRevision(ctx, files, old, o)
		return err
	})
	if err := wait.Wait(); err != nil {
		return nil, nil, err
	}
	align(before, after)
	return before, after, nil
}

// readRevision returns the revision with the given files. other are those of the revision that it is compared with.
func (g *Git) readRevision(ctx context.Context, files, other map[string]string, o Options) (*Revision, error) {
	r := &Revision{Stored: make(map[string]string)}
	r.Options, r.Names = o.SQL, make(map[string]string)
	paths := slices.Sorted(maps.Keys(files))
	var projects []string // the folders, each with a slash at the end
	for _, file := range paths {
		if path.Base(file) == dbt.ProjectFile {
			projects = append(projects, strings.TrimSuffix(file, dbt.ProjectFile))
		}
	}
	r.texts, r.projects = files, projects
	for _, root := range projects {
		own, err := g.packageMacros(root)
		if err != nil {
			return nil, err
		}
		for _, file := range paths {
			if projectOf(file, projects) == root {
				own[strings.TrimPrefix(file, root)] = files[file]
			}
		}
		m, err := dbt.CompileWith(own, o.Env, o.Variables)
		if err != nil {
			return nil, err
		}
		first := len(r.Files)
		r.addManifest(root, m, o.Compiled, own, other)
		if o.SQL.Dialect == "auto" {
			dialect := guess(root, files, other)
			for i := range r.Files[first:] {
				r.Files[first+i].Dialect = dialect
			}
		}
	}
	for _, file := range paths {
		inProject := slices.ContainsFunc(projects, func(root string) bool { return strings.HasPrefix(file, root) })
		if !inProject && scan.IsProgram(file) && files[file] != other[file] && scan.HasSQL(files[file]) {
			r.Files = append(r.Files, impact.File{Path: file, Problem: "the file has SQL, but files of this kind are not read"})
		}
		if inProject && files[file] != other[file] && !slices.Equal(adapterMacro.FindAllString(files[file], -1), adapterMacro.FindAllString(other[file], -1)) {
			r.Files = append(r.Files, impact.File{Path: file, Problem: "macros for other databases than PostgreSQL are not expanded"})
		}
	}
	if err := r.addScripts(ctx, files, other, o); err != nil {
		return nil, err
	}
	owners := scan.Owners(scanned(files))
	for i := range r.Files {
		if f := &r.Files[i]; len(f.Owners) == 0 {
			f.Owners = owners(f.Path)
		}
	}
	return r, nil
}

// guess returns the dialect of the SQL files whose paths begin with a prefix. It is the same for both revisions, so that they can be
// compared.
func guess(prefix string, a, b map[string]string) string {
	var texts []string
	for _, files := range []map[string]string{a, b} {
		for file, text := range files {
			if strings.HasPrefix(file, prefix) && scan.IsSQL(file) {
				texts = append(texts, text)
			}
		}
	}
	slices.Sort(texts)
	dialect, _ := syntax.Guess(strings.Join(slices.Compact(texts), "\n;\n"))
	return dialect.Name
}

// packageMacros returns the macros of packages that are installed in the working tree, by their path below the root of the project.
// Packages are usually not in the repository.
func (g *Git) packageMacros(root string) (map[string]string, error) {
	files := make(map[string]string)
	folder := os.DirFS(filepath.Join(g.Folder, filepath.FromSlash(root)))
	err := fs.WalkDir(folder, dbt.PackageFolder, func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || path.Ext(file) != ".sql" || !strings.Contains(file, "/macros/") {
			return err
		}
		if info, err := fs.Stat(folder, file); err == nil && !info.Mode().IsRegular() {
			return nil // reading a named pipe would never end
		}
		b, err := fs.ReadFile(folder, file)
		files[file] = string(b)
		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return files, err
}

// projectOf returns the innermost project that a file belongs to.
func projectOf(file string, projects []string) string {
	found := "-"
	for _, root := range projects {
		if strings.HasPrefix(file, root) && (found == "-" || len(root) > len(found)) {
			found = root
		}
	}
	return found
}

// addManifest adds the models, seeds, snapshots and exposures of a project. artifacts may be nil. own are its
// files, and other those of the other revision.
func (r *Revision) addManifest(root string, m *dbt.Manifest, artifacts *dbt.Artifacts, own, other map[string]string) {
	names := make(map[string]string) // of tables by the ID of the node
	for _, id := range slices.Sorted(maps.Keys(m.Sources)) {
		n := m.Sources[id]
		names[id] = n.SourceName + "." + n.Name
		r.name(names[id], &n, artifacts, id)
	}
	for name, latest := range m.Latest {
		r.Names[strings.ToLower(name)] = latest
	}
	for _, id := range slices.Sorted(maps.Keys(m.Nodes)) {
		n := m.Nodes[id]
		names[id] = n.Name
		r.name(n.Name, &n, artifacts, id)
		owners := m.Owners(&n)
		file := root + n.OriginalFilePath
		switch n.ResourceType {
		case "seed":
			r.Tables = append(r.Tables, impact.Table{Name: n.Name, Path: file, Owners: owners, Columns: dbt.SeedColumns(n.Header)})
			continue
		case "snapshot":
			r.Tables = append(r.Tables, impact.Table{Name: n.Name, Path: file, Owners: owners, Columns: dbt.SnapshotColumns})
		}
		f := impact.File{Path: file, SQL: n.CompiledCode, Lines: n.Lines, Table: n.Name, Owners: owners, Problem: n.Problem, MissingMacros: n.MissingMacros}
		f.Settings = append([]string{"stored as " + n.Table(), "materialized " + cmp.Or(n.Config.Materialized, "view")}, n.Settings...)
		text, ok := other[file]
		f.Same = ok && text == n.RawCode
		if artifacts != nil && (f.Same || !ok) {
			if c := artifacts.Manifest.Nodes[id]; strings.TrimSpace(c.RawCode) == strings.TrimSpace(n.RawCode) {
				if code := cmp.Or(c.CompiledCode, c.CompiledSQL); code != "" {
					f.SQL, f.Lines, f.Problem = code, nil, ""
				}
			}
		}
		r.Files = append(r.Files, f)
	}
	problems := slices.Clone(m.Problems)
	for _, id := range slices.Sorted(maps.Keys(m.Exposures)) {
		x := m.Exposures[id]
		use := impact.Use{Kind: cmp.Or(x.Type, "exposure"), Name: cmp.Or(x.Label, x.Name), URL: x.URL, Owners: x.Owner.Names()}
		for _, on := range x.DependsOn.Nodes {
			// A model that is gone has no name, but its ID has it after the kind and the package.
			parts := strings.SplitN(on, ".", 3)
			use.Tables = append(use.Tables, cmp.Or(names[on], parts[len(parts)-1]))
		}
		r.Uses, problems = append(r.Uses, use), append(problems, x.Problems...)
	}
	for _, c := range m.Checks {
		r.Files = append(r.Files, impact.File{Path: root + c.Path, SQL: c.SQL, Lines: []int{c.Line}, Table: c.Name, Check: true})
	}
	for _, p := range problems {
		r.Files = append(r.Files, impact.File{Path: root + p.Path, Problem: p.Reason, Same: other[root+p.Path] == own[p.Path]})
	}
}

// name records the names of the table of a node: in SQL of the project, in the database, and in compiled SQL.
func (r *Revision) name(name string, n *dbt.Node, artifacts *dbt.Artifacts, id string) {
	r.Names[strings.ToLower(name)] = name
	r.Stored[name] = n.Table()
	if artifacts == nil {
		return
	}
	for _, nodes := range []map[string]dbt.Node{artifacts.Manifest.Nodes, artifacts.Manifest.Sources} {
		if c, ok := nodes[id]; ok {
			r.Stored[name] = c.Table()
			r.Names[strings.ToLower(c.Table())] = name
		}
	}
}
