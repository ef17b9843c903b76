package mcp

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

type describeArguments struct {
	Named
	Paging
}

type description node

func describe(ctx context.Context, c *call, in describeArguments) error {
	root, of, err := c.resolve(ctx, in.Named)
	if err != nil {
		return err
	}
	data, err := apiclient.Describe(ctx, c.api, of)
	if err != nil {
		return err
	}
	d := (*description)(data.Node)
	if d == nil {
		return fmt.Errorf("%s has just been removed", full(root))
	}
	c.result = typed(root) + " "
	switch root.Type {
	case "Process":
		c.result += fmt.Sprintf("reads %s and writes %s.", plural(len(d.Reads), "data store"), number(len(d.Writes)))
	case "DataStore":
		c.result += "has " + plural(d.Columns.TotalCount, "known column") + ", "
		fallthrough
	default:
		c.result += fmt.Sprintf("is written by %s and read by %s.", plural(len(d.Producers), "job"), plural(len(d.Consumers), "job"))
	}
	d.addFacts(c)
	if err := doubtNeighbours(ctx, c, of, strings.ToUpper(root.Type)); err != nil {
		return err
	}
	if root.Type != "Column" {
		if err := addRuns(ctx, c, of); err != nil {
			return err
		}
	}
	if root.Type == "DataStore" {
		if err := addUsage(ctx, c, of); err != nil {
			return err
		}
	}
	d.addLists(c)
	return nil
}

const factsSection = "Facts"

func (d *description) addFacts(c *call) {
	d.Aliases = slices.DeleteFunc(d.Aliases, func(alias string) bool { return alias == full(node(*d)) }) // in another region
	facts := []string{
		labelled("description", d.Description), labelled("type", d.ColumnType), "owners: " + cmp.Or(enumerate(d.Owners), "none known"),
		labelled("tags", tagList(d.Tags)), labelled("region", d.Region), labelled("URL", d.URL), labelled("also named", enumerate(d.Aliases)),
	}
	if !d.DeletedAt.IsZero() {
		c.result += " It was deleted at " + formatTime(d.DeletedAt) + "."
	}
	for _, n := range d.Notices {
		facts = append(facts, "notice from "+n.Owner+": "+n.Text)
	}
	for _, fact := range facts {
		if fact != "" {
			c.add(factsSection, fact)
		}
	}
	if len(d.Unresolved) > 0 {
		c.lacks("not all of its SQL was understood: %s", enumerate(d.Unresolved))
	}
	if d.Provisional {
		c.note("Its lineage is provisional: the run that reported it has not completed.")
	}
}

func (d *description) addLists(c *call) {
	list := func(section string, nodes []node) {
		slices.SortFunc(nodes, func(a, b node) int { return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name)) })
		for _, n := range nodes {
			c.add(section, typed(n))
		}
	}
	list("Written by", d.Producers)
	list("Reads", d.Reads)
	list("Writes", d.Writes)
	for _, column := range d.Columns.Nodes {
		c.add("Columns", sentences(strings.TrimSpace(column.Path+" "+column.ColumnType), labelled("tags", tagList(column.Tags)),
			clip(column.Description, descriptionTokens)))
	}
	if more := d.Columns.TotalCount - len(d.Columns.Nodes); more > 0 {
		c.add("Columns", "and "+number(more)+" more, which find can search")
	}
	list("Read by", d.Consumers)
	// Parts of a script are items, so that a cursor can continue a long one.
	const linesPerItem = 20
	first := 1
	for lines := range slices.Chunk(sqlLines(d.SQL), linesPerItem) {
		c.add("SQL", fmt.Sprintf("from line %d", first), lines...)
		first += len(lines)
	}
}

func sqlLines(sql string) []string {
	if sql = strings.TrimRight(sql, "\r\n"); sql == "" {
		return nil
	}
	return strings.Split(sql, "\n")
}

// addRuns adds the last run or write of a node, when the next is due, and its problems.
func addRuns(ctx context.Context, c *call, of apiclient.NodeRef) error {
	data, err := apiclient.LastRun(ctx, c.api, of)
	if err != nil {
		return err
	}
	h := &data.Runs
	c.coverGaps(h.Complete, h.Gaps)
	for _, r := range h.Runs {
		took := ""
		if !r.EndedAt.IsZero() {
			took = "took " + r.EndedAt.Sub(r.StartedAt).Round(time.Second).String()
		}
		c.add(factsSection, sentences("last run: "+r.State, "started "+formatTime(r.StartedAt), took, clip(r.Error, descriptionTokens)))
	}
	for _, w := range h.Writes {
		rows := ""
		if w.Rows != nil {
			rows = plural(int(*w.Rows), "row")
		}
		c.add(factsSection, sentences("last written: "+formatTime(w.Time), rows))
	}
	if h.Due != nil {
		c.add(factsSection, sentences("due: "+formatTime(h.Due.Time), h.Due.Why))
	}
	for _, p := range h.Problems {
		c.add(factsSection, "problem: "+findingText(p))
	}
	return nil
}

// addUsage adds what query logs say about a data store.
func addUsage(ctx context.Context, c *call, of apiclient.NodeRef) error {
	data, err := apiclient.UsageSummary(ctx, c.api, of)
	if err != nil {
		return err
	}
	u := &data.Usage
	c.coverGaps(u.Complete, u.Gaps)
	c.doubt(u.Doubts, "NO_LOG")
	text := "unknown, no query log covers it"
	if u.Logged {
		text = fmt.Sprintf("%s by %s since %s", number(u.Reads), plural(u.Users, "user"), u.From.Format(time.DateOnly))
	}
	if !u.LastRead.IsZero() {
		text += ", the last at " + formatTime(u.LastRead)
	}
	c.add(factsSection, "queries: "+text)
	return nil
}
