package mcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

type findArguments struct {
	Query     string `json:"query,omitempty" jsonschema:"words of a name or description, in any order"`
	Kind      string `json:"kind,omitempty" jsonschema:"only nodes of this kind; table or view is a type"`
	Type      string `json:"type,omitempty" jsonschema:"only this type: table, view, topic, file, page, endpoint, dashboard, chart, metric …"`
	Owner     string `json:"owner,omitempty" jsonschema:"only nodes with this owner, as answers spell it"`
	Tag       string `json:"tag,omitempty" jsonschema:"only nodes with this tag, as NAME or NAME=VALUE, also where it arrives by lineage"`
	Namespace string `json:"namespace,omitempty" jsonschema:"only this namespace"`
	Order     string `json:"order,omitempty" jsonschema:"name lists every match"`
	Paging
}

func tagList(tags []apiclient.Tag) string {
	var names []string
	for _, t := range tags {
		name := strings.TrimSuffix(t.Name+"="+t.Value, "=")
		if t.Possible {
			name += " (possibly)"
		} else if t.Exposure == "LOADS" {
			name += " (loaded)"
		}
		names = append(names, name)
	}
	return enumerate(names)
}

const (
	// maxPage is the length of the longest page that searches and most lists of GraphQL return.
	maxPage = 10_000
	// maxWords is how many words a search can match.
	maxWords = 16
	// descriptionTokens is how much of a description a list shows.
	descriptionTokens = 40
)

// typedFilter matches a filter among the words of a search, as the page takes it.
var typedFilter = regexp.MustCompile(`(?:^|\s)(tag|owner|type):(\S+)`)

// takeFilters moves such filters from the query to their own arguments, unless these are set.
func (in *findArguments) takeFilters() {
	arguments := map[string]*string{"tag": &in.Tag, "owner": &in.Owner, "type": &in.Type}
	in.Query = strings.TrimSpace(typedFilter.ReplaceAllStringFunc(in.Query, func(filter string) string {
		name, value, _ := strings.Cut(strings.TrimSpace(filter), ":")
		if *arguments[name] != "" {
			return filter
		}
		*arguments[name] = value
		return ""
	}))
}

func find(ctx context.Context, c *call, in findArguments) error {
	in.takeFilters()
	if in.Query+in.Kind+in.Type+in.Owner+in.Tag+in.Namespace == "" {
		return errors.New("give a query, or a kind, type, owner, tag or namespace")
	}
	var err error
	switch strings.TrimSuffix(strings.ToLower(in.Type), "s") {
	case "":
	case "job", "task", "proces":
		in.Kind, in.Type = "process", ""
	case "column", "field":
		in.Kind, in.Type = "column", ""
	default:
		if in.Type, err = c.checkType(ctx, "type", in.Type); err != nil {
			return err
		}
	}
	var kinds []string
	switch {
	case in.Kind != "":
		kinds = []string{strings.ToUpper(in.Kind)}
	case in.Type != "" || in.Query == "" && in.Tag == "": // a column has the type, owners and namespace of its data store
		kinds = []string{"DATASTORE", "PROCESS"}
	}
	order := strings.ToUpper(cmp.Or(in.Order, "relevance"))
	data, err := apiclient.Find(ctx, c.api, in.Query, kinds, in.Type, in.Owner, in.Tag, in.Namespace, min(c.reach(), maxPage), order)
	if err != nil {
		return err
	}
	s := &data.Search
	if len(s.Nodes) == 0 {
		err := errors.Join(c.checkValue(ctx, "owner", in.Owner), c.checkValue(ctx, "tag", in.Tag), c.checkValue(ctx, "namespace", in.Namespace))
		if err != nil {
			return err
		}
	}
	if in.Query != "" && in.Tag != "" && in.Kind != "process" {
		if err := addTaggedColumns(ctx, c, in); err != nil {
			return err
		}
	}
	if len(strings.Fields(in.Query)) > maxWords {
		c.lacks("a query of more than %d words only finds names that contain the exact phrase", maxWords)
	}
	namesakes := map[string]string{}
	for i, e := range s.Edges {
		if e.Namesakes > 0 && i < len(s.Nodes) {
			namesakes[s.Nodes[i].ID] = "also in " + plural(e.Namesakes, "other table")
		}
	}
	if len(namesakes) > 0 {
		c.note("Columns with the same name are listed once. To see them all, set the search type to column.")
	}
	list := func(section string, nodes []node) {
		for _, n := range nodes {
			c.add(section, sentences(typed(n), labelled("owner", enumerate(n.Owners)), labelled("tags", tagList(n.Tags)), namesakes[n.ID]),
				clip(n.Description, descriptionTokens))
		}
	}
	list("Matches", s.Nodes)
	list("Similar names", s.Similar)
	if s.Indexing {
		c.lacks("the search index is being updated; only matches of the exact text in names are complete")
	}
	switch found := len(s.Nodes); {
	case found == 0 && len(s.Similar) > 0:
		c.result = "Nothing matches the whole query, but some names are similar."
	case found == 0 && len(c.items) > 0:
		c.result = "No name matches, but the data store with this name has columns with the tag."
	case found == 0:
		c.result = "Nothing matches."
	case s.TotalCount != nil:
		c.result = fmt.Sprintf("Found %s, best match first.", plural(*s.TotalCount, "node"))
		c.unlisted.add("Matches", *s.TotalCount-found)
	case s.PageInfo.HasNextPage, len(namesakes) > 0 && !s.Indexing:
		c.result = fmt.Sprintf("Found more than %s, best match first.", plural(found, "node"))
		c.lacks("the matches were not all counted; narrow the search")
	default:
		c.result = fmt.Sprintf("Found %s, best match first.", plural(found, "node"))
	}
	return nil
}

// addTaggedColumns adds all columns with the tag of a search whose query is the name of a data store. The search itself finds a column
// only by a word of its own.
func addTaggedColumns(ctx context.Context, c *call, in findArguments) error {
	store, err := apiclient.ResolveAt(ctx, c.api, apiclient.NodeRef{Name: in.Query, Kind: "DATASTORE"}, time.Time{})
	if err != nil { // the query is no name, or that of several
		c.note("A column is only found if its own name or description has one of the words. To list all of a table's columns with the tag, search for the table name.")
		return nil
	}
	data, err := apiclient.Describe(ctx, c.api, apiclient.NodeRef{ID: store.ID})
	if err != nil || data.Node == nil {
		return err
	}
	isWanted := func(t apiclient.Tag) bool {
		return strings.EqualFold(t.Name, in.Tag) || strings.EqualFold(t.Name+"="+t.Value, in.Tag)
	}
	for _, column := range data.Node.Columns.Nodes {
		if slices.ContainsFunc(column.Tags, isWanted) {
			c.add("Columns of "+short(store)+" with the tag", sentences(escape(column.Path), labelled("tags", tagList(column.Tags))))
		}
	}
	return nil
}

// sentences joins those of some parts that are not empty.
func sentences(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "; ")
}
