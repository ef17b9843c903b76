package tool

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task/parser"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A lister adds the items of one tool to a listing.
type lister struct {
	listing *ingest.Listing
	options Options
	tool    string
	// namespace is that of the items. base precedes the paths in links, and is empty if the server is not known.
	namespace, base string
	// general has the problems that are listed once, though many items have them.
	general map[string]bool
	guessed bool
}

func newLister(to *ingest.Listing, tool string, server *url.URL, o Options) *lister {
	l := &lister{listing: to, options: o, tool: tool, namespace: parser.StandIn(tool, o.Name), general: map[string]bool{}}
	if server != nil {
		place := strings.ToLower(server.Host) + strings.TrimRight(server.EscapedPath(), "/")
		l.namespace, l.base = tool+"://"+place, server.Scheme+"://"+place
	}
	return l
}

// A document is an object of a tool, with the part of the source that it comes from.
type document struct {
	*config.Value
	where string
}

// sorted returns the documents of a map in the order of their keys.
func sorted(documents map[string]document) (list []document) {
	for _, key := range slices.Sorted(maps.Keys(documents)) {
		list = append(list, documents[key])
	}
	return list
}

// link returns the URL for a path that ends with an ID, or an empty string if the server or the ID is not known.
func (l *lister) link(path, id string) string {
	if l.base == "" || id == "" {
		return ""
	}
	return l.base + path + url.PathEscape(id)
}

// emit lists an item, and returns the reference to it.
func (l *lister) emit(where string, kind dashboard.Kind, it *dashboard.Item) dashboard.Item {
	if l.base == "" && !l.guessed {
		l.guessed = true
		const guess = "no file specifies the %s server, so the placeholder %s is used and links are unavailable (set it with --namespace %[1]s+https://HOST)"
		l.listing.Guesses = append(l.listing.Guesses, fmt.Sprintf(guess, l.tool, l.namespace))
	}
	it.Namespace, it.SQL = l.namespace, redact.SQL(it.SQL)
	summary := it.Summarize(kind)
	it.Problems, it.ProblemDetails = nil, nil
	for _, reason := range summary.Reported() {
		it.Report(reason)
		if !l.general[reason.String()] {
			reason = problem.OfItem.New(kind, cmp.Or(it.Title, it.ID), reason)
			l.listing.Problems = append(l.listing.Problems, ingest.Problem{Where: where}.Because(reason))
		}
	}
	l.listing.Items = append(l.listing.Items, ingest.Item{Where: where, Body: it.Message(kind)})
	return it.Reference(summary.Columns)
}

// unread lists a part of the source whose items are missing. Those that it had before then stay.
func (l *lister) unread(where string, why problem.Value) {
	p := ingest.Problem{Where: where, Unread: true}.Because(why.Edit(redact.Text))
	l.listing.Problems = append(l.listing.Problems, p)
}

// generalProblem adds a problem to an item that has the same cause for many.
func (l *lister) generalProblem(it *dashboard.Item, why problem.Value) {
	reason := why.Edit(redact.Text)
	if it.Report(reason); !l.general[reason.String()] {
		l.general[reason.String()] = true
		l.listing.Problems = append(l.listing.Problems, ingest.Problem{}.Because(reason))
	}
}

// connect sets the database of an item to what a tool knows of a connection with a name. If that lacks the server, it is the one
// that the options have for the platform, or for any platform if that is not known either.
func (l *lister) connect(it *dashboard.Item, name string, c dashboard.Connection) dashboard.Connection {
	for _, n := range l.options.Namespaces {
		given := parseConnection(n)
		tool, _ := Server(n)
		fits := given.Scheme == c.Scheme || c.Scheme == "" && tool == "" && !naming.IsStorage(n) && naming.PlatformOf(n).Kind == ""
		if fits && given.Namespace != "" && (c.Namespace == "" || c.Namespace == given.Namespace) {
			c.Namespace, c.Scheme, c.Path, c.Dialect = given.Namespace, given.Scheme, cmp.Or(c.Path, given.Path), cmp.Or(c.Dialect, given.Dialect)
		}
	}
	if c.Namespace == "" {
		c.Namespace = parser.StandIn(cmp.Or(c.Scheme, "sql"), l.options.Name)
		l.generalProblem(it, problem.ConnectionServerUnknown.New(name, c.Namespace))
	}
	c.Dialect = cmp.Or(c.Dialect, "ansi")
	it.Database, it.Dialect = c.URL(), c.Dialect
	return c
}

// platforms has those for the names that drivers and tools give them, as far as package naming does not know these.
var platforms = map[string]string{
	"pydoris": "doris", "starrocks": "doris", "clickhousedb": "clickhouse", "presto-jdbc": "presto", "starburst": "trino",
	"bigquery-cloud-sdk": "bigquery", "sparksql": "hive", "athena": "awsathena",
}

// parseConnection returns the connection for a tool's URL. Its tables get the names that a scan of the database gives them.
func parseConnection(url string) dashboard.Connection {
	driver, rest, _ := strings.Cut(url, "://")
	driver, _, _ = strings.Cut(driver, "+")
	c := dashboard.ParseConnection(cmp.Or(platforms[driver], driver) + "://" + rest)
	if c.Scheme != "doris" {
		return c
	}
	// Doris and StarRocks speak the protocol of MySQL, and their own catalog is no part of names.
	if host, ok := strings.CutPrefix(c.Namespace, "doris://"); ok {
		if !strings.Contains(host, ":") {
			host += ":9030"
		}
		c.Namespace, _ = naming.Namespace("mysql://" + host)
	}
	c.Scheme, c.Path = "mysql", strings.TrimPrefix(strings.TrimPrefix(c.Path, "internal."), "default_catalog.")
	return c
}

// address returns the URL of a connection from its parts, or only its platform if the host is not known.
func address(platform, host, port, database string) dashboard.Connection {
	if port != "" && host != "" {
		host += ":" + port
	}
	c := parseConnection(platform + "://" + host + "/" + database)
	if c.Namespace == "" && !strings.Contains(database, "$") {
		c.Path = database
	}
	return c
}

// maxSQL limits the text of a query, since queries that refer to each other can multiply it.
const maxSQL = 1 << 20

// A query is a SELECT statement in parts. Each part is SQL.
type query struct {
	items, where, groupBy, having, orderBy []string
	from                                   string
}

func (q *query) String() string {
	var b strings.Builder
	clause := func(keyword, separator string, parts ...string) {
		if len(parts) > 0 {
			b.WriteString(keyword + strings.Join(parts, separator))
		}
	}
	clause("SELECT ", ", ", q.items...)
	clause("\nFROM ", "", q.from)
	clause("\nWHERE ", " AND ", q.where...)
	clause("\nGROUP BY ", ", ", q.groupBy...)
	clause("\nHAVING ", " AND ", q.having...)
	clause("\nORDER BY ", ", ", q.orderBy...)
	return b.String()
}

// aliased returns an item of a SELECT with a name.
func aliased(dialect, expression, name string) string {
	if quoted := dashboard.Quote(dialect, name); quoted != expression {
		return expression + " AS " + quoted
	}
	return expression
}

// tableName returns the SQL for the parts of a table's name that are known.
func tableName(dialect string, parts ...string) string {
	var quoted []string
	for _, p := range parts {
		if p != "" {
			quoted = append(quoted, dashboard.Quote(dialect, p))
		}
	}
	return strings.Join(quoted, ".")
}

// foldsToUpper reports whether a dialect stores the names in upper case that have no quotes.
func foldsToUpper(dialect string) bool {
	d := syntax.Lookup(dialect)
	return d != nil && d.Fold == syntax.FoldUpper
}

var lastSemicolon = regexp.MustCompile(`;(\s|;|--[^\n']*)*\z`)

// enclosed returns a query or an expression in parentheses, also if it ends with a semicolon or a comment.
func enclosed(sql string) string {
	return "(" + closed(lastSemicolon.ReplaceAllString(strings.TrimSpace(sql), "")) + ")"
}

// closed returns SQL after which more can follow, also if it ends with a comment.
func closed(sql string) string {
	if last := sql[strings.LastIndexByte(sql, '\n')+1:]; strings.Contains(last, "--") || strings.Contains(last, "#") {
		return sql + "\n"
	}
	return sql
}

// tags returns the tags with some names.
func tags(names []string) map[string]string {
	m := map[string]string{}
	for _, name := range names {
		if name != "" {
			m[name] = ""
		}
	}
	return m
}

// person returns the e-mail address of a user, or else the name.
func person(user *config.Value) []string {
	if name := cmp.Or(user.Text("email"), strings.TrimSpace(user.Text("first_name")+" "+user.Text("last_name")), user.Text("label")); name != "" {
		return []string{name}
	}
	return nil
}
