package scan

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/dashboard/tool"
	"headwater/ingest/internal/address"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/ingest/task/parser"
)

var plainName = regexp.MustCompile(`^[\pL_][\pL\d_.]*$`)

// isName reports whether the value of a variable may be that of a database or a table, and is no secret.
func isName(variable, value string) bool {
	return plainName.MatchString(value) && redact.Text(variable+"="+value) == variable+"="+value
}

// mainNamespace returns the first namespace that may have tables, or an empty string.
func mainNamespace(namespaces []string) string {
	for _, n := range namespaces {
		if name, _ := tool.Server(n); name == "" && !naming.IsStorage(n) && naming.PlatformOf(n).Kind == "" {
			return n
		}
	}
	return ""
}

// databaseAt returns the database for a namespace that may have one as its path.
func databaseAt(url string) task.Database {
	namespace, database := naming.Namespace(url)
	// A slash before a schema has become a dot, but the name of Oracle's service has dots of its own.
	scheme := naming.PlatformOf(namespace).Scheme
	if database != "" && (!strings.Contains(database, ".") || scheme == "oracle" && strings.Contains(url, database)) {
		database = graph.CurrentSchema(scheme, database, "")
	}
	return task.Database{Namespace: namespace, Schema: database}
}

// servers are those that the files name, with what is used there.
type servers struct {
	*scanner
	// uses counts by scheme and namespace.
	uses map[string]map[string]int
	// homes has the namespaces in which a database or a path is used, by its scheme and name.
	homes map[[2]string][]string
	// inSQL has the namespaces that the connectors in SQL name.
	inSQL map[string]bool
}

// chooseServers replaces the stand-ins for hosts that a text does not name: by the namespace that the user has given, or by the
// server that other files name.
func (s *scanner) chooseServers(models []*job) {
	named := servers{s, map[string]map[string]int{}, map[[2]string][]string{}, map[string]bool{}}
	needsNone := map[*task.Step]bool{}
	for _, j := range s.jobs {
		for i := range j.steps {
			step := &j.steps[i]
			step.Inputs, step.Outputs = cloned(step.Inputs), cloned(step.Outputs) // the roots keep theirs
			needsNone[step] = hasConnectors(step) && named.addConnected(step)
			named.add(step.Database.Namespace, step.Database.Schema)
			eachRef(step, func(r *task.Ref) { named.add(r.Namespace, r.Name) })
		}
	}
	// The profile of a project names a server for a platform that has no other.
	isNamed := maps.Clone(named.uses)
	for _, j := range models {
		if at := j.steps[0].Database; isNamed[naming.PlatformOf(at.Namespace).Scheme] == nil {
			named.add(at.Namespace, at.Schema)
		}
	}
	// SQL that names no database of a known server runs where the other SQL in its dialect does, if that is one place.
	byDialect, split := map[string]string{}, map[string]bool{}
	for _, j := range s.jobs {
		for _, step := range j.steps {
			if database := named.telling(&step); database != "" && named.isStandIn(step.Database.Namespace) {
				server := func(database string) []string { return named.homes[home(step.Database.Namespace, database)] }
				other := byDialect[step.Dialect]
				split[step.Dialect] = split[step.Dialect] || other != "" && !slices.Equal(server(other), server(database))
				byDialect[step.Dialect] = database
			}
		}
	}
	maps.DeleteFunc(byDialect, func(dialect, _ string) bool { return split[dialect] })
	for _, j := range s.jobs {
		rule := s.settings.of(j.File)
		for i := range j.steps {
			step := &j.steps[i]
			eachRef(step, func(r *task.Ref) { r.Namespace = named.choose(&rule, r.Namespace, r.Name).Namespace })
			if step.SQL == "" || needsNone[step] {
				continue
			}
			if step.Database.Schema == hiveDefault && !strings.Contains(step.SQL, hiveDefault+".") {
				step.Database.Schema = "" // a client's own settings may choose another
			}
			at := named.choose(&rule, step.Database.Namespace, cmp.Or(named.telling(step), byDialect[step.Dialect]))
			schema := rule.Schema
			if j.Type != sqlKind && named.isSchemaElsewhere(&rule, at.Namespace) {
				schema = ""
			}
			step.Database = task.Database{Namespace: at.Namespace, Schema: cmp.Or(step.Database.Schema, inDatabase(at, schema))}
			if schemeOf(step.Dialect) == "hive" {
				step.SQL = parser.QualifyPaths(step.SQL, func(folder string) string {
					return named.choose(&rule, parser.StandIn("hdfs", s.name), folder).Namespace
				})
			}
		}
	}
}

// isSchemaElsewhere reports whether the folder's setting schema names a database that the files or the settings have
// only on other platforms than that of a namespace.
func (v *servers) isSchemaElsewhere(r *rule, namespace string) bool {
	database, _, isQualified := strings.Cut(strings.ToLower(r.Schema), ".")
	if !isQualified || r.Schema != v.settings.Schema {
		return false
	}
	var schemes []string
	for at := range v.homes {
		if at[1] == database {
			schemes = append(schemes, at[0])
		}
	}
	urls := slices.Clone(r.Namespaces)
	for name, value := range r.Variables {
		if strings.HasPrefix(name, "AIRFLOW_CONN_") {
			urls = append(urls, value)
		}
	}
	for _, url := range urls {
		at := databaseAt(url)
		if key := home(at.Namespace, at.Schema); key[1] == database {
			schemes = append(schemes, key[0])
		}
	}
	family := address.Family(naming.PlatformOf(namespace).Scheme)
	return schemes != nil && !slices.ContainsFunc(schemes, func(scheme string) bool { return address.Family(scheme) == family })
}

// hiveDefault is the current database of Hive, unless one is chosen.
const hiveDefault = "default"

// telling returns the first database in the SQL of a step that tells its server, because only one is known to have it. It
// returns an empty string if there is none, or no choice of servers.
func (v *servers) telling(step *task.Step) string {
	if step.SQL == "" || len(v.uses[naming.PlatformOf(step.Database.Namespace).Scheme]) < 2 {
		return ""
	}
	tells := func(database string) bool { return len(v.homes[home(step.Database.Namespace, database)]) == 1 }
	if tells(step.Database.Schema) {
		return step.Database.Schema
	}
	found := ""
	for _, s := range syntax.Parse(step.SQL, syntax.Lookup(step.Dialect)).Statements {
		syntax.Inspect(s, func(n syntax.Node) bool {
			if database := databaseIn(n); found == "" && database != "" && tells(database) {
				found = database
			}
			return found == ""
		})
	}
	return found
}

// databaseIn returns the first part of a qualified table, or the database of USE.
func databaseIn(n syntax.Node) string {
	switch x := n.(type) {
	case *syntax.Table:
		if len(x.Name.Parts) > 1 {
			return x.Name.Parts[0].Text
		}
	case *syntax.Use:
		if len(x.Name.Parts) > 0 {
			return x.Name.Parts[0].Text
		}
	}
	return ""
}

// inDatabase returns the current schema: the given one within the database of at, or else that of at.
func inDatabase(at task.Database, schema string) string {
	if dot := strings.LastIndexByte(at.Schema, '.'); dot >= 0 && schema != "" && !strings.Contains(schema, ".") {
		return at.Schema[:dot+1] + schema
	}
	return cmp.Or(schema, at.Schema)
}

// home returns the key of servers.homes for a name in a namespace.
func home(namespace, name string) [2]string {
	if !naming.IsStorage(namespace) {
		name, _, _ = strings.Cut(strings.ToLower(name), ".")
	}
	return [2]string{naming.PlatformOf(namespace).Scheme, name}
}

func (v *servers) isStandIn(namespace string) bool {
	return namespace == parser.StandIn(naming.PlatformOf(namespace).Scheme, v.name)
}

func (v *servers) add(namespace, name string) {
	if namespace == "" || v.isStandIn(namespace) || v.programs.IsApart(namespace) {
		return
	}
	at := home(namespace, name)
	if v.programs.IsSourceOf(namespace, parser.StandIn(at[0], v.name)) {
		return
	} else if v.uses[at[0]] == nil {
		v.uses[at[0]] = map[string]int{}
	}
	v.uses[at[0]][namespace]++
	if !slices.Contains(v.homes[at], namespace) {
		v.homes[at] = append(v.homes[at], namespace)
	}
}

// choose returns where a name is. That is its namespace, unless this is a stand-in.
func (v *servers) choose(r *rule, namespace, name string) task.Database {
	at := home(namespace, name)
	scheme := at[0]
	if given, ok := v.given(r, scheme); ok && (v.isStandIn(namespace) || given.Namespace == namespace) {
		return given
	}
	if !v.isStandIn(namespace) || scheme == namespace {
		return task.Database{Namespace: v.cluster(namespace)}
	}
	if scheme == "trino" && v.uses[scheme] == nil { // Presto has a scheme of its own, and the same dialect
		at[0] = "presto"
	}
	all := slices.Sorted(maps.Keys(v.uses[at[0]]))
	all = slices.DeleteFunc(all, func(n string) bool { return v.cluster(n) != n })
	switch {
	case len(v.homes[at]) == 1 && name != "":
		namespace = v.cluster(v.homes[at][0])
	case len(all) == 1 || len(all) > 1 && scheme == "hdfs":
		namespace = slices.MaxFunc(all, func(a, b string) int { return v.uses[scheme][a] - v.uses[scheme][b] })
	default:
		v.guess("no file specifies the %s server, so the placeholder %s is used (set the real address with --namespace)", scheme, namespace)
		return task.Database{Namespace: namespace}
	}
	v.guess("%s names without a host are assumed to be on %s, which other files use (override with --namespace)", scheme, namespace)
	return task.Database{Namespace: namespace}
}

// cluster returns one name for all that the files have for the server of a namespace. One in SQL counts, since a region reads that as it
// is written. Otherwise it is the longest that is not local.
func (v *servers) cluster(namespace string) string {
	if v.inSQL[namespace] {
		return namespace
	}
	best := namespace
	for _, other := range slices.Sorted(maps.Keys(v.uses[naming.PlatformOf(namespace).Scheme])) {
		order := cmp.Or(graph.CompareBools(v.inSQL[other], v.inSQL[best]), graph.CompareBools(isLocal(best), isLocal(other)),
			len(other)-len(best), strings.Compare(best, other))
		if order > 0 && v.isSameServer(namespace, other) {
			best = other
		}
	}
	if best != namespace {
		v.guess("%s is treated as %s because they share a broker or a Docker Compose service", namespace, best)
	}
	return best
}

// given returns the namespace that the user has given for a platform. One of a platform that no file's SQL is for counts for most
// of the SQL.
func (s *scanner) given(r *rule, scheme string) (task.Database, bool) {
	for _, n := range r.Namespaces {
		if naming.PlatformOf(n).Scheme == scheme {
			return databaseAt(n), true
		}
	}
	main := mainNamespace(r.Namespaces)
	return databaseAt(main), main != "" && scheme == schemeOf(cmp.Or(r.Dialect, s.dialect))
}

// eachRef calls f with all names of data stores in the inputs and outputs of a step.
func eachRef(step *task.Step, f func(*task.Ref)) {
	sources := func(list []task.Source) {
		for i := range list {
			f(&list[i].Ref)
		}
	}
	for _, list := range [...][]task.Dataset{step.Inputs, step.Outputs} {
		for i := range list {
			f(&list[i].Ref)
			sources(list[i].From)
			for _, c := range list[i].Columns {
				sources(c.From)
			}
		}
	}
}

func cloned(list []task.Dataset) []task.Dataset {
	list = slices.Clone(list)
	for i := range list {
		d := &list[i]
		d.From, d.Columns = slices.Clone(d.From), slices.Clone(d.Columns)
		for j := range d.Columns {
			d.Columns[j].From = slices.Clone(d.Columns[j].From)
		}
	}
	return list
}
