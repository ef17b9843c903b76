package repository

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"headwater/impact"
	"headwater/ingest"
	"headwater/ingest/dbt"
	"headwater/ingest/scan"
	"headwater/ingest/sql"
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
	// Baseline has the stable IDs of doubts that a report lists as known.
	Baseline []string
	// Migrations are SQL that the change runs besides the migrations in its files, such as the output of a tool. If
	// there are any, they stand for the changed migrations of tools that are not supported.
	Migrations []impact.File
}

// A Revision is the SQL of a repository at one time.
type Revision struct {
	impact.Revision
	// Stored are the names that tables of dbt projects have in the database, as far as they are known.
	Stored map[string]string

	// profiled has the namespaces that the profiles of dbt state, by the folders of their projects.
	profiled map[string]string
	// all has the files by their paths.
	all map[string]string
	// texts has those that are no migrations of tools, and projects the folders of dbt, each with a slash at the end.
	texts    map[string]string
	projects []string
	// sources has the names of those of dbt. built has the names that its SQL uses, which may be guessed.
	sources map[string]bool
	built   map[string]string
	// readSources has those that models read, by their names.
	readSources map[string]source
	// modelFiles are the files that package scan has read. They may be programs, such as those of Dataform.
	modelFiles map[string]bool
	// models are those of ORMs that were read as queries.
	models []model
	// databases has the current ones of files of T-SQL.
	databases map[string]string
	// stated has the files of the projects of dbt that state their dialect.
	stated map[string]bool
	// broken has the programs that were not read whole.
	broken map[string]impact.File
	// transfers has the tables that materializations read in unknown ways.
	transfers []ingest.Unread
	// analyses saves the scan for doubts from analyzing the scripts again.
	analyses scan.Cache
	// steps identifies the migrations of tools, by File.Step from 1.
	steps [][3]string
	// migrated has the files that the steps stand for.
	migrated map[string]bool
}

// Read reads two revisions. An empty revision is the working tree.
func (g *Git) Read(ctx context.Context, base, head string, o Options) (before, after *Revision, err error) {
	old, err := g.rawFiles(ctx, base)
	if err != nil {
		return nil, nil, err
	}
	files, err := g.rawFiles(ctx, head)
	if err != nil {
		return nil, nil, err
	}
	decodeBoth(old, files)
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
	after.addSourceChanges(before)
	after.appendMigrations(o.Migrations)
	return before, after, nil
}

// readRevision returns the revision with the given files. other are those of the revision that it is compared with.
func (g *Git) readRevision(ctx context.Context, files, other map[string]string, o Options) (*Revision, error) {
	r := &Revision{Stored: make(map[string]string), sources: map[string]bool{}, built: map[string]string{}, modelFiles: make(map[string]bool)}
	r.Options, r.Names, r.databases, r.stated = o.SQL, map[string]string{}, map[string]string{}, map[string]bool{}
	r.broken, r.profiled, r.readSources = map[string]impact.File{}, map[string]string{}, map[string]source{}
	r.all, other = files, withMoved(other, files)
	r.Databases = scan.NamedDatabases(slices.Sorted(maps.Keys(files)))
	files = r.addMigrations(ctx, files, other, o)
	paths := slices.Sorted(maps.Keys(files))
	projects := dbt.Roots(paths)
	r.texts, r.projects = files, projects
	if err := g.addProjects(ctx, r, other, o); err != nil {
		return nil, err
	}
	if err := r.addScripts(ctx, g.Folder, files, other, o); err != nil {
		return nil, err
	}
	r.addEmbeddedSQL(other, o)
	reports, err := scan.Reports(ctx, scanned(files), o.ofScan())
	if err != nil {
		return nil, err
	}
	for _, u := range reports {
		r.Uses = append(r.Uses, impact.Use{Kind: u.Kind, Name: u.Name, Tables: slices.Sorted(maps.Keys(u.Columns)), Columns: u.Columns})
	}
	owners := scan.Owners(scanned(files))
	for i := range r.Files {
		f := &r.Files[i]
		f.OfMigration = scan.IsMigration(f.Path, files[f.Path])
		if len(f.Owners) == 0 {
			f.Owners = owners(f.Path)
		}
	}
	return r, nil
}

// Settings returns the text of the file with the settings of scans, which is empty if there is none.
func (r *Revision) Settings() string { return r.texts[scan.SettingsFile] }

// ProfileNamespace returns the namespace that a profile of dbt gives to the table of a file, or an empty string.
func (r *Revision) ProfileNamespace(file string) string {
	return r.profiled[projectOf(file, r.projects)]
}

// Text returns that of a file which a scan has read, perhaps from a folder below the root of the repository.
func (r *Revision) Text(file string) (text string, ok bool) {
	if text, ok = r.all[file]; ok || file == "" {
		return text, ok
	}
	found := ""
	for known := range r.all {
		if strings.HasSuffix(known, "/"+file) && (found == "" || known < found) {
			found = known
		}
	}
	return r.all[found], found != ""
}

// withMoved returns the files of one revision. Those that another has unchanged in another folder are under that path too.
func withMoved(files, other map[string]string) map[string]string {
	gone := map[[2]string]bool{}
	for file, text := range files {
		if _, stays := other[file]; !stays {
			gone[[2]string{path.Base(file), text}] = true
		}
	}
	files = maps.Clone(files)
	for file, text := range other {
		if _, stays := files[file]; !stays && gone[[2]string{path.Base(file), text}] {
			files[file] = text
		}
	}
	return files
}

// guess returns the dialect of the models among some files, as a scan does.
func guess(files []impact.File) string {
	var texts []string
	for _, f := range files {
		if f.Table != "" && !f.Check && f.SQL != "" {
			texts = append(texts, f.SQL)
		}
	}
	return scan.DialectOfModels(texts)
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
