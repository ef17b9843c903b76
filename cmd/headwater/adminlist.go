package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"text/tabwriter"

	"headwater/internal/apiclient"
)

// pageSize is the number of entries requested at a time.
const pageSize = 1000

// list prints the entries that a query has returned, or returns its error. columns are headings, each with the path of its value.
func (a *admin) list(entries []json.RawMessage, err error, columns string) error {
	if err != nil {
		return err
	}
	a.listed = true
	return a.print(entries, columns)
}

// allPages requests pages until it has most entries or there are no more.
func allPages(most int, ask func(first int, after string) (apiclient.Page, error)) ([]json.RawMessage, error) {
	var entries []json.RawMessage
	var after string
	for {
		p, err := ask(min(pageSize, most-len(entries)), after)
		if err != nil {
			return nil, err
		}
		entries = append(entries, p.Nodes...)
		if !p.PageInfo.HasNextPage || len(entries) >= most {
			return entries, nil
		}
		after = p.PageInfo.EndCursor
	}
}

// table prints a global table with its members.
func (a *admin) table(ctx context.Context, name string) error {
	type head struct {
		Name     string            `json:"name"`
		Kind     string            `json:"kind"`
		Declared bool              `json:"declared"`
		Members  []json.RawMessage `json:"members"`
	}
	var found head
	members, err := allPages(math.MaxInt, func(first int, after string) (apiclient.Page, error) {
		r, err := apiclient.GlobalTable(ctx, a, name, first, after)
		t := r.Catalog.GlobalTable
		if err == nil && t == nil {
			err = fmt.Errorf("%w: there is no global table %q", errNotFound, name)
		}
		if err != nil {
			return apiclient.Page{}, err
		}
		found = head{t.Name, t.Kind, t.Declared, nil}
		return t.Members, nil
	})
	if err != nil {
		return err
	}
	if found.Members = append([]json.RawMessage{}, members...); a.isSet("json") {
		return printJSON(a.out, found)
	}
	said := "fed by data catalogs"
	if found.Declared {
		said = "declared"
	}
	fmt.Fprintf(a.out, "%s, %s, %s, %d members\n", found.Name, found.Kind, said, len(members))
	return a.print(members, "REGION region, NAMESPACE namespace, NAME name, SOURCES sources")
}

// print prints entries, as JSON or as a table with headings. No entries are no
// table.
func (a *admin) print(entries []json.RawMessage, columns string) error {
	if a.isSet("json") {
		return printJSON(a.out, append([]json.RawMessage{}, entries...))
	}
	if len(entries) == 0 {
		fmt.Fprintln(a.flags.Output(), "there are none") // not to the output, whose lines a script may count
		return nil
	}
	var headings, paths []string
	for column := range strings.SplitSeq(columns, ", ") {
		at := strings.LastIndexByte(column, ' ')
		headings, paths = append(headings, column[:at]), append(paths, column[at+1:])
	}
	w := tabwriter.NewWriter(a.out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, strings.Join(headings, "\t"))
	for _, raw := range entries {
		var entry any
		d := json.NewDecoder(bytes.NewReader(raw))
		d.UseNumber()
		if err := d.Decode(&entry); err != nil {
			return err
		}
		cells := make([]string, len(paths))
		for i, path := range paths {
			cells[i] = cell(entry, path)
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	return w.Flush()
}

// cell formats the value at a path of an entry on one line. An empty value
// becomes a dash, so that no cell of the table is blank.
func cell(entry any, path string) string {
	for key := range strings.SplitSeq(path, ".") {
		fields, _ := entry.(map[string]any)
		entry = fields[key]
	}
	var s string
	switch v := entry.(type) {
	case nil:
	case bool:
		if s = "no"; v {
			s = "yes"
		}
	case []any:
		parts := make([]string, len(v))
		for i, p := range v {
			parts[i] = fmt.Sprint(p)
		}
		s = strings.Join(parts, ",")
	default:
		s = fmt.Sprint(v)
	}
	if s == "" {
		return "-"
	}
	return strings.NewReplacer("\t", " ", "\n", " ").Replace(s)
}
