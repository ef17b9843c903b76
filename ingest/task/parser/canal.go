package parser

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

func init() { register(taskType{name: "canal", recognize: isCanal, parse: parseCanal}) }

var canalMaster = regexp.MustCompile(`(?m)^\s*canal\.instance\.master\.address\s*=\s*\S`)

func isCanal(file, text string) bool {
	return path.Ext(file) == ".properties" && canalMaster.MatchString(text)
}

// parseCanal reads the settings of an instance. Those of its server are in the folder above, or in the same text.
func parseCanal(r *reader, text string) {
	instance := r.properties(text)
	var server *config.Value
	if _, text, ok := r.Open(r.file, "../canal.properties"); ok {
		server = r.properties(text)
	}
	setting := func(keys ...string) string { return r.expand(cmp.Or(instance.Text(keys...), server.Text(keys...))) }
	b := binlog{line: instance.LineOf("canal.instance.filter.regex", "canal.instance.master.address")}
	if mode := strings.ToLower(cmp.Or(setting("canal.serverMode"), "kafka")); mode != "kafka" {
		r.problem(b.line, problem.CanalMode.New(mode))
		return
	}
	b.mysql = r.databaseAt("mysql", setting("canal.instance.master.address"), "")
	b.broker = r.databaseAt("kafka", setting("kafka.bootstrap.servers", "canal.mq.servers"), "")

	patterns := commaList(cmp.Or(setting("canal.instance.filter.regex"), `.*\..*`))
	b.isClosed = true
	for _, pattern := range patterns {
		b.named = append(b.named, strings.ReplaceAll(pattern, `\.`, "."))
		b.isClosed = b.isClosed && literalPattern.MatchString(pattern)
	}
	if setting("canal.instance.filter.field", "canal.instance.filter.black.field") != "" {
		r.problem(b.line, problem.CanalFieldFilter.New())
	}
	included, excluded := r.anyOf(b.line, patterns), r.anyOf(b.line, commaList(setting("canal.instance.filter.black.regex")))
	routes := r.canalRoutes(instance.LineOf("canal.mq.dynamicTopic"), setting("canal.mq.dynamicTopic"))
	for _, route := range routes {
		if route.isForTables {
			b.named = append(b.named, strings.ReplaceAll(route.pattern, `\.`, "."))
		}
	}
	b.topicOf = func(database, table string) string {
		id := database + "." + table
		if !included.MatchString(id) || excluded.MatchString(id) {
			return ""
		}
		for _, name := range []string{id, database} {
			for _, route := range routes {
				if route.isForTables == (name == id) && route.names.MatchString(name) {
					return strings.ReplaceAll(cmp.Or(route.topic, strings.ToLower(name)), ".", "_")
				}
			}
		}
		return cmp.Or(setting("canal.mq.topic"), "example")
	}
	r.readBinlog(b)
}

// A canalRoute sends tables, or else databases, to a topic. If that is empty, each has one of its own name.
type canalRoute struct {
	topic, pattern string
	names          *regexp.Regexp
	isForTables    bool
}

func (r *reader) canalRoutes(line int, list string) (routes []canalRoute) {
	for _, item := range commaList(strings.ReplaceAll(list, ";", ",")) {
		topic, pattern, ok := strings.Cut(item, ":")
		if !ok {
			topic, pattern = "", item
		}
		pattern = strings.TrimSpace(pattern)
		isForTables := strings.Contains(pattern, `\.`) || literalPattern.MatchString(pattern) && strings.Contains(pattern, ".")
		routes = append(routes, canalRoute{strings.TrimSpace(topic), pattern, r.anyOf(line, []string{pattern}), isForTables})
	}
	return routes
}
