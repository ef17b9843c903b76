package migration

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
)

// A changelogs reads those of Liquibase.
type changelogs struct {
	*reader
	// roots has the parsed files. One that is not valid has nil.
	roots map[string]*element
	// isRead has the files whose steps have been added.
	isRead     map[string]bool
	properties map[string]string
	// expanded is the length of all values that have replaced properties.
	expanded int
}

// readLiquibase adds a step for each changeset, in the order in which the changelogs include them.
func (r *reader) readLiquibase() {
	c := &changelogs{reader: r, roots: map[string]*element{}, isRead: map[string]bool{}}
	c.properties = map[string]string{}
	var files []string
	isIncluded := map[string]bool{}
	for _, file := range r.candidates(isChangelog) {
		if strings.Contains("/"+file, "/src/test/") {
			continue
		}
		if root := c.root(file); root != nil {
			files = append(files, file)
			for _, e := range root.children {
				for _, other := range c.included(file, e) {
					isIncluded[other] = true
				}
			}
		}
	}

	// Files that include each other in a circle come last.
	for _, file := range files {
		if !isIncluded[file] {
			c.read(file)
		}
	}
	for _, file := range files {
		c.read(file)
	}
}

// root returns a parsed changelog, or nil. One that is not valid gets a step with a problem.
func (c *changelogs) root(file string) *element {
	root, isParsed := c.roots[file]
	if isParsed {
		return root
	}
	root, err := parseChangelog(file, c.files[file])
	if err != nil {
		c.addProblem(file, 1, c.files[file], "the changelog of Liquibase is not valid: "+err.Error())
	}
	c.roots[file] = root
	return root
}

func (c *changelogs) addProblem(file string, line int, source, problem string) {
	c.add(file, source, &script{problem: problem, problemLine: line})
}

// included returns the files that an element of a changelog includes.
func (c *changelogs) included(from string, e *element) (files []string) {
	switch e.name {
	case "include":
		if file := c.locate(e.attributes["file"], from, e); file != "" {
			return []string{file}
		}
	case "includeAll":
		folder := strings.Trim(path.Clean(withoutScheme(e.attributes["path"])), "/")
		if e.attributes["relativeToChangelogFile"] == "true" {
			folder = path.Join(path.Dir(from), folder)
		}
		var folders []string
		for _, file := range c.paths {
			if at := strings.LastIndex("/"+file, "/"+folder+"/"); at >= 0 {
				folders = append(folders, file[:at+len(folder)]+"/")
			}
		}
		at := nearest(folders, from)
		for i := 0; at >= 0 && i < len(c.paths); i++ {
			file := c.paths[i]
			isRunnable := extension(file) == ".sql" || isChangelog(file, c.files[file])
			if strings.HasPrefix(file, folders[at]) && file != from && isRunnable {
				files = append(files, file)
			}
		}
	}
	return files
}

func withoutScheme(name string) string {
	return strings.TrimPrefix(strings.TrimPrefix(strings.ReplaceAll(name, `\`, "/"), "classpath*:"), "classpath:")
}

// locate returns the file that an element names, or an empty string.
func (c *changelogs) locate(name, from string, e *element) string {
	name = withoutScheme(name)
	if e.attributes["relativeToChangelogFile"] != "true" {
		// The search path has a folder above the changelog more often than any other.
		for folder := path.Dir(path.Dir(from)); folder != "." && folder != "/"; folder = path.Dir(folder) {
			if _, exists := c.files[path.Join(folder, name)]; exists {
				return path.Join(folder, name)
			}
		}
	}
	return c.find(name, from)
}

// read adds the steps of a changelog and of those that it includes.
func (c *changelogs) read(file string) {
	if c.isRead[file] || c.ctx.Err() != nil {
		return
	}
	c.isRead[file] = true
	root := c.root(file)
	if root == nil {
		return
	}
	if extension(file) == ".sql" && slices.ContainsFunc(root.children, isRepeatable) {
		return
	}
	c.used[file] = true
	if err := c.readElements(file, root); err != nil {
		c.addProblem(file, 1, c.files[file], err.Error())
	}
}

// isRepeatable reports whether a changeset runs again when it is edited. Its file of SQL is then an ordinary script,
// which defines what it has in it.
func isRepeatable(set *element) bool {
	return set.attributes["runOnChange"] == "true" || set.attributes["runAlways"] == "true"
}

// guessDialect returns that of the files of SQL around the changelogs of two revisions, or nil if they don't tell.
func guessDialect(files, other map[string]string) *syntax.Dialect {
	const enough = 256 << 10 // bytes
	var sample []string
	for _, revision := range []map[string]string{files, other} {
		for file, text := range revision {
			folders := strings.Split(path.Dir(file), "/")
			if extension(file) == ".sql" && (isChangelog(file, text) || slices.ContainsFunc(folders, isFolderOfTool)) {
				sample = append(sample, text)
			}
		}
	}
	slices.Sort(sample) // both revisions must get the same result
	text := strings.Join(slices.Compact(sample), ";\n")
	if d, _ := syntax.Guess(text[:min(len(text), enough)]); d.Name != "ansi" {
		return d
	}
	return nil
}

func (c *changelogs) readElements(file string, root *element) (err error) {
	defer budget.Catch(&err)
	for _, e := range root.children {
		switch e.name {
		case "property":
			if _, isSet := c.properties[e.attributes["name"]]; !isSet && c.appliesHere(e) {
				c.properties[e.attributes["name"]] = c.expand(e.attributes["value"])
			}
		case "changeSet":
			c.readChangeSet(file, e)
		case "include", "includeAll":
			c.include(file, e)
		case "preConditions", "removeChangeSetProperty", "logicalFilePath", "objectQuotingStrategy", "context":
		default:
			c.addProblem(file, e.line, e.summary(), "the element "+e.name+" is not known")
		}
	}
	return nil
}

func (c *changelogs) include(from string, e *element) {
	e.attributes["file"], e.attributes["path"] = c.expand(e.attributes["file"]), c.expand(e.attributes["path"])
	files := c.included(from, e)
	if e.name == "include" && len(files) == 0 {
		c.addProblem(from, e.line, e.summary(), "the included file "+e.attributes["file"]+" was not found")
	}
	for _, file := range files {
		if isAmong(extension(file), ".xml .yaml .yml .json .sql") {
			c.read(file)
		} else {
			c.addProblem(file, 1, c.files[file], "the format of this changelog is not supported")
		}
	}
}

// appliesHere reports whether the attribute dbms of an element includes the database.
func (c *changelogs) appliesHere(e *element) bool {
	names := strings.Fields(strings.ToLower(strings.ReplaceAll(e.attributes["dbms"], ",", " ")))
	isPositive := func(name string) bool { return !strings.HasPrefix(name, "!") }
	if slices.Contains(names, "!"+c.vendor()) {
		return false
	}
	isNamed := slices.Contains(names, c.vendor()) || slices.Contains(names, "all")
	return isNamed || !slices.ContainsFunc(names, isPositive)
}

// expand replaces the properties in a text that have values. It panics with a *budget.Error beyond a limit.
func (c *changelogs) expand(text string) string {
	var b strings.Builder
	for {
		before, rest, hasStart := strings.Cut(text, "${")
		name, after, hasEnd := strings.Cut(rest, "}")
		if !hasStart || !hasEnd {
			break
		}
		value, isSet := c.properties[name]
		if !isSet {
			value = "${" + name + "}"
		}
		c.expanded += len(value)
		budget.Task.Output.Enforce(c.expanded)
		b.WriteString(before + value)
		text = after
	}
	return b.String() + text
}

func (c *changelogs) readChangeSet(file string, set *element) {
	s := &script{dialect: c.dialect}
	for _, rollback := range set.all("rollback") {
		c.skipRollback(file, rollback)
	}
	if !c.appliesHere(set) || set.attributes["ignore"] == "true" {
		return
	}
	for _, e := range set.children {
		if e.name == "sqlFile" && isRepeatable(set) {
			continue
		}
		s.line = e.line
		(&change{c, e, file, s}).translate()
	}
	c.add(file, set.summary(), s)
}

// skipRollback keeps the files that only a rollback runs from being taken for scripts.
func (c *changelogs) skipRollback(from string, e *element) {
	if name := cmp.Or(e.attributes["path"], e.attributes["file"]); name != "" {
		if file := c.locate(name, from, e); file != "" {
			c.used[file] = true
		}
	}
	for _, child := range e.children {
		c.skipRollback(from, child)
	}
}
