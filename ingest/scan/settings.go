package scan

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/ingest/internal/pathpattern"
	"headwater/ingest/internal/rules"
	"headwater/ingest/internal/vars"
	"headwater/ingest/redact"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task/parser"
	"headwater/internal/accept"
	"headwater/internal/budget"
	"headwater/internal/usertext"
)

// SettingsFile is the optional file in the root of a folder that overrides guesses.
const SettingsFile = ".headwater.yml"

// Options say how a folder is read. They override its SettingsFile.
type Options struct {
	// Name is the namespace of the tasks.
	Name string
	// Namespaces are those of the platforms that the files use without naming a host. Each may have a database as its path.
	Namespaces []string
	// Dialect is that of all files of SQL.
	Dialect   string
	Variables map[string]string
	// Commit, unless empty, takes the place of HEAD in links to files.
	Commit string
	// Repeated is set if the folder is read again and again. The SQL of dbt's models is then rendered from their source wherever that is
	// possible, since each command of dbt leaves another part of them compiled.
	Repeated bool
	// Known, unless nil, has data stores that other sources describe. It counts where no file does, and is called concurrently.
	Known parser.Catalog
	// Cache, unless nil, lets scans of the same files with the same options share their analyses of SQL.
	Cache *Cache
	// Progress, unless nil, is called as the files are read and analyzed. It is called concurrently.
	Progress func(step string, done, total int)
}

// Check returns an error if an option is invalid.
func (o *Options) Check() error { return checkDialect(o.Dialect) }

func checkDialect(name string) error {
	if name != "" && syntax.Lookup(name) == nil {
		return fmt.Errorf("the dialect %q is not known", name)
	}
	return nil
}

// settings are the contents of a SettingsFile.
type settings struct {
	Name string `yaml:"name"`
	// URL precedes the paths of files in links.
	URL     string         `yaml:"url"`
	Exclude []string       `yaml:"exclude"`
	Accept  []accept.Entry `yaml:"accept"`
	// Queries are patterns for the paths of bare queries, with the names of their tables.
	Queries List `yaml:"queries"`
	// Encoding is that of the files that are not in Unicode and declare none.
	Encoding string `yaml:"encoding"`
	// Include has the paths of files with further rules. Both are read by readRules.
	Include yaml.Node `yaml:"include"`
	Rules   yaml.Node `yaml:"rules"`
	rule    `yaml:",inline"`
	Paths   []struct {
		Match    string `yaml:"match"`
		Encoding string `yaml:"encoding"`
		rule     `yaml:",inline"`
	} `yaml:"paths"`

	patterns, excluded, targets []*regexp.Regexp
	// options are those of the command, which count most.
	options rule
	// implied has the rules that follow from the projects around some files, and count least.
	implied map[string]rule
}

// A rule says how some files are read.
type rule struct {
	Namespaces List     `yaml:"namespace"`
	Dialect    string   `yaml:"dialect"`
	Schema     string   `yaml:"schema"`
	Variables  vars.Set `yaml:"variables"`
	// VariableFiles have further variables, which readVariables adds.
	VariableFiles List `yaml:"variables_from"`
}

// A List is a list in YAML that may be written as its only element.
type List []string

// UnmarshalYAML implements yaml.Unmarshaler.
func (l *List) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.ScalarNode {
		*l = List{n.Value}
		return nil
	}
	return n.Decode((*[]string)(l))
}

var unknownSetting = regexp.MustCompile(`field (\S+) not found in type \S+.*`)

// parseSettings reads a SettingsFile, which may be empty.
func parseSettings(text string) (*settings, error) {
	if err := budget.YAML(text); err != nil {
		return nil, fmt.Errorf("%s %w", SettingsFile, err)
	}
	s := new(settings)
	d := yaml.NewDecoder(strings.NewReader(budget.QuoteYAML(text)))
	d.KnownFields(true)
	err := rules.ExplainYAML(text, d.Decode(s))
	if errors.Is(err, io.EOF) {
		err = nil
	}
	err = cmp.Or(err, rules.CheckOneDocument(text))
	patterns := slices.Concat(s.Exclude, s.Queries)
	for _, p := range s.Paths {
		patterns = append(patterns, p.Match)
	}
	if err := budget.Patterns.Check(len(strings.Join(patterns, " "))); err != nil {
		return nil, fmt.Errorf("%s %w", SettingsFile, err)
	}
	err = cmp.Or(err, checkDialect(s.Dialect), usertext.CheckEncoding(s.Encoding), accept.Check(s.Accept))
	for i, p := range s.Paths {
		if err = cmp.Or(err, checkDialect(p.Dialect), usertext.CheckEncoding(p.Encoding)); err == nil && p.Match == "" {
			err = fmt.Errorf("element %d of paths has no match", i+1)
		}
		s.patterns = append(s.patterns, pathpattern.Compile(p.Match))
	}
	for _, pattern := range s.Queries {
		target, wrong := parseTargetPattern(pattern)
		s.targets, err = append(s.targets, target), cmp.Or(err, wrong)
	}
	for _, pattern := range s.Exclude {
		s.excluded = append(s.excluded, pathpattern.Compile(strings.TrimPrefix(pattern, "!")))
	}
	if err != nil {
		reason := strings.Join(strings.Fields(unknownSetting.ReplaceAllString(err.Error(), "unknown setting $1")), " ")
		return nil, fmt.Errorf("%s: %s", SettingsFile, redact.Text(strings.TrimPrefix(reason, "yaml: unmarshal errors: ")))
	}
	return s, nil
}

// excludes reports whether a file is left out. The last pattern that matches decides, and one with ! keeps the file.
func (s *settings) excludes(file string) bool {
	for i, p := range slices.Backward(s.excluded) {
		if p.MatchString(file) {
			return !strings.HasPrefix(s.Exclude[i], "!")
		}
	}
	return false
}

// excludesAll reports whether a file is left out, or all that a folder may have. A name with an extension is a file's.
func (s *settings) excludesAll(name string) bool {
	if path.Ext(name) != "" {
		return s.excludes(name)
	}
	keepsSome := slices.ContainsFunc(s.Exclude, func(pattern string) bool { return strings.HasPrefix(pattern, "!") })
	return !keepsSome && (s.excludes(name) || s.excludes(name+"/"))
}

// Encodings returns a function that gives the encoding that the SettingsFile among some files sets for a path, or an
// empty string. Invalid settings set none; the functions that scan the files report them.
func Encodings(files Files) func(path string) string {
	text, _, _ := files.text(SettingsFile)
	s, _ := parseSettings(text)
	return s.encodingOf
}

// encodingOf returns the encoding that is set for a file, or an empty string. s may be nil.
func (s *settings) encodingOf(file string) string {
	if s == nil {
		return ""
	}
	for i, p := range slices.Backward(s.Paths) {
		if p.Encoding != "" && s.patterns[i].MatchString(file) {
			return p.Encoding
		}
	}
	return s.Encoding
}

// targetOf returns the table that the first pattern in Queries gives a file, or an empty string.
func (s *settings) targetOf(file string) string {
	for _, pattern := range s.targets {
		if m := pattern.FindStringSubmatch(file); m != nil {
			return strings.Join(m[1:], ".")
		}
	}
	return ""
}

// forbidsTargets reports whether Queries is an empty list, which says that no bare query fills a table.
func (s *settings) forbidsTargets() bool { return s.Queries != nil && len(s.Queries) == 0 }

// of returns the rule for a file. The options come first, then the last rule that matches.
func (s *settings) of(file string) rule {
	r := s.implied[file].overriddenBy(&s.rule)
	for i, p := range s.patterns {
		if p.MatchString(file) {
			r = r.overriddenBy(&s.Paths[i].rule)
		}
	}
	return r.overriddenBy(&s.options)
}

func (r rule) overriddenBy(top *rule) rule {
	values := vars.Set{}
	maps.Copy(values, r.Variables)
	for name, value := range top.Variables {
		values[name] = redact.Variable(name, value)
	}
	return rule{slices.Concat(top.Namespaces, r.Namespaces), cmp.Or(top.Dialect, r.Dialect), cmp.Or(top.Schema, r.Schema), values, nil}
}
