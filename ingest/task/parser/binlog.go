package parser

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/internal/problem"
)

// A demand is an Env that knows what other tasks read. That tells what a task carries if it names neither tables nor columns.
type demand interface {
	// Wanted returns the data stores in a namespace that tasks read, by name, with the paths of the columns that they use. Those of a
	// folder are the columns of the table that has its rows.
	Wanted(namespace string) map[string][]string
}

// wanted is demand.Wanted. It returns nothing for a task that comes on its own.
func (r *reader) wanted(namespace string) map[string][]string {
	if d, ok := r.Env.(demand); ok {
		return d.Wanted(namespace)
	}
	return nil
}

// A binlog is a reader of the changes of MySQL, as Maxwell and Canal are, with the topics that it sends them to.
type binlog struct {
	line          int
	mysql, broker task.Database
	// named has the database.table that its settings name. Either part may be a pattern.
	named []string
	// isClosed is set if it carries no tables but those.
	isClosed bool
	// dropped, unless nil, matches the columns that it leaves out.
	dropped *regexp.Regexp
	// topicOf returns the topic that gets the changes of a table, or an empty string.
	topicOf func(database, table string) string
}

// A changedTable is one whose changes go to a topic.
type changedTable struct {
	rows
	name string
}

var plainWord = regexp.MustCompile(`^[\pL\w-]+$`)

// readBinlog adds a step for each topic that gets changes. A topic has the columns of its table. If it is for several, each
// column begins with the name of its table, as it does for the jobs of Flink that choose one.
func (r *reader) readBinlog(b binlog) {
	r.add(task.Step{Database: b.mysql}) // so that DDL without a server is taken for that of this one
	wanted := r.wanted(b.broker.Namespace)
	ids, isKnown := r.tablesOfBinlog(b), true
	if len(ids) == 0 || !b.isClosed && !slices.ContainsFunc(ids, func(id string) bool { return r.Columns(tableIn(b.mysql, id)) != nil }) {
		ids, isKnown = append(ids, r.wantedOfBinlog(b, wanted)...), false
	}
	slices.Sort(ids)
	if isKnown && !b.isClosed {
		r.dependOnTables(b.mysql.Namespace, "", inDatabasesOf(ids))
	}

	byTopic := map[string][]changedTable{}
	for _, id := range slices.Compact(ids) {
		database, name, _ := strings.Cut(id, ".")
		if from, ok := r.table(b.line, b.mysql, id); ok {
			topic := b.topicOf(database, name)
			byTopic[topic] = append(byTopic[topic], changedTable{r.readAll(from), name})
		}
	}
	for _, topic := range slices.Sorted(maps.Keys(byTopic)) {
		all := b.merged(byTopic[topic], wanted[topic])
		if to, ok := r.table(b.line, b.broker, topic); ok {
			r.writeByName(b.line, all, to)
		} else {
			r.discard(all)
		}
	}
	if len(ids) == 0 {
		r.problem(b.line, problem.CapturedTablesUnknown.New(b.mysql.Namespace))
		if topic := b.topicOf("\x00", "\x00"); topic != "" && !strings.Contains(topic, "\x00") {
			r.add(task.Step{Outputs: []task.Dataset{{Ref: tableIn(b.broker, topic)}}})
		}
	} else if !isKnown {
		r.problem(b.line, problem.CapturedTablesInferred.New(b.mysql.Namespace))
	}
}

// tablesOfBinlog returns the database.table that it carries, of those that are known or named.
func (r *reader) tablesOfBinlog(b binlog) []string {
	return slices.DeleteFunc(slices.Concat(r.Tables(b.mysql.Namespace), b.named), func(id string) bool {
		database, table, _ := strings.Cut(id, ".")
		return !plainWord.MatchString(database) || !plainWord.MatchString(table) || b.topicOf(database, table) == ""
	})
}

// wantedOfBinlog returns the database.table whose changes other tasks read. Since a topic may not tell the database, it returns
// nothing unless the settings, or else the other tasks, name just one.
func (r *reader) wantedOfBinlog(b binlog, wanted map[string][]string) (ids []string) {
	var databases []string
	for _, names := range [][]string{b.named, slices.Collect(maps.Keys(r.wanted(b.mysql.Namespace)))} {
		for _, id := range names {
			if database, _, ok := strings.Cut(id, "."); ok && plainWord.MatchString(database) && !slices.Contains(databases, database) {
				databases = append(databases, database)
			}
		}
		if databases != nil {
			break
		}
	}
	if len(databases) != 1 {
		return nil
	}
	before, after, hasTable := strings.Cut(b.topicOf(databases[0], "\x00"), "\x00")
	for topic, columns := range wanted {
		var tables []string
		if hasTable && len(topic) > len(before)+len(after) && strings.HasPrefix(topic, before) && strings.HasSuffix(topic, after) {
			tables, columns = []string{topic[len(before) : len(topic)-len(after)]}, nil
		}
		for _, path := range columns {
			if table, _, ok := strings.Cut(path, "."); ok {
				tables = append(tables, table)
			}
		}
		for _, table := range tables {
			if plainWord.MatchString(table) && b.topicOf(databases[0], table) == topic {
				ids = append(ids, databases[0]+"."+table)
			}
		}
	}
	return ids
}

// merged returns the rows of a topic. A table whose columns are not known has those that are wanted of the topic.
func (b *binlog) merged(tables []changedTable, wanted []string) (all rows) {
	isShared := slices.ContainsFunc(tables, func(t changedTable) bool { return t.name != tables[0].name }) ||
		slices.ContainsFunc(wanted, func(path string) bool { return strings.HasPrefix(path, tables[0].name+".") })
	positions := map[string]int{}
	for _, t := range tables {
		all.whole = append(all.whole, t.whole...)
		prefix, columns := "", t.columns
		if isShared {
			prefix = t.name + "."
		}
		for _, path := range wanted {
			if name, ok := strings.CutPrefix(path, prefix); ok && t.columns == nil && !strings.Contains(name, ".") {
				columns = append(columns, copied(t.inputs[0], name))
			}
		}
		all.inputs = append(all.inputs, t.inputs...)
		for _, c := range columns {
			if b.dropped != nil && b.dropped.MatchString(c.Name) {
				continue
			}
			c.Name = prefix + c.Name
			if i, ok := positions[c.Name]; ok { // shards have the same tables
				all.columns[i].From = append(all.columns[i].From, c.From...)
			} else {
				positions[c.Name], all.columns = len(all.columns), append(all.columns, c)
			}
		}
	}
	return all
}
