// Package scan reads the lineage that a folder of scripts and configurations defines, without running any of them.
//
// A scan has these steps:
//
//  1. Files are recognized by name and content (kinds.go), and the dialects of SQL are guessed by folder (dialects.go).
//  2. Package parser reads each file, and evaluates programs (programs.go). What a file does counts as the files that run it make it
//     do (jobs.go). Others take the values of their variables from around them (values.go, templates.go), and bare queries their tables
//     (targets.go).
//  3. Platforms that are used without a host get one (servers.go), and SQL gets a current schema (currentschemas.go).
//     Dynamic SQL, synonyms and calls are resolved (procedures.go).
//  4. The DDL of all files makes a catalog (ddl.go, sequence.go). The files whose parsers asked for it, or for what other files
//     read (wanted.go), are read again.
//  5. The SQL is analyzed in the order of its dependencies, for problems and counts (analyze.go).
//  6. Tables and tasks become the items of a listing (listing.go), with the dashboards in the exports of tools (dashboards.go). The
//     region derives the lineage of their SQL itself.
//  7. What files mention beyond that lineage is listed too, so that answers about these names have a doubt (unread.go).
//     A problem concerns only the tables and columns that it can change (reach.go). So do unknown calls that get tables
//     (unexplained.go), for which the scan drafts rules (drafts.go).
package scan

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/internal/models"
	"headwater/ingest/internal/program"
	"headwater/ingest/internal/rules"
	"headwater/ingest/redact"
	"headwater/ingest/task"
	"headwater/internal/parallel"
	"headwater/internal/problem"
	"headwater/internal/usertext"
)

// A scanner is the state of one scan.
type scanner struct {
	ctx      context.Context
	all      Files
	name     string
	progress func(step string, done, total int)
	settings *settings
	// settingFiles has the SettingsFile and those that it names. The tables in them are only values and patterns.
	settingFiles map[string]bool
	// repeated is Options.Repeated.
	repeated bool
	// owners are the rules of the repository, in which the paths of files begin with prefix.
	owners codeOwners
	prefix string

	// files are those that have been recognized, by path. byName has the paths of all files by their last part.
	files  []*file
	byName map[string][]string
	// dialect is that of most of the SQL.
	dialect  string
	catalog  *catalog
	programs *program.Repository
	// rules describe the repository's wrappers. roots are the files that no other runs.
	rules *rules.Set
	roots []*root
	// services returns those of Compose by their addresses.
	services func() map[string]string
	jobs     []*job
	// wanted returns what the jobs read. It is nil until there are any.
	wanted func() map[task.Ref][]string
	// defined are the tasks that files have as messages. messages describe data stores that the catalog has from another file.
	defined  []*root
	messages []ingest.Item
	// tools are the projects of SQLMesh and Dataform, and ofTools has their files.
	tools   []*toolProject
	ofTools map[string]bool
	// reports are the messages with dashboards, charts and metrics.
	reports []ingest.Item
	// workbookWrites has the files of dashboards that fill tables.
	workbookWrites []ingest.Unread
	// unread has the files of kinds that are not read. guessedNames has the tables whose names are a guess, by the reason.
	unread       []ingest.Unread
	guessedNames map[string]*ingest.Unread
	// guessedQualifiers is the same for the tables of which only the schema or the database is a guess.
	guessedQualifiers map[string]*ingest.Unread
	// documented has what all projects say about a table, with the path of its file in the folder.
	documented map[graph.Name]models.Model
	// keepSchemas is set if no current schema is guessed. The guess may differ between two revisions.
	keepSchemas bool
	// onlyTexts is set if the caller analyzes the SQL itself. skipsHistory is set if nothing else needs the schemas that
	// result from migrations. Computing them takes up to two more analyses of each migration.
	onlyTexts, skipsHistory bool
	cache                   *Cache
	// sequences caches the summaries of numbered files, by the summaries that they have on their own.
	sequences []cachedSequence
	// sqlProjects are those of SQL Server, and sqlProjectIn has them by folder. remainders are those of the steps of each file.
	sqlProjects  []*sqlProject
	sqlProjectIn map[string]*sqlProject
	remainders   map[string][]remainder

	listing ingest.Listing
}

// A file is one that has been recognized.
type file struct {
	path, kind, text string
	// guessed is set if the file is in a code page that nothing names.
	guessed usertext.Guess
	dialect string
	// isOpaque is set for a file without a kind whose contents are not there, or are no text.
	isOpaque bool
}

// Folder reads a folder, or a single file. It returns an error only if nothing can be said about the folder's tasks.
func Folder(ctx context.Context, name string, o Options) (ingest.Listing, error) {
	f, err := walk(ctx, name)
	if err != nil {
		return ingest.Listing{}, err
	}
	c := checkoutOf(f.root)
	revision := f.inspect(c, o.Commit != "")
	s, err := newScanner(ctx, Files{Paths: f.paths, Read: f.read}, o)
	if err != nil {
		return ingest.Listing{}, err
	}
	if !f.isFile { // the settings beside a file name its folder
		s.name = cmp.Or(s.name, s.settings.Name)
	}
	s.name = cmp.Or(s.name, nameInRepository(name))
	s.listing.Revision = revision
	s.settings.URL = cmp.Or(s.settings.URL, c.url())
	if o.Commit != "" && s.settings.URL != "" {
		s.settings.URL = linksAt(s.settings.URL, o.Commit)
	}
	if s.owners == nil {
		s.owners, s.prefix = ownersIn(&Files{Read: (&folder{root: c.root}).read}), c.prefix
	}
	s.listing.Problems = slices.DeleteFunc(f.problems, func(p ingest.Problem) bool { return s.settings.excludesAll(p.Where) })
	s.read()
	s.reportRules()
	if !s.repeated {
		s.draftRules()
	}
	return s.listing, ctx.Err()
}

// read fills the listing.
func (s *scanner) read() {
	projects := s.findProjects()
	s.readTools()
	s.recognizeFiles(projects)
	s.readMetadata()
	s.readContracts()
	s.readExports()
	s.readJobs(append(s.readProjects(projects), s.addTools()...))
	s.completeModels(projects)
	s.analyze()
	if s.isCancelled() {
		return
	}
	s.joinPartitionFiles()
	s.readWorkbooks()
	s.list(projects)
}

func newScanner(ctx context.Context, files Files, o Options) (*scanner, error) {
	text, _, err := files.text(SettingsFile)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", SettingsFile, err)
	}
	s := &scanner{ctx: ctx, all: files, name: o.Name, progress: o.Progress, repeated: o.Repeated, byName: map[string][]string{}, catalog: newCatalog(o.Known)}
	s.guessedNames, s.documented = map[string]*ingest.Unread{}, map[graph.Name]models.Model{}
	s.guessedQualifiers, s.cache = map[string]*ingest.Unread{}, cmp.Or(o.Cache, &Cache{})
	if s.settings, err = parseSettings(text); err != nil {
		return nil, err
	}
	s.all.settings, s.settingFiles = s.settings, map[string]bool{SettingsFile: true}
	if err = s.readVariables(); err != nil {
		return nil, err
	}
	if s.rules, err = s.readRules(); err != nil {
		return nil, err
	}
	s.settings.implied = map[string]rule{}
	s.settings.options = rule{Namespaces: o.Namespaces, Dialect: o.Dialect, Variables: o.Variables}
	s.all.Paths = slices.DeleteFunc(slices.Clone(files.Paths), s.settings.excludes)
	for _, p := range s.all.Paths {
		s.byName[path.Base(p)] = append(s.byName[path.Base(p)], p)
	}
	s.owners = ownersIn(&files)
	s.services = sync.OnceValue(s.findServices)
	s.programs = program.NewRepository(s.all.Paths, func(path string) (string, error) {
		text, _, err := s.all.text(path)
		return text, err
	})
	s.programs.Rules, s.programs.IsCancelled = s.rules, s.isCancelled
	s.listing.Counts = ingest.Counts{Files: len(s.all.Paths), Skipped: map[string]int{}, Tasks: map[string]int{}}
	return s, nil
}

func ownersIn(files *Files) codeOwners {
	return readCodeOwners(func(path string) (string, error) {
		text, _, err := files.text(path)
		return text, err
	})
}

// recognizeFiles reads all files but those of projects, and keeps those that define something.
func (s *scanner) recognizeFiles(projects []*project) {
	paths := slices.DeleteFunc(slices.Clone(s.all.Paths), func(p string) bool {
		return s.ofTools[p] || s.isBackup(p) || slices.ContainsFunc(projects, func(in *project) bool { return in.has(p) })
	})
	files, problems := make([]file, len(paths)), make([]ingest.Problem, len(paths))
	unread := make([]ingest.Unread, len(paths))
	mappings := make([]mapping, len(paths))
	s.each("reading", len(paths), func(i int) {
		if files[i], problems[i] = s.recognize(paths[i]); files[i].kind == "" {
			unread[i] = mentionsOf(paths[i], files[i].text)
			mappings[i], files[i].text = mappingOf(paths[i], files[i].text, &unread[i]), ""
		}
	})
	addPrefixedTables(unread, mappings)
	for i := range files {
		if unread[i].Reason != "" {
			s.unread = append(s.unread, unread[i])
		}
		if problems[i].Reason != "" {
			s.listing.Problems = append(s.listing.Problems, problems[i])
		} else if files[i].isOpaque {
			s.listing.Opaque = append(s.listing.Opaque, paths[i])
		}
		if files[i].kind != "" {
			s.files = append(s.files, &files[i])
		}
	}
	s.guessDialects()
}

// recognize reads a file. The result has no kind if the file defines nothing.
func (s *scanner) recognize(name string) (f file, p ingest.Problem) {
	if _, hasNames := languageOf(name); !hasNames && !MayMatter(name) {
		return f, p
	}
	text, guessed, err := s.all.text(name)
	if err != nil {
		mayBeData := errors.Is(err, errBinary) || errors.Is(err, errHuge) || errors.Is(err, errInLFS)
		if IsExpected(name) || program.Kind(name, "") != "" || !mayBeData {
			p = ingest.Problem{Where: name, Unread: true}.Because(problem.Of(err))
		} else {
			f.isOpaque = true
		}
		return f, p
	}
	if strings.HasPrefix(text, lfsPointer) {
		return file{isOpaque: true}, p
	}
	if isSchemaMigration(name, text) {
		return f, p
	}
	if isDocument(name) && name != SettingsFile && s.rules.MayMatch(rules.Files, name) {
		return file{path: name, kind: documentKind, text: text}, p
	} else if s.settingFiles[name] && !hasExtension(name, ".sh") {
		return f, p
	}
	if s.programs.MayMoveData(name, text) {
		return file{path: name, kind: program.Kind(name, text), text: text}, p
	}
	if !MayMatter(name) || IsProgram(name) && !isTemplateOfSQL(name) {
		return file{text: text}, p
	}
	switch kind := recognize(name, text); {
	case kind == sqlKind:
		if guessed.Name != "" && !dependsOnEncoding(text) {
			guessed = usertext.Guess{}
		}
		return file{path: name, kind: kind, text: withSchemaVariables(undoSection.ReplaceAllString(text, "")), guessed: guessed}, p
	case kind != "":
		return file{path: name, kind: kind, text: text, guessed: guessed}, p
	case s.hasOwnSQL(name, text):
		return file{path: name, kind: documentKind, text: text}, p
	}
	return file{text: text}, syntaxProblem(name, text)
}

func (s *scanner) isCancelled() bool { return s.ctx.Err() != nil }

// each calls f for 0 to n-1 on all cores, unless the scan is cancelled. step names the work for Options.Progress, or is empty.
func (s *scanner) each(step string, n int, f func(i int)) {
	var done atomic.Int64
	parallel.For(n, func(i int) {
		if s.isCancelled() {
			return
		}
		f(i)
		if s.progress != nil && step != "" {
			s.progress(step, int(done.Add(1)), n)
		}
	})
}

// guess records an assumption, once.
func (s *scanner) guess(format string, args ...any) {
	if text := redact.Text(fmt.Sprintf(format, args...)); !slices.Contains(s.listing.Guesses, text) {
		s.listing.Guesses = append(s.listing.Guesses, text)
	}
}

func lineAt(text string, offset int) int {
	return strings.Count(text[:min(offset, len(text))], "\n") + 1
}
