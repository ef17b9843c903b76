package parser

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

const maxwellType = "maxwell"

func init() {
	register(taskType{
		name: maxwellType, recognize: isMaxwell,
		parse:    func(r *reader, text string) { r.readMaxwell(r.properties(text), nil) },
		commands: map[string]func(*reader, command){"maxwell": runMaxwell, "maxwell-bootstrap": bootstrapMaxwell},
	})
}

var maxwellMarks = []*regexp.Regexp{
	regexp.MustCompile(`(?m)^\s*producer\s*=\s*(kafka|stdout|file|kinesis|pubsub|sqs|sns|nats|rabbitmq|redis|bigquery)\s*$`),
	regexp.MustCompile(`(?m)^\s*(replication_)?host\s*=`),
}

func isMaxwell(file, text string) bool {
	return path.Ext(file) == ".properties" && maxwellMarks[0].MatchString(text) && maxwellMarks[1].MatchString(text)
}

const maxwellOptions = "--config --producer --host --port --replication_host --replication_port --kafka.bootstrap.servers --kafka_topic " +
	"--filter --exclude_columns --javascript"

func runMaxwell(r *reader, c command) {
	o := parseOptions(c.args, maxwellOptions)
	if !o.has("--config") {
		r.readMaxwell(nil, o)
	} else if inner, text := r.open(maxwellType, o.get("--config"), nil); inner != nil {
		inner.readMaxwell(inner.properties(text), o)
	}
}

// bootstrapMaxwell reads the command that has a running Maxwell send a whole table.
func bootstrapMaxwell(r *reader, c command) {
	o := parseOptions(c.args, maxwellOptions+" --database --table")
	var file *config.Value
	if _, text, ok := r.Open(r.file, o.get("--config")); ok {
		file = r.properties(text)
	}
	if table, ok := r.table(0, r.maxwellServer(r.maxwellSettings(file, o)), o.get("--database")+"."+o.get("--table")); ok {
		r.discard(rows{inputs: []task.Ref{table}})
	}
}

// maxwellSettings returns a function that looks settings up. The command line goes before the file, which may be nil.
func (r *reader) maxwellSettings(file *config.Value, o options) func(key string) string {
	return func(key string) string { return cmp.Or(o.get("--"+key), r.expand(file.Text(key))) }
}

func (r *reader) maxwellServer(setting func(string) string) task.Database {
	if host := setting("replication_host"); host != "" { // the other server only keeps Maxwell's own state
		return r.database("mysql", host, setting("replication_port"), "")
	}
	return r.database("mysql", setting("host"), setting("port"), "")
}

func (r *reader) readMaxwell(file *config.Value, o options) {
	setting := r.maxwellSettings(file, o)
	b := binlog{mysql: r.maxwellServer(setting), broker: r.databaseAt("kafka", setting("kafka.bootstrap.servers"), "")}
	if file != nil {
		b.line = file.LineOf("filter", "kafka_topic", "producer")
	}
	if producer := cmp.Or(setting("producer"), "stdout"); producer != "kafka" {
		r.problem(b.line, problem.MaxwellProducer.New(producer))
		return
	}
	if setting("javascript") != "" {
		r.problem(b.line, problem.MaxwellScript.New())
	}
	rules := r.maxwellFilter(&b, setting("filter"))
	b.topicOf = func(database, table string) string {
		included := database != "mysql" && database != cmp.Or(setting("schema_database"), "maxwell")
		for _, rule := range rules {
			if rule.database.MatchString(database) && rule.table.MatchString(table) {
				included = rule.includes
			}
		}
		if !included {
			return ""
		}
		return strings.NewReplacer("%{database}", database, "%{table}", table).Replace(cmp.Or(setting("kafka_topic"), "maxwell"))
	}
	if strings.Contains(setting("kafka_topic"), "%{type}") {
		r.problem(b.line, problem.TopicByChangeType.New(setting("kafka_topic")))
		return
	}
	var dropped []string
	for _, name := range commaList(setting("exclude_columns")) {
		dropped = append(dropped, maxwellPattern(name))
	}
	if dropped != nil {
		b.dropped = r.anyOf(b.line, dropped)
	}
	r.readBinlog(b)
}

// A maxwellRule is one of a filter. The last that matches a table counts.
type maxwellRule struct {
	includes        bool
	database, table *regexp.Regexp
}

const maxwellName = "(/(?:[^/\\\\]|\\\\.)*/|`[^`]*`|'[^']*'|\"[^\"]*\"|[^\\s.,]+)"

// maxwellRuleText matches a rule with its verb, database and table, and with its column if it has one.
var maxwellRuleText = regexp.MustCompile(`^[\s,]*(include|exclude|blacklist)\s*:\s*` + maxwellName + `\.` + maxwellName + `(\.[^,]*)?`)

// maxwellFilter returns the rules of a filter, and notes the tables that they name.
func (r *reader) maxwellFilter(b *binlog, filter string) (rules []maxwellRule) {
	for filter = strings.Trim(filter, `'" `); strings.Trim(filter, ", ") != ""; {
		m := maxwellRuleText.FindStringSubmatch(filter)
		if m == nil {
			r.problem(b.line, problem.MaxwellFilterInvalid.New(filter))
			break
		}
		filter = filter[len(m[0]):]
		includes, id := m[1] == "include", strings.Trim(m[2], "`'\"")+"."+strings.Trim(m[3], "`'\"")
		switch {
		case m[4] != "" && !includes: // it leaves out rows, not the table
			continue
		case includes:
			b.named = append(b.named, id)
			b.isClosed = b.isClosed && !slices.ContainsFunc(strings.SplitN(id, ".", 2), func(s string) bool { return !plainWord.MatchString(s) })
		case id == "*.*":
			b.isClosed = true
		}
		rules = append(rules, maxwellRule{includes, r.wholeMatch(b.line, maxwellPattern(m[2])), r.wholeMatch(b.line, maxwellPattern(m[3]))})
	}
	return rules
}

// maxwellPattern returns the regular expression for a name, a star, or an expression between slashes, which may match a part.
func maxwellPattern(name string) string {
	switch {
	case name == "*":
		return ".*"
	case len(name) > 1 && name[0] == '/' && name[len(name)-1] == '/':
		return ".*(?:" + name[1:len(name)-1] + ").*"
	}
	return regexp.QuoteMeta(strings.Trim(name, "`'\""))
}
