// Package tool reads Superset, Metabase and Grafana, from the files that they export or from their APIs.
//
// Each reader collects the tool's documents, writes the query of each chart and metric as SQL over the tables of the database, and
// lists the messages of package dashboard. Data sets, models and saved questions become subqueries, and so no nodes of the graph.
package tool

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// The tools, as the schemes of their namespaces.
const (
	Superset = "superset"
	Metabase = "metabase"
	Grafana  = "grafana"
)

// Options say what a tool's documents may leave out.
type Options struct {
	// Name is that of the source. It takes the place of hosts that are not known.
	Name string
	// Namespaces are URLs of databases, and of tools as [Server] takes them.
	Namespaces []string
	// Columns, unless nil, returns those of a table. The tools of [OfFile] need them for unqualified names in their SQL.
	Columns func(graph.Name) (columns []string, known bool)
}

// Server takes apart a URL like superset+https://bi.example. The tool is empty if the URL is no such one.
func Server(text string) (tool string, server *url.URL) {
	tool, rest, _ := strings.Cut(text, "+")
	server, err := url.Parse(rest)
	if readers[tool] == nil || err != nil || server.Scheme != "http" && server.Scheme != "https" || server.Host == "" {
		return "", nil
	}
	return tool, server
}

// A reader collects the documents of one tool, in any order.
type reader interface {
	// add adds the document in a file. where is its path.
	add(where string, document *config.Value)
	// pull adds the documents of an API. After an error, the reader has only items that are complete.
	pull(ctx context.Context, api API) error
	// list lists the items.
	list()
}

var readers = map[string]func(*lister) reader{Superset: newSuperset, Metabase: newMetabase, Grafana: newGrafana}

// An API returns the answer for a path below a tool's URL. It has signed in. An error that concerns only that path wraps
// [ingest.ErrUnreadable] or [ErrRefused].
type API func(ctx context.Context, path string, query url.Values) ([]byte, error)

// ErrRefused is wrapped by the errors of an API for what does not exist, or what the user may not see.
var ErrRefused = errors.New("it does not exist, or the user may not read it")

func (api API) get(ctx context.Context, path string, query url.Values) (*config.Value, error) {
	body, err := api(ctx, path, query)
	if errors.Is(err, ErrRefused) && !errors.Is(err, ingest.ErrUnreadable) {
		err = fmt.Errorf("%w: %w", ingest.ErrUnreadable, err)
	}
	if err != nil {
		return nil, err
	}
	v, err := config.JSON(string(body))
	if err != nil { // it does not quote the answer
		return nil, fmt.Errorf("%w: the answer for %s is not the JSON that was expected: %w", ingest.ErrUnreadable, path, err)
	}
	if !v.IsObject() && !v.IsList() {
		return nil, fmt.Errorf("%w: the answer for %s is not the JSON that was expected", ingest.ErrUnreadable, path)
	}
	return v, nil
}

// optional is get for what may be refused. It then returns nil.
func (api API) optional(ctx context.Context, path string) (*config.Value, error) {
	v, err := api.get(ctx, path, nil)
	if errors.Is(err, ErrRefused) {
		return nil, nil
	}
	return v, err
}

// maxPages ends a list of which a server keeps sending pages.
const maxPages = 10_000

// pages returns the elements of a list, each identified by the member key. page returns the elements of a page, counted from 0, and
// the size of the list or -1. The tools page by offset, so an element is skipped if another one is deleted meanwhile: a list that
// does not add up is an error.
func pages(what, key string, page func(number, offset int) (elements []*config.Value, total int, err error)) ([]*config.Value, error) {
	var all []*config.Value
	seen, first := map[string]bool{}, 0
	for number := range maxPages {
		elements, total, err := page(number, len(all))
		if err != nil {
			return nil, err
		}
		if number == 0 {
			first = total
		}
		for _, e := range elements {
			seen[e.Text(key)] = true
		}
		switch all = append(all, elements...); {
		case total != first || len(seen) != len(all) || len(elements) == 0 && len(all) < total:
			return nil, errors.New("the list of " + what + " has changed while it was read")
		case len(elements) == 0 || total >= 0 && len(all) >= total:
			return all, nil
		}
	}
	return nil, errors.New("the list of " + what + " does not end")
}

// Pull reads a tool through its API. If it returns an error, the listing is partial.
func Pull(ctx context.Context, tool string, server *url.URL, api API, o Options) (ingest.Listing, error) {
	var listing ingest.Listing
	r := readers[tool](newLister(&listing, tool, server, o))
	err := r.pull(ctx, api)
	r.list()
	listing.Partial = err != nil
	return listing, err
}

// jsonStart matches the beginning of an object or a list, which may follow comments.
const jsonStart = `\A(?:\s|//.*|#.*)*[\[{]`

// signatures tell the documents of the tools. All expressions of one must match.
var signatures = []struct {
	tool  string
	match []*regexp.Regexp
}{
	{Superset, expressions(`(?m)^(slice_name|dashboard_title|database_uuid|sqlalchemy_uri):`, `(?m)^(uuid|params|position|table_name):`)},
	{Metabase, expressions(`(?m)^serdes/meta:`)},
	{Metabase, expressions(jsonStart, `"(dataset_query|dashcards|ordered_cards|is_full_sync|db_id)"\s*:`, `"(created_at|entity_id)"`)},
	{Metabase, expressions(jsonStart, `"(definition|content)"\s*:`, `"creator_id"`, `"entity_id"`)}, // segments and snippets
	{Grafana, expressions(jsonStart, `"(panels|rows|elements)"\s*:`, `"(schemaVersion|gridPos|templating|timeSettings)"\s*:`)},
	{Grafana, expressions(`(?m)^apiVersion: ["']?dashboard\.grafana\.app/`, `(?m)^kind: ["']?Dashboard\b`)},
	{Grafana, expressions(`(?m)^datasources:`, `(?m)^[\s-]+(access|url|uid|jsonData):`, `(?m)^[\s-]+type:`)},
}

func expressions(patterns ...string) (list []*regexp.Regexp) {
	for _, p := range patterns {
		list = append(list, regexp.MustCompile(p))
	}
	return list
}

// Recognize returns the tool whose export a file belongs to, or an empty string.
func Recognize(path, text string) string {
	if !isJSON(path) && !strings.HasSuffix(path, ".yaml") && !strings.HasSuffix(path, ".yml") {
		return ""
	}
next:
	for _, s := range signatures {
		for _, e := range s.match {
			if !e.MatchString(text) {
				continue next
			}
		}
		return s.tool
	}
	return ""
}

func isJSON(path string) bool { return strings.HasSuffix(strings.ToLower(path), ".json") }

// A File is one that Recognize has recognized.
type File struct{ Path, Text string }

// Read adds the items in the files of one tool to a listing.
func Read(to *ingest.Listing, tool string, files []File, o Options) {
	if fileReaders[tool] != nil {
		readProject(to, tool, files, o)
		return
	}
	var server *url.URL
	for _, n := range o.Namespaces {
		if t, u := Server(n); t == tool && server == nil {
			server = u
		}
	}
	l := newLister(to, tool, server, o)
	r := readers[tool](l)
	for _, f := range files {
		parse := config.YAML
		if isJSON(f.Path) {
			parse = config.JSON
		}
		document, err := parse(f.Text)
		if e, ok := errors.AsType[*config.Error](err); ok {
			to.Problems = append(to.Problems,
				ingest.Problem{Where: f.Path, Line: e.Line, Unread: true}.Because(problem.FileBroken.New(e.Reason)))
			continue
		}
		r.add(f.Path, document)
	}
	r.list()
}
