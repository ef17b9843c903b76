package program

// This file finds the data stores and the connections of a call that rules describe.

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/internal/rules"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// A storeName is the name of a table, or the path of a file.
type storeName struct {
	value  eval.Value
	isPath bool
	// resolved is its data store, or nil before [side.resolve].
	resolved *task.Ref
}

func (c *ruleCall) names(templates []*rules.Template) (list []storeName) {
	for _, t := range templates {
		for _, v := range c.expand(t, c.produced) {
			v = c.rendered(v)
			text := c.r.m.Text(v)
			if text == "" { // a condition in the template leaves this call out
				continue
			}
			rest, isFile := strings.CutPrefix(text, "file:")
			if isFile && !strings.HasPrefix(rest, "/") { // the template has produced the mark
				v = rest
			}
			isFile = isFile || t.IsFile
			isPath := isFile || strings.Contains(text, "/") || dataFile.MatchString(text)
			list = append(list, storeName{value: v, isPath: isPath})
		}
	}
	return list
}

// A side is where a call reads or writes: a connection, or the session of Spark.
type side struct {
	*connection
	isSpark bool
}

// ref returns the data store with a name. It is empty if too little of that is known.
func (s side) ref(n storeName) task.Ref {
	if n.resolved != nil {
		return *n.resolved
	}
	r := s.r
	scheme, _, isURL := strings.Cut(r.m.Text(n.value), "://")
	switch p := naming.PlatformOf(scheme); {
	case isURL && (p.Dialect != "" || p.Kind != ""):
		return append(r.assets(&asset{uris: []eval.Value{n.value}}), task.Ref{})[0]
	case strings.Contains(r.m.Text(n.value), "{"): // a template that was not rendered
		r.problem(problem.DynamicName.New("table", r.text(n.value)))
		return task.Ref{}
	case n.isPath:
		return r.file(n.value)
	case s.db.Namespace == "bigquery":
		return (&bigQuery{connection: s.connection}).table(n.value)
	}
	return r.table(s.db, n.value)
}

// resolve returns some names so that they are not resolved again, and their data stores.
func (s side) resolve(names []storeName) (resolved []storeName, refs []task.Ref) {
	for _, n := range names {
		ref := s.ref(n)
		n.resolved = &ref
		resolved, refs = append(resolved, n), append(refs, ref)
	}
	return resolved, refs
}

// isSame reports whether two sides are one database. Connections with different IDs may be different servers.
func (s side) isSame(other side) bool { return s.target == other.target && s.id == other.id }

// rowsIn returns a value with the rows of some data stores, which know the connection that they come through.
func (s side) rowsIn(tables ...task.Ref) *eval.Unknown {
	u := s.r.rowsIn(tables...)
	for i, rows := range u.Rows {
		source := rows.(Source)
		source.Database, source.id = s.db, s.id
		u.Rows[i] = source
	}
	return u
}

// qualified returns the name of a table of Spark with the schema of the side, unless it has one.
func (s side) qualified(name string) string {
	if s.db.Schema == "" || strings.Contains(name, ".") {
		return name
	}
	return s.db.Schema + "." + name
}

// connections returns the sides on which the call reads and writes.
func (c *ruleCall) connections() (from, to side) {
	var source, target string
	if c.operator != nil {
		source, target = c.operator.systems()
	}
	to = c.connect(target, c.first(c.Connection))
	from = to
	if id := c.first(c.SourceConnection); id != nil || source != target {
		from = c.connect(source, either(id, c.first(c.Connection)))
		if !c.isBuiltIn && id != nil && from.db.Namespace != to.db.Namespace {
			c.r.noteSource(from.db.Namespace, to.db.Namespace)
		}
	}
	if schema := c.r.text(c.first(c.Schema)); schema != "" && !isUnknown(schema) {
		if !strings.Contains(schema, ".") { // the database stays
			schema = to.db.Schema[:strings.LastIndexByte(to.db.Schema, '.')+1] + schema
		}
		to.db.Schema = schema
	}
	return from, to
}

// connect returns the side for a connection, a URL, the name of a platform or an ID of Airflow. If that is nil, it is
// the one that the call most likely uses. class may name the platform.
func (c *ruleCall) connect(class string, given eval.Value) side {
	r := c.r
	spark := side{&connection{r: r, target: r.sparkTarget(), rows: &eval.Unknown{}}, c.kind == rules.Function}
	around := append(c.args.Values(), c.self)
	id, isText := eval.Known(given).(string)
	switch {
	case id == "spark":
		return spark
	case isText && platformOf(id) == strings.ToLower(id):
		return side{connection: r.airflowConnection(id, nil, nil)}
	case isText && !strings.Contains(id, "://"):
		return side{connection: r.airflowConnection(class, id, nil)}
	case isText || isConnection(given):
		return side{connection: r.connectionAmong([]eval.Value{given}).cursor()}
	case c.ownConnectionID(class) != nil:
		return side{connection: r.airflowConnection(class, c.rendered(c.ownConnectionID(class)), nil)}
	case c.operator != nil:
		return side{connection: c.operator.connection(class)}
	case slices.ContainsFunc(around, isConnection):
		return side{connection: r.connectionAmong(around[slices.IndexFunc(around, isConnection):]).cursor()}
	case c.kind == rules.Function && (slices.ContainsFunc(around, isFrame) || r.usesSpark()):
		return spark
	}
	return side{connection: r.connectionAmong(nil)}
}

// ownConnectionID returns the ID that an operator of the user's own gets from its constructor or from default_args, or
// nil. Defaults for other systems are common, so only one for a database counts, and only if there is no second.
func (c *ruleCall) ownConnectionID(class string) eval.Value {
	o := c.operator
	if o == nil || c.isBuiltIn {
		return nil
	} else if id := connectionID(c.args.Keywords); id != nil && c.self != nil {
		return id
	} else if platformOf(class) != "" || either(connectionID(o.args.Keywords), o.setting("conn_id")) != nil {
		return nil
	}
	var names []string
	for _, defaults := range o.defaults() {
		for _, k := range c.r.keywords(defaults) {
			if strings.HasSuffix(k.Name, "conn_id") && platformOf(k.Name) != "" && !slices.Contains(names, k.Name) {
				names = append(names, k.Name)
			}
		}
	}
	if len(names) != 1 {
		return nil
	}
	return o.setting(names[0])
}

func isConnection(v eval.Value) bool {
	if instance, ok := v.(*eval.Instance); ok {
		v = instance.Base
	}
	switch v.(type) {
	case *connection, *bigQuery:
		return true
	}
	return false
}

func (r *reader) usesSpark() bool {
	return r.mentions("spark") || r.mentions("Spark") || isOfDatabricks(r.program.Text)
}

// plainPart matches a part of a name that needs no quotes.
var plainPart = regexp.MustCompile(`^([\pL_]|\$\{\w+\})([\pL\w]|\$\{\w+\})*$`)

// quotedTable returns the name of a table as SQL.
func quotedTable(dialect, name string) string {
	if dialect == "bigquery" {
		return "`" + name + "`"
	}
	parts := strings.Split(name, ".")
	for i, part := range parts {
		switch {
		case plainPart.MatchString(part):
		case slices.Contains([]string{"spark", "hive", "mysql", "doris", "clickhouse"}, dialect):
			parts[i] = frame.Quote(part)
		default:
			parts[i] = `"` + strings.ReplaceAll(part, `"`, `""`) + `"`
		}
	}
	return strings.Join(parts, ".")
}
