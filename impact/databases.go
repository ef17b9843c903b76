package impact

// An application may run on several kinds of database, with migrations for each. Their tables have the same names but
// not the same columns, so each kind is compared on its own, with the files that they all share.

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A database is one of the kinds that an application runs on. The zero value has all files.
type database struct {
	// name is that of its dialect. owners has that of the database for each file that only one of them uses.
	name   string
	owners map[string]string
	// replaced has the base names of its own files, if these stand in for their namesakes in other folders.
	replaced map[string]bool
	// isGone is set if the change deletes its migrations. isUntried is set if the change adds them, and no queries.
	isGone, isUntried bool
}

// has reports whether the database uses a file.
func (d *database) has(file string) bool {
	if owner := d.owners[file]; owner != "" {
		return owner == d.name
	}
	return !d.isGone && !d.replaced[path.Base(file)]
}

// shares reports whether other databases use a file too.
func (d *database) shares(file string) bool { return d.owners != nil && d.owners[file] == "" }

// only returns a revision without the files of the other databases.
func (d *database) only(r *Revision) *Revision {
	own := *r
	own.Files = slices.DeleteFunc(slices.Clone(r.Files), func(f File) bool { return !d.has(f.Path) })
	return &own
}

// Concerns reports whether a file may use the database in which a change is made.
func (r *Report) Concerns(c *Change, file string) bool {
	return slices.ContainsFunc(r.databases, func(d *database) bool { return d.has(c.Path) && d.has(file) })
}

// A migrationFolder has numbered migrations, in one revision or both.
type migrationFolder struct {
	files []*File
	// database is the dialect that its path names. Unless isNamed is set, it is only that of its SQL.
	database string
	isNamed  bool
	// tables caches the result of createdTables.
	tables map[string]bool
}

func migrationFolders(revisions ...*Revision) map[string]*migrationFolder {
	folders := map[string]*migrationFolder{}
	for _, r := range revisions {
		for i := range r.Files {
			f := &r.Files[i]
			if !f.isNumbered() {
				continue
			}
			named, name := r.Databases[f.Path], series(f.Path)
			if folders[name] == nil {
				folders[name] = &migrationFolder{database: cmp.Or(named, f.Dialect, "ansi"), isNamed: named != ""}
			}
			m := folders[name]
			m.files = append(m.files, f)
			if m.isNamed && named != m.database { // the folder has files for several
				m.database, m.isNamed = cmp.Or(f.Dialect, "ansi"), false
			}
		}
	}
	return folders
}

// createdTables returns the names of the tables that the migrations create, in lower case.
func (m *migrationFolder) createdTables() map[string]bool {
	if m.tables == nil {
		m.tables = map[string]bool{}
		for _, f := range m.files {
			for _, s := range syntax.Parse(f.SQL, syntax.Lookup(m.database)).Statements {
				if create, ok := s.Body.(*syntax.CreateTable); ok {
					m.tables[strings.TrimPrefix(strings.ToLower(dotted(create.Name.Name)), "public.")] = true
				}
			}
		}
	}
	return m.tables
}

// isVariantOf reports whether two folders make mostly the same tables, on different kinds of database. Those of two
// systems that exchange data do not, and have to be compared together.
func (m *migrationFolder) isVariantOf(other *migrationFolder) bool {
	if m.database == other.database || !m.isNamed && !other.isNamed {
		return false
	}
	shared := 0
	for name := range m.createdTables() {
		if other.createdTables()[name] {
			shared++
		}
	}
	return 2*shared > min(len(m.tables), len(other.createdTables()))
}

// databasesOf returns the databases that are to be compared. There is at least one.
func databasesOf(before, after *Revision) []*database {
	// The migrations tell which there are. One is the default if its folder does not name it.
	folders := slices.Collect(maps.Values(migrationFolders(after, before)))
	owners, byName, isDefault := map[string]string{}, map[string]*database{}, map[string]bool{}
	for _, m := range folders {
		if !slices.ContainsFunc(folders, m.isVariantOf) {
			continue
		}
		byName[m.database] = &database{name: m.database, owners: owners, replaced: map[string]bool{}}
		if !m.isNamed {
			isDefault[m.database] = true
		}
		for _, f := range m.files {
			owners[f.Path] = m.database
		}
	}

	// The other files belong to one if their paths say so. Beside a default, they replace their namesakes.
	for _, r := range []*Revision{before, after} {
		for file, name := range r.Databases {
			if d := byName[name]; d != nil && owners[file] == "" {
				owners[file] = name
				d.replaced[path.Base(file)] = len(isDefault) > 0 && !isDefault[name] && series(file) == ""
			}
		}
	}

	// A database that takes the place of another is compared with that.
	var list []*database
	hasNew, hasGone := false, false
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		d := byName[name]
		isMigration := func(f File) bool { return owners[f.Path] == name && f.isNumbered() }
		isQuery := func(f File) bool { return owners[f.Path] == name && series(f.Path) == "" }
		isNew := !slices.ContainsFunc(before.Files, isMigration)
		d.isGone = !slices.ContainsFunc(after.Files, isMigration)
		d.isUntried = isNew && !slices.ContainsFunc(after.Files, isQuery)
		list, hasNew, hasGone = append(list, d), hasNew || isNew, hasGone || d.isGone
	}
	if !slices.ContainsFunc(list, func(d *database) bool { return !d.isGone }) || hasNew && hasGone {
		return []*database{{}}
	}
	return list
}
