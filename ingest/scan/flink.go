package scan

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
)

// A declaration is the statement that gives a table or a catalog of Flink its options.
type declaration struct {
	file, text string
	// like is the table that it takes from, or empty.
	like string
}

// declarations has those of all files, by the last part of the name. That of a catalog ends with a dot.
type declarations map[string][]declaration

// shareDeclarations gives each script of Flink the declarations of the tables and catalogs that it uses and does not declare.
// Jobs get them from a file that the SQL client reads first, or from a catalog that keeps them.
func (s *scanner) shareDeclarations() {
	type use struct {
		step  *task.Step
		lacks []string
	}
	var uses []use
	all := declarations{}
	for _, j := range s.jobs {
		for i := range j.steps {
			if step := &j.steps[i]; step.Dialect == "flink" && step.SQL != "" {
				uses = append(uses, use{step, all.add(step)})
			}
		}
	}
	for _, u := range uses {
		var texts []string
		var include func(name string)
		include = func(name string) {
			d, ok := all.choose(name, u.step.File)
			if !ok || slices.Contains(texts, d.text) {
				return
			}
			texts = append(texts, d.text)
			s.guess("Flink tables in %s are assumed to be the ones declared in %s", path.Join(s.name, path.Dir(u.step.File)), d.file)
			include(d.like)
		}
		for _, name := range u.lacks {
			include(name)
		}
		if slices.Reverse(texts); texts != nil { // a table follows the one that it is like
			u.step.Prepend(strings.Join(texts, ";\n") + ";")
		}
	}
}

// add adds the declarations in a step, and returns the names that it uses without declaring them.
func (all declarations) add(step *task.Step) (lacks []string) {
	a := sql.Analyze(step.SQL, sql.Options{Dialect: step.Dialect, Connectors: true})
	own := map[string]bool{}
	for _, statement := range a.Statements {
		d, name := declaration{file: step.File, text: strings.TrimRight(statement.In(a.Text), "; \t\r\n")}, ""
		switch x := statement.Tree.Body.(type) {
		case *syntax.Other:
			if x.Options != nil {
				name = x.Name + "."
			}
		case *syntax.CreateTable:
			isDeclared := func(t *sql.Table) bool { return t.Name == lastName(x.Name) }
			if x.Query == nil && slices.ContainsFunc(a.Declared, isDeclared) {
				name, d.like = lastName(x.Name), lastName(x.Like)
			}
		}
		if name != "" {
			own[name], all[name] = true, append(all[name], d)
		}
	}
	for _, c := range a.Changes {
		own[c.Table.Name] = own[c.Table.Name] || c.Verb == "CREATE"
	}
	for _, t := range a.Tables {
		if t.Server == "" && t.Kind == sql.BaseTable && !own[t.Name] {
			lacks = append(lacks, t.Name)
		}
		if t.Server == "" && t.Catalog != "" && !own[t.Catalog+"."] {
			lacks = append(lacks, t.Catalog+".")
		}
	}
	return lacks
}

// lastName returns the last part of a table's name, or an empty string for nil.
func lastName(t *syntax.Table) string {
	if t == nil || len(t.Name.Parts) == 0 {
		return ""
	}
	return t.Name.Parts[len(t.Name.Parts)-1].Text
}

// choose returns the declaration of a name for a file: the one in the nearest folder around it that has any. It returns false if
// there is none, or if those there differ.
func (all declarations) choose(name, file string) (declaration, bool) {
	for folder := path.Dir(file); ; folder = path.Dir(folder) {
		near := slices.DeleteFunc(slices.Clone(all[name]), func(d declaration) bool {
			return folder != "." && !strings.HasPrefix(d.file, folder+"/")
		})
		if len(near) > 0 {
			differs := func(d declaration) bool { return !slices.Equal(strings.Fields(d.text), strings.Fields(near[0].text)) }
			return near[0], !slices.ContainsFunc(near, differs)
		}
		if folder == "." || folder == "/" {
			return declaration{}, false
		}
	}
}

// dataSource matches the declaration of one in Spark.
var dataSource = regexp.MustCompile(`(?i)\btemp(orary)?\s+view\s+\S+\s+using\s`)

// hasConnectors reports whether the SQL of a step may name other servers.
func hasConnectors(step *task.Step) bool {
	return step.Dialect == "flink" && step.SQL != "" || step.Dialect == "spark" && dataSource.MatchString(step.SQL)
}

// addConnected adds the servers that the connectors and catalogs in a step name. The data stores at a server without a host
// become inputs and outputs of the step, so that one is chosen for them as for those of any other. It reports whether the step has
// no tables besides.
func (v *servers) addConnected(step *task.Step) (only bool) {
	a, names, _ := analyzeStep(step, v.name, nil)
	only = true
	for _, t := range a.Tables {
		n, ok := names.DataStore(t)
		if !ok || t.Server == "" {
			only = only && (!ok || t.Kind == sql.PathTable)
			continue
		}
		if v.add(n.Namespace, n.Name); !v.isStandIn(n.Namespace) {
			v.inSQL[n.Namespace] = true
			continue
		}
		if slices.Contains(a.Inputs, t) {
			step.Inputs = append(step.Inputs, task.Dataset{Ref: refOf(n)})
		}
		if slices.Contains(a.Outputs, t) {
			step.Outputs = append(step.Outputs, task.Dataset{Ref: refOf(n)})
		}
	}
	return only
}
