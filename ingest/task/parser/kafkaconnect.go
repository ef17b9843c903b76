package parser

import (
	"cmp"
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/redact"
	"headwater/ingest/task"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A text of the type kafka-connect defines tasks of the type kafka-connector.
const connectType, connectorType = "kafka-connect", "kafka-connector"

func init() {
	register(taskType{
		name: connectType, recognize: isKafkaConnect, parse: parseKafkaConnect,
		commands: map[string]func(*reader, command){"curl": postConnector},
	})
	register(taskType{name: connectorType, aliases: []string{"debezium"}, parse: parseConnector})
}

var (
	connectorMember   = regexp.MustCompile(`[^\\]"connector\.class"\s*:\s*"`)
	connectorProperty = regexp.MustCompile(`(?m)^\s*connector\.class\s*[=:]`)
)

func isKafkaConnect(file, text string) bool {
	switch {
	case path.Ext(file) == ".properties":
		return connectorProperty.MatchString(text)
	case isYAMLFile(file):
		return strings.Contains(text, "kind: KafkaConnector\n") || strings.Contains(text, "kind: KafkaConnector\r\n")
	}
	return isJSON(text, `"connector.class"`) && connectorMember.MatchString(text)
}

// postConnector reads the connector that a script sends to the REST API.
func postConnector(r *reader, c command) {
	o := parseOptions(c.args, "-d|--data-binary|--data-raw|--json|--data -H|--header -X|--request -u|--user -o")
	for _, one := range o {
		if one.name != "--data" || !slices.ContainsFunc(o.all(""), func(url string) bool { return strings.Contains(url, "/connectors") }) {
			continue
		}
		if file, ok := strings.CutPrefix(one.value, "@"); ok {
			r.run(connectType, file, nil)
		} else if inner, _ := r.readerOf(connectType, c.Args[one.index]); inner != nil {
			inner.parse(connectType, one.value)
		}
	}
}

// A connector has the settings of a connector.
type connector struct {
	*config.Value
	name, class string
}

// connectors returns the connectors in a text.
func (r *reader) connectors(text string) (list []connector) {
	var find func(v *config.Value, name string)
	find = func(v *config.Value, name string) {
		name = cmp.Or(v.Text("name", "metadata.name"), name)
		switch {
		case v.Text("connector.class") != "":
			list = append(list, connector{v, name, v.Text("connector.class")})
		case v.Text("kind") == "KafkaConnector": // a resource of Strimzi
			list = append(list, connector{v.Get("spec.config"), name, v.Text("spec.class")})
		case v.IsList():
			for _, item := range v.Items() {
				find(item, "")
			}
		default:
			for _, member := range v.Members() {
				if member.Key != "tasks" { // they repeat the connector's settings
					find(member, cmp.Or(name, strings.TrimPrefix(member.Key, "config")))
				}
			}
		}
	}
	switch {
	case isJSON(text):
		root, err := config.JSON(text)
		if !r.valid("JSON", err) {
			return nil
		}
		find(root, "")
	case connectorProperty.MatchString(text):
		find(r.properties(text), "")
	default:
		before := 0
		for _, document := range yamlDocument.Split(text, -1) {
			if root, err := r.embeddedYAML(before, document); r.valid("YAML", err) {
				find(root, "")
			}
			before += strings.Count(document, "\n")
		}
	}
	if list == nil {
		r.unread(0, problem.ConnectorClassMissing.New())
	}
	return list
}

var (
	yamlDocument = regexp.MustCompile(`(?m)^---[ \t\r]*$`)
	secretKey    = regexp.MustCompile(`(?i)pass|pwd|secret|token|credential|jaas|keyfile|(private|access|api)[._-]?key|user\.info`)
)

func parseKafkaConnect(r *reader, text string) {
	list := r.connectors(text)
	if len(list) == 1 && r.task.File == "" { // the task is the connector
		r.readConnector(list[0])
		return
	}
	for _, c := range list {
		// The settings keep their lines, and lose their secrets.
		var b strings.Builder
		class, _ := json.Marshal(c.class)
		b.WriteString(`{"connector.class": ` + string(class))
		line := 1
		for _, setting := range c.Members() {
			if !secretKey.MatchString(setting.Key) {
				key, _ := json.Marshal(setting.Key)
				value, _ := json.Marshal(redact.Text(strings.Join(setting.Strings(), ",")))
				gap := max(0, r.fileLine(setting.Line)-line)
				b.WriteString("," + strings.Repeat("\n", gap) + string(key) + ": " + string(value))
				line += gap
			}
		}
		name := cmp.Or(c.name, strings.TrimSuffix(r.file, path.Ext(r.file)))
		r.define(task.Task{ID: name, Type: connectorType, Config: task.Text(b.String() + "}")})
	}
}

func parseConnector(r *reader, text string) {
	for _, c := range r.connectors(text) {
		r.readConnector(c)
	}
}

// kafka returns the cluster of a connector. Its workers name it, not its settings.
func (r *reader) kafka(c connector) task.Database {
	return r.databaseAt("kafka", c.Text("producer.override.bootstrap.servers", "consumer.override.bootstrap.servers"), "")
}

func (r *reader) readConnector(c connector) {
	c.Replace(r.expand)
	if c.Get("topics", "topics.regex") == nil || strings.Contains(c.class, "Source") {
		for _, s := range r.connectSource(c) {
			s, ok := r.transformed(c, s)
			var topic task.Ref
			if ok {
				topic, ok = r.table(c.LineOf("topic.prefix", "connector.class"), r.kafka(c), s.id)
			}
			if ok {
				r.writeByName(c.Line, s.rows, topic)
			} else {
				r.discard(s.rows)
			}
		}
		return
	}
	patterns := commaList(c.Text("topics"))
	if patterns == nil {
		patterns = []string{c.Text("topics.regex")}
	}
	for _, s := range r.capture(c.LineOf("topics", "topics.regex"), r.kafka(c), patterns, nil) {
		if s, ok := r.transformed(c, s); !ok || !r.connectSink(c, s) {
			r.discard(s.rows)
		}
	}
}

// transformed applies the single message transforms of a connector. ok is false if the topic is only known at run time.
func (r *reader) transformed(c connector, s stream) (_ stream, ok bool) {
	for _, alias := range commaList(c.Text("transforms")) {
		prefix := "transforms." + alias + "."
		line := c.LineOf(prefix + "type")
		option := func(names ...string) string {
			for i := range names {
				names[i] = prefix + names[i]
			}
			return c.Text(names...)
		}
		if predicate := "predicates." + option("predicate") + "."; strings.HasSuffix(c.Text(predicate+"type"), "TopicNameMatches") &&
			r.wholeMatch(line, c.Text(predicate+"pattern")).MatchString(s.id) == (option("negate") == "true") {
			continue
		}
		kind, part, _ := strings.Cut(lastPart(option("type")), "$")
		switch {
		case kind == "RegexRouter" || kind == "ByLogicalTableRouter":
			s.id = replaceJava(r.wholeMatch(line, option("regex", "topic.regex")), s.id, option("replacement", "topic.replacement"))
		case strings.HasSuffix(kind, "Router") || strings.HasPrefix(kind, "ExtractTopic"):
			r.problem(line, problem.DynamicTopic.New(kind))
			return s, false
		case part == "Key" || strings.Contains(kind, "Header") || slices.Contains(harmlessTransforms, kind):
		case kind == "ExtractNewRecordState" || kind == "ExtractNewDocumentState":
			for _, field := range commaList(option("add.fields")) {
				name := field[strings.IndexByte(field, ':')+1:]
				s.rows = s.with(cmp.Or(option("add.fields.prefix"), "__")+strings.ReplaceAll(name, ".", "_"), nil)
			}
		case kind == "ReplaceField":
			if names := commaList(option("include", "whitelist")); names != nil {
				s.rows = r.selected(line, s.rows, names)
			}
			renames := pairs(option("renames"), ":")
			s.rows = s.without(commaList(option("exclude", "blacklist")))
			s.rows = s.renamed(func(name string) string { return cmp.Or(renames[name], name) })
		case kind == "MaskField" || kind == "Cast" || kind == "TimestampConverter":
			for _, field := range commaList(option("fields", "spec", "field")) {
				if name, _, _ := strings.Cut(field, ":"); s.index(name) >= 0 {
					s.rows = s.with(name, s.computed(name, kind, kind == "MaskField"))
				}
			}
		case kind == "InsertField":
			for _, key := range []string{"static.field", "timestamp.field", "topic.field", "partition.field", "offset.field"} {
				if name := strings.TrimRight(option(key), "!?"); name != "" {
					s.rows = s.with(name, nil)
				}
			}
		case kind == "ExtractField" && option("field") == "after": // the columns of a topic are those inside Debezium's envelope
		case kind == "ExtractField" || kind == "HoistField":
			s.rows = s.opaque()
		default:
			r.problem(line, problem.ConnectTransformUnsupported.New(cmp.Or(kind, alias)))
			s.rows = s.opaque()
		}
	}
	return s, true
}

// harmlessTransforms change neither the topic nor the outermost columns.
var harmlessTransforms = []string{"ValueToKey", "Filter", "SetSchemaMetadata", "TombstoneHandler", "Flatten", "TimezoneConverter"}
