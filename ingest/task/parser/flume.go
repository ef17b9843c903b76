package parser

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	flink "headwater/ingest/internal/connector"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

const flumeType = "flume"

func init() {
	run := func(r *reader, c command) {
		if o := parseOptions(c.args, "-f|--conf-file -c|--conf -n|--name"); o.has("--conf-file") {
			r.run(flumeType, o.get("--conf-file"), nil)
		}
	}
	register(taskType{name: flumeType, recognize: isFlume, parse: parseFlume, commands: map[string]func(*reader, command){"flume-ng": run}})
}

var flumeChannel = regexp.MustCompile(`(?m)^\s*[\w-]+\.channels\.[\w-]+\.type\s*=`)

func isFlume(file, text string) bool {
	return slices.Contains([]string{".conf", ".properties", ".cfg", ".config", ""}, path.Ext(file)) && strings.Contains(text, ".channels.") &&
		flumeChannel.MatchString(text)
}

// A flumePart is a source, a channel or a sink of an agent.
type flumePart struct {
	all    *config.Value
	prefix string
}

func (p flumePart) text(keys ...string) string {
	for _, key := range keys {
		if value := p.all.Text(p.prefix + key); value != "" {
			return value
		}
	}
	return ""
}

func (p flumePart) line() int { return p.all.LineOf(p.prefix + "type") }

// kind returns the type in lower case, without the package and the ending of a class.
func (p flumePart) kind() string {
	kind := strings.ToLower(lastPart(p.text("type")))
	for _, ending := range []string{"source", "channel", "sink"} {
		kind = strings.TrimSuffix(kind, ending)
	}
	return kind
}

// parts returns those that a setting lists.
func (p flumePart) parts(key string) (list []flumePart) {
	for name := range strings.FieldsSeq(p.text(key)) {
		list = append(list, flumePart{p.all, p.prefix + key + "." + name + "."})
	}
	return list
}

// parseFlume reads the agents in a file. Events go from the sources of a channel to its sinks. A channel in Kafka is a topic between them.
func parseFlume(r *reader, text string) {
	all := r.properties(text)
	all.Replace(r.expand)
	for _, member := range all.Members() {
		name, ok := strings.CutSuffix(member.Key, ".channels")
		if !ok || strings.Contains(name, ".") {
			continue
		}
		agent := flumePart{all, name + "."}
		for _, channel := range agent.parts("channels") {
			isAttached := func(p flumePart) bool {
				return slices.ContainsFunc(strings.Fields(p.text("channels", "channel")), func(c string) bool {
					return agent.prefix+"channels."+c+"." == channel.prefix
				})
			}
			var events []rows
			for _, source := range agent.parts("sources") {
				if isAttached(source) {
					events = append(events, r.flumeSource(source)...)
				}
			}
			if channel.kind() == "kafka" {
				topic, ok := r.flumeTopic(channel, "flume-channel")
				if !ok {
					continue
				}
				for _, rs := range events {
					r.writeByName(channel.line(), rs, topic)
				}
				events = []rows{r.readAll(topic)}
			}
			for _, sink := range agent.parts("sinks") {
				for i := 0; isAttached(sink) && i < len(events); i++ {
					r.flumeSink(sink, events[i])
				}
			}
		}
	}
}

func (r *reader) flumeKafka(p flumePart) task.Database {
	return r.databaseAt("kafka", p.text("kafka.bootstrap.servers", "brokerList"), "")
}

func (r *reader) flumeTopic(p flumePart, usual string) (task.Ref, bool) {
	topic := cmp.Or(p.text("kafka.topic", "topic"), usual)
	if strings.Contains(topic, "%") {
		r.unknown(p.line(), "topic", topic)
		return task.Ref{}, false
	}
	return r.table(p.line(), r.flumeKafka(p), topic)
}

// tailedFile matches a command that follows one file.
var tailedFile = regexp.MustCompile(`^(?:\S*/)?(?:tail|cat)\s[^|;]*?(/\S+)\s*$`)

// flumeSource returns the events of a source, by where they come from. Those from the network have no inputs.
func (r *reader) flumeSource(p flumePart) (events []rows) {
	var paths []string
	switch kind := p.kind(); kind {
	case "kafka":
		patterns := commaList(cmp.Or(p.text("kafka.topics.regex"), p.text("kafka.topics", "topic")))
		for _, s := range r.capture(p.line(), r.flumeKafka(p), patterns, nil) {
			events = append(events, s.rows)
		}
		return events
	case "taildir":
		for group := range strings.FieldsSeq(p.text("filegroups")) {
			file := p.text("filegroups." + group)
			if strings.ContainsAny(path.Base(file), `*+[(\`) { // only the name of the file may be a pattern
				file = path.Dir(file)
			}
			paths = append(paths, file)
		}
	case "spooldir", "spooldirectory":
		paths = []string{p.text("spoolDir")}
	case "netcat", "netcatudp", "http", "syslogtcp", "syslogudp", "multiport_syslogtcp", "seq", "stress":
	default:
		if m := tailedFile.FindStringSubmatch(p.text("command")); m != nil && kind == "exec" {
			paths = m[1:]
		} else {
			r.problem(p.line(), problem.FlumeSourceUnknown.New(p.text("type")))
		}
	}
	for _, file := range paths {
		if from, ok := r.location(p.line(), "file", file); ok {
			events = append(events, r.readAll(from))
		}
	}
	if events == nil {
		return []rows{{}}
	}
	return events
}

func (r *reader) flumeSink(p flumePart, rs rows) {
	var to task.Ref
	ok := false
	switch p.kind() {
	case "hdfs", "hdfsevent":
		r.flumeFolder(p.line(), rs, p.text("hdfs.path"))
		return
	case "kafka":
		to, ok = r.flumeTopic(p, "default-flume-topic")
	case "file_roll", "rollingfile":
		to, ok = r.location(p.line(), "file", p.text("sink.directory"))
	case "hive":
		rs = rs.opaque()
		to, ok = r.table(p.line(), r.databaseAt("hive", "", p.text("hive.database")), p.text("hive.table"))
	case "hbase", "hbase2", "asynchbase":
		rs = rs.opaque()
		to, ok = r.table(p.line(), r.databaseAt("hbase", "", ""), p.text("table"))
	case "logger", "null":
	default:
		r.problem(p.line(), problem.FlumeSinkUnknown.New(p.text("type")))
	}
	if ok {
		r.writeByName(p.line(), rs, to)
	} else {
		r.discard(rs)
	}
}

var (
	// timeFolders matches the folders at the end of a path that have the time of an event or its host.
	timeFolders = regexp.MustCompile(`(/+[^/{]*(%[a-zA-Z]|%\[|%\{(host|hostname)\})[^/{]*)+/*$`)
	// tableHeader matches a header that an interceptor has probably taken from the envelope of a change.
	tableHeader = regexp.MustCompile(`(?i)%\{(\w*table\w*)\}`)
)

// flumeFolder adds the steps that write events to a path of HDFS, which may have headers of the events in it.
func (r *reader) flumeFolder(line int, rs rows, at string) {
	at = timeFolders.ReplaceAllString(at, "")
	isTopic := len(rs.inputs) == 1 && naming.PlatformOf(rs.inputs[0].Namespace).Scheme == "kafka"
	if isTopic {
		at = strings.ReplaceAll(at, "%{topic}", rs.inputs[0].Name)
	}
	const table = "\uE000"
	header := tableHeader.FindStringSubmatch(at)
	if header != nil && isTopic {
		at = strings.Replace(at, header[0], table, 1)
	}
	if strings.Contains(at, "%") {
		r.unknown(line, "path", strings.Replace(at, table, "%{table}", 1))
		r.discard(rs)
		return
	}
	to, ok := r.location(line, "", at)
	if !ok {
		r.discard(rs)
		return
	} else if !isTopic {
		r.writeByName(line, rs, to)
		return
	}
	wanted := r.wanted(to.Namespace)
	before, after, isRouted := strings.Cut(to.Name, table)
	if !isRouted {
		r.writeByName(line, enveloped(rs, "", wanted[to.Name]), to)
		return
	}
	found := false
	for _, folder := range slices.Sorted(maps.Keys(wanted)) {
		rest, begins := strings.CutPrefix(folder, before)
		if name, ends := strings.CutSuffix(rest, after); begins && ends && plainWord.MatchString(name) && flink.ChangedRows(wanted[folder]) != nil {
			r.writeByName(line, enveloped(rs.opaque(), name+".", wanted[folder]), task.Ref{Namespace: to.Namespace, Name: folder})
			found = true
		}
	}
	if found {
		r.problem(line, problem.FlumeHeaderAssumed.New(header[1]))
	} else {
		r.unknown(line, "path", before+header[0]+after)
		r.discard(rs)
	}
}

// enveloped returns the rows of a topic as a folder has them, whose table has some columns. If those are an envelope of changes, the
// fields of the changed row are the topic's columns after a prefix. Otherwise the rows stay as they are.
func enveloped(topic rows, prefix string, paths []string) rows {
	whole := flink.ChangedRows(paths)
	result := rows{inputs: topic.inputs}
	var fields []task.Source
	for _, path := range paths {
		c := task.Column{Name: path}
		if outer, name, ok := strings.Cut(path, "."); ok && slices.Contains(whole, outer) {
			c.From = copied(topic.inputs[0], prefix+name).From
			fields = append(fields, task.Source{Ref: topic.inputs[0], Column: prefix + name, Kinds: []string{"TRANSFORMATION"}})
		}
		result.columns = append(result.columns, c)
	}
	if fields == nil {
		return topic
	}
	for i, c := range result.columns { // a row that is a map or a text has all fields in it
		if slices.Contains(whole, c.Name) && !slices.ContainsFunc(paths, func(p string) bool { return strings.HasPrefix(p, c.Name+".") }) {
			result.columns[i].From = fields
		}
	}
	return result
}
