package dbt

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
)

// Files are those of a repository.
type Files struct {
	// Paths are sorted, and have slashes.
	Paths []string
	// Text returns the text of a file. Of a CSV file, only the first line is needed.
	Text func(path string) (string, error)
}

// Options say how a project is built.
type Options struct {
	// Env looks up environment variables. Variables override those of the project, as dbt's --vars does.
	Env       func(string) (string, bool)
	Variables map[string]string
	// Adapter is the type of the database, if that is known.
	Adapter string
	// ReadArtifact, unless nil, reads what dbt has written to the target folder. Its names then count, and so does its SQL for the
	// models that have not changed since. With PreferSource, that SQL only counts for those that can't be expanded.
	ReadArtifact func(path string) ([]byte, error)
	PreferSource bool
	// Schema is that of the target if no profile names one, with or without a database before it.
	Schema string
	// Columns, unless nil, returns all columns of a table, or nil. It is asked about those that the project lacks.
	Columns func(table string) []string
	// Checks asks for Manifest.Checks.
	Checks bool
}

// A Built is a project as dbt would build it.
type Built struct {
	// Root is its folder, empty or with a slash at the end. Paths in Manifest are relative to it, and may begin with two dots.
	Root string
	// Err is why the project can't be read. The fields below are empty then.
	Err error
	Artifacts
	Target Target
	// Notes say what was taken from artifacts.
	Notes []string
}

// Roots returns the folders of the projects among some paths, without installed packages.
func Roots(paths []string) (roots []string) {
	for _, file := range paths {
		root := strings.TrimSuffix(file, ProjectFile)
		if path.Base(file) == ProjectFile && !strings.Contains("/"+root, "/"+PackageFolder+"/") && !strings.Contains("/"+root, "/dbt_modules/") {
			roots = append(roots, root)
		}
	}
	return roots
}

// SharedFiles returns those outside of the folder of a project that its settings make a part of it.
func SharedFiles(files Files, root string) (shared []string) {
	p := newProject(context.Background(), files, root, Options{})
	if p.own, _ = p.addPackage(root); p.own == nil {
		return nil
	}
	for _, file := range p.filesOf(p.own, propertyFolders, ".sql", ".py", ".yml", ".yaml", ".csv") {
		if !strings.HasPrefix(file.path, root) {
			shared = append(shared, file.path)
		}
	}
	return shared
}

// TargetFolder returns the one to which dbt writes the artifacts of a project, with a slash at its end.
func TargetFolder(files Files, root string) string {
	text, _ := files.Text(root + ProjectFile)
	settings, _ := jinja.FromYAML(text) // Build reports it
	return folderAt(root, cmp.Or(literal(dictOf(settings).At("target-path")), "target"))
}

// Scripts returns the files of SQL within the folder of a project that dbt neither reads nor writes, and that are no templates.
func Scripts(files Files, root string) (scripts []string) {
	text, _ := files.Text(root + ProjectFile)
	settings, err := jinja.FromYAML(text)
	if err != nil { // Build reports it
		return nil
	}
	k := &pkg{settings: dictOf(settings)}
	folders := slices.Concat(k.folders("target", "target-path"), k.folders("dbt_modules", "packages-install-path"), []string{PackageFolder})
	for kind, keys := range resourceFolders {
		folders = append(folders, k.folders(kind, keys...)...)
	}
	isTemplate := func(text string) bool { return strings.Contains(text, "{{") || strings.Contains(text, "{%") }
	for _, file := range files.Paths {
		mayHave := func(folder string) bool { return isTemplate(folder) || strings.HasPrefix(file, folderAt(root, folder)) }
		if !strings.HasPrefix(file, root) || extension(file) != ".sql" || slices.ContainsFunc(folders, mayHave) || compiledCopy.MatchString(file) {
			continue
		}
		if text, err := files.Text(file); err == nil && !isTemplate(text) {
			scripts = append(scripts, file)
		}
	}
	return scripts
}

// compiledCopy matches the path of a file that dbt has written, also to another folder than the usual one.
var compiledCopy = regexp.MustCompile(`(^|/)(compiled|run)/[^/]+/[^/]+/`)

// Build does what dbt compile does for each project in a repository, but without a database. Projects can refer to each other's
// models. Nodes whose template could not be expanded, or not completely, have a Problem. If ctx ends, the result is incomplete.
func Build(ctx context.Context, files Files, options func(root string) Options) (all []*Built) {
	// All projects are read before any template runs, since a local package may be a project of its own.
	mesh := map[string]*project{}
	var projects []*project
	for _, root := range Roots(files.Paths) {
		p := newProject(ctx, files, root, options(root))
		p.mesh = mesh
		if p.Err = p.open(); p.Err == nil && mesh[p.own.name] == nil {
			mesh[p.own.name] = p
		}
		projects = append(projects, p)
	}
	projects = withoutLibraries(projects)
	for _, p := range projects {
		all = append(all, &p.Built)
	}
	projects = slices.DeleteFunc(projects, func(p *project) bool { return p.Err != nil })

	// A model needs the names of others, which depend on their configuration.
	for _, p := range projects {
		p.parse()
		p.place(p.Target, p.compiled)
		p.noteEnvDefaults()
	}
	for _, p := range projects {
		p.finish()
	}
	return all
}

// withoutLibraries removes the projects that are only local packages of others. One with a profile runs by itself, and so does one
// that only its own tests use: the others then refer to its tables. But a project that configures the models of such a package builds
// them, and the package then only runs by itself, too, if it has its own file of profiles.
func withoutLibraries(projects []*project) []*project {
	libraries := map[*project]bool{}
	for _, p := range projects {
		for _, pkg := range p.packages {
			i := slices.IndexFunc(projects, func(other *project) bool { return other != p && other.Err == nil && other.Root == pkg.root })
			switch {
			case i < 0:
			case strings.HasPrefix(p.Root, pkg.root) || pkg.settings.At("profile") != nil && !p.buildsModelsOf(pkg):
				pkg.builtBy = projects[i]
			case pkg.settings.At("profile") == nil || !p.files.has(pkg.root+"profiles.yml"):
				libraries[projects[i]] = true
				delete(p.mesh, pkg.name)
			}
		}
	}
	for _, p := range projects {
		for _, pkg := range p.packages {
			if libraries[pkg.builtBy] {
				pkg.builtBy = nil
			}
		}
	}
	return slices.DeleteFunc(projects, func(p *project) bool { return libraries[p] })
}

// buildsModelsOf reports whether a project configures the models of a package, and does not switch them all off.
func (p *project) buildsModelsOf(k *pkg) bool {
	settings := dictOf(dictOf(p.own.settings.At("models")).At(k.name))
	return settings != nil && !isOff(settings.At("+enabled")) && !isOff(settings.At("enabled"))
}

// Compile returns the manifest of a project from its source, as dbt compile does, but without a database. files has the contents of
// the project by their path below its root folder, and those of its packages in PackageFolder. Of seeds, only the first line is needed.
// env looks up environment variables.
//
// Models are named without database and schema in each other's SQL, and sources as source.table. Nodes whose template could not be
// expanded, or not completely, have a Problem. [Build] gives the names that dbt does.
func Compile(files map[string]string, env func(string) (string, bool)) (*Manifest, error) {
	return CompileWith(files, env, nil)
}

// CompileWith is Compile with variables that override those of the project, as dbt's --vars does.
func CompileWith(files map[string]string, env func(string) (string, bool), variables map[string]string) (*Manifest, error) {
	p := newProject(context.Background(), filesOf(files), "", Options{Env: env, Variables: variables, Checks: true})
	p.shortNames = true
	if err := p.open(); err != nil {
		return nil, err
	}
	p.parse()
	p.finish()
	return &p.Manifest, nil
}

func filesOf(texts map[string]string) Files {
	return Files{Paths: slices.Sorted(maps.Keys(texts)), Text: func(file string) (string, error) {
		text, ok := texts[file]
		if !ok {
			return "", fs.ErrNotExist
		}
		return text, nil
	}}
}

// below returns the files in a folder, which is empty or has a slash at its end.
func (f *Files) below(folder string) []string {
	from, _ := slices.BinarySearch(f.Paths, folder)
	to := from
	for to < len(f.Paths) && strings.HasPrefix(f.Paths[to], folder) {
		to++
	}
	return f.Paths[from:to]
}

func (f *Files) has(file string) bool {
	_, found := slices.BinarySearch(f.Paths, file)
	return found
}

// folderAt returns a folder that is relative to another, both in the form of Built.Root.
func folderAt(root, relative string) string {
	return strings.TrimPrefix(path.Join(root, strings.ReplaceAll(relative, `\`, "/"), ".")+"/", "./")
}

// relativeTo returns the path of a file as seen from a folder.
func relativeTo(root, file string) string {
	up := ""
	for !strings.HasPrefix(file, root) && root != "" {
		root, up = folderAt(root, ".."), up+"../"
	}
	return up + file[len(root):]
}

// readArtifacts reads those in the target folder, if there are any.
func (p *project) readArtifacts() {
	if p.options.ReadArtifact == nil {
		return
	}
	folder := TargetFolder(p.files, p.Root)
	a, err := ReadFrom(folder, p.options.ReadArtifact)
	switch {
	case err == nil && a.Manifest.Metadata.ProjectName != "" && a.Manifest.Metadata.ProjectName != p.own.name:
		p.Notes = append(p.Notes, folder+"manifest.json was ignored because it belongs to another project")
	case err == nil:
		p.compiled, p.Catalog, p.targetFolder = &a.Manifest, a.Catalog, folder
	case !errors.Is(err, fs.ErrNotExist):
		p.report(folder+"manifest.json", err)
	}
}

// extension returns the extension of a file in lower case.
func extension(file string) string { return strings.ToLower(path.Ext(file)) }

// stem returns the name of a file without its folder and extension.
func stem(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }
