package scan

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"unicode"

	"headwater/ingest/internal/address"
	"headwater/ingest/naming"
	"headwater/ingest/sql/syntax"
)

// schemeOf returns the scheme of the namespaces whose tables SQL in a dialect uses.
func schemeOf(dialect string) string { return address.SchemeOf(dialect) }

// dialectAt returns the dialect of a namespace's platform, or an empty string.
func dialectAt(namespace string) string {
	p := naming.PlatformOf(namespace)
	if d := syntax.Lookup(p.Scheme); p.Dialect == "" && d != nil && strings.Contains(namespace, ":") {
		return d.Name
	}
	return p.Dialect
}

// A ballot has the votes of the files in a folder, or of one file.
type ballot struct {
	total map[string]int
	files []map[string]int
}

// decisive is by how many votes one file has to prefer another dialect for its folder to differ from the one around it.
const decisive = 10

// elect returns the dialect of the files, given that of the folder around them. A wrong guess would put
// tables on another platform and so cut their lineage, which is why a few hints are not enough to differ.
func (b *ballot) elect(around string) string {
	best := syntax.Elect(b.total).Name
	clear := slices.ContainsFunc(b.files, func(votes map[string]int) bool { return votes[best]-votes[around] >= decisive })
	if clear && b.total[best] >= 2*b.total[around] {
		return best
	}
	return around
}

// Limits of the sample that electAndParse tries dialects on.
const (
	sampleTexts = 200
	sampleBytes = 32 << 10
)

// electAndParse returns the dialect with the most votes, unless another that has some, or one of the further ones, fails on less
// than half as many of the texts. A column called rownum is no Oracle.
func electAndParse(votes map[string]int, texts []string, further ...string) string {
	failures := func(dialect string) (n int) {
		for i := 0; i < len(texts); i += len(texts)/sampleTexts + 1 {
			if len(texts[i]) <= sampleBytes {
				statements := syntax.Parse(texts[i], syntax.Lookup(dialect)).Statements
				if slices.ContainsFunc(statements, func(s *syntax.Statement) bool { return len(s.Warnings) > 0 }) {
					n++
				}
			}
		}
		return n
	}
	best := syntax.Elect(votes).Name
	fewest := failures(best)
	rivals := slices.Concat(slices.Sorted(maps.Keys(votes)), further)
	slices.SortStableFunc(rivals, func(a, b string) int { return votes[b] - votes[a] })
	for _, rival := range rivals {
		if fewest < 2 {
			break
		}
		if n := failures(rival); 2*n < fewest {
			best, fewest = rival, n
		}
	}
	return best
}

// guessDialects sets the dialect of each file of SQL. Most files have no syntax of a particular one, so folders decide.
func (s *scanner) guessDialects() {
	files := slices.DeleteFunc(slices.Clone(s.files), func(f *file) bool { return f.kind != sqlKind })
	votes, texts := make([]map[string]int, len(files)), make([]string, len(files))
	s.each("", len(files), func(i int) {
		texts[i] = files[i].text
		votes[i], _ = syntax.Votes(texts[i])
		if hasExtension(files[i].path, ".hql", ".hiveql") { // their backticks must not sway the files around them
			delete(votes[i], "bigquery")
		}
	})
	s.readSQLProjects()
	ballots := map[string]*ballot{".": {total: map[string]int{}}}
	for i, f := range files {
		for p := f.path; ; p = path.Dir(p) {
			if ballots[p] == nil {
				ballots[p] = &ballot{total: map[string]int{}}
			}
			ballots[p].files = append(ballots[p].files, votes[i])
			for dialect, n := range votes[i] {
				ballots[p].total[dialect] += n
			}
			if p == "." {
				break
			}
		}
	}
	top := s.settings.of(".")
	if s.dialect = cmp.Or(top.Dialect, dialectAt(mainNamespace(top.Namespaces))); s.dialect == "" {
		s.dialect = electAndParse(ballots["."].total, texts)
		if s.dialect == "ansi" {
			s.dialect = cmp.Or(s.dialectOfPrograms(), s.dialect)
		}
	}
	elected := map[string]string{".": s.dialect}
	var dialectOf func(p string) string
	dialectOf = func(p string) string {
		if elected[p] == "" {
			elected[p] = ballots[p].elect(cmp.Or(namedDialect(p, ballots[p]), dialectOf(path.Dir(p))))
		}
		return elected[p]
	}
	for _, f := range files {
		r := s.settings.of(f.path)
		if f.dialect = r.Dialect; f.dialect == "" && mainNamespace(r.Namespaces) != mainNamespace(top.Namespaces) {
			f.dialect = dialectAt(mainNamespace(r.Namespaces))
		}
		if f.dialect == "" && s.sqlProjectOf(f.path) != nil {
			f.dialect = "tsql"
		}
		f.dialect = cmp.Or(f.dialect, dialectOf(f.path))
	}
}

// namedDialect returns the dialect that the name of a folder or the extension of a file tells, or an empty string.
func namedDialect(p string, b *ballot) string {
	name := strings.ToLower(path.Base(p))
	if extension := path.Ext(name); IsSQL(name) && len(b.files) == 1 {
		if hasExtension(name, plsqlExtensions...) {
			return "oracle"
		}
		return map[string]string{".hql": "hive", ".hiveql": "hive", ".psql": "postgres", ".pgsql": "postgres", ".bqsql": "bigquery",
			".tsql": "tsql"}[extension]
	}
	return dialectInName(name)
}

// dialectInName returns the one dialect that the words of a name in lower case tell, or an empty string.
func dialectInName(name string) string {
	found := ""
	for _, word := range strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		if strings.HasSuffix(word, "sqlite") { // the names of Go's packages have no separators
			word = "sqlite"
		}
		d := syntax.Lookup(word)
		switch {
		case word == "to" || word == "from": // the tables of mysql_to_hive are not in MySQL
			return ""
		case d == nil || d.Name != word && !slices.Contains([]string{"postgresql", "mariadb", "sqlserver", "mssql", "athena", "presto"}, word):
		case found != "":
			return ""
		default:
			found = d.Name
		}
	}
	return found
}

// reportDialects says which dialects have been guessed for the files that no client runs.
func (s *scanner) reportDialects(roots []*root) {
	counts := map[string]int{}
	for _, r := range roots {
		if r.file.kind == sqlKind && s.settings.of(r.file.path).Dialect == "" {
			counts[r.file.dialect]++
		}
	}
	var parts []string
	for _, d := range slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }) {
		parts = append(parts, fmt.Sprintf("%s in %s", d, plural(counts[d], "file")))
	}
	if len(parts) > 0 {
		s.guess("the SQL dialect was detected as %s (override with --dialect)", strings.Join(parts, ", "))
	}
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// DialectOfModels guesses the dialect of a project that states none, from the SQL of its models.
func DialectOfModels(texts []string) string {
	total := map[string]int{}
	for i := 0; i < len(texts); i += len(texts)/sampleTexts + 1 {
		votes, _ := syntax.Votes(texts[i])
		for dialect, count := range votes {
			total[dialect] += count
		}
	}
	return electAndParse(total, texts, "snowflake", "bigquery", "postgres", "spark")
}
