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
	if apiclient.HasCode(err, apiclient.NotFound) && strings.EqualFold(in.Kind, "process") {
		// People call a model by the name of its table, whose description has its SQL.
		in.Kind = "datastore"
		if table, ref, notFound := c.resolve(ctx, in.Named); notFound == nil {
			root, of, err = table, ref, nil
		}
	}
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
	switch {
	case root.Type == "Column" && len(d.Producers) == 0: // a job may write it all the same, as a constant
		c.result += fmt.Sprintf("has no known input, and is read by %s.", plural(len(d.Consumers), "job"))
	case root.Type == "Process":
		c.result += fmt.Sprintf("reads %s and writes %s.", plural(len(d.Reads), "data store"), number(len(d.Writes)))
		if len(d.Reads)+len(d.Writes) == 0 {
			c.result += " If it is a DAG or an application, see its tasks for lineage."
		}
	case root.Type == "DataStore":
		c.result += "has " + plural(d.Columns.TotalCount, "known column") + ", "
		fallthrough
	default:
		c.result += fmt.Sprintf("is written by %s and read by %s.", plural(len(d.Producers), "job"), plural(len(d.Consumers), "job"))
	}
	if state := apiclient.Inactivity(d.Activity, time.Time{}); state != "" && d.DeletedAt.IsZero() {
		c.result += " It no longer runs (" + state + ")."
	}
	d.addFacts(c)
	if err := doubtNeighbours(ctx, c, of, strings.ToUpper(root.Type)); err != nil {
		return err
	}
	var results []testResult
	if root.Type != "Column" {
		if results, err = addRuns(ctx, c, of); err != nil {
			return err
		}
	}
	if root.Type == "DataStore" {
		if err := addUsage(ctx, c, of); err != nil {
			return err
		}
	}
	isService := func(job node) bool { return job.Kind == "SERVICE" }
	switch {
	case root.Type == "DataStore" && (root.Kind == "API" || root.Kind == "ENDPOINT"):
		err = addNeeds(ctx, c, of, "UPSTREAM")
	case slices.ContainsFunc(slices.Concat(d.Producers, d.Consumers), isService):
		err = addNeeds(ctx, c, of, "DOWNSTREAM")
	}
	if err != nil {
		return err
	}
	d.addLists(c, results)
	for _, v := range d.Variants {
		c.add("Variants", v.String())
	}
	switch {
	case root.Type != "DataStore" || len(d.Producers) == 0:
	case len(d.Producers) <= maxWriters:
		return addWritersSQL(ctx, c, of)
	default:
		c.note("The SQL is not shown because %d jobs write to this table. Describe one of the jobs to see its SQL.", len(d.Producers))
	}
	return nil
}

// addNeeds adds what an endpoint needs (UPSTREAM), or the endpoints and tasks of services that need a table or a column
// (DOWNSTREAM). No value has to flow for that.
func addNeeds(ctx context.Context, c *call, of apiclient.NodeRef, direction string) error {
	data, err := apiclient.Needs(ctx, c.api, of, direction, maxPage)
	if apiclient.LacksField(err) {
		c.note("The server is too old to list the statements of services.")
		return nil
	} else if err != nil {
		return err
	}
	c.cover(data.Needs.Complete, data.Needs.Gaps, data.Needs.Truncated)
	for _, n := range data.Needs.Needs {
		details := sentences(n.How(), n.Usage(), labelled("in doubt", n.Doubt))
		if direction == "UPSTREAM" {
			c.add("Tables that it needs", n.DataStore.Name, details)
		} else if n.Kind == "ENDPOINT" || n.Kind == "TASK" {
			c.add("Needed by services", n.Who(), details)
		}
	}
	return nil
}

// maxWriters is up to how many writers the description of a table has their SQL.
const maxWriters = 3

func addWritersSQL(ctx context.Context, c *call, of apiclient.NodeRef) error {
	data, err := apiclient.WritersSQL(ctx, c.api, of)
	for _, p := range data.Writers.Producers {
		file := ""
		if p.Facets.Task.File != p.Name {
			file = labelled("file", p.Facets.Task.File)
		}
		if facts := sentences(file, labelled("tags and settings", tagList(p.Tags))); facts != "" {
			at := slices.IndexFunc(c.items, func(it item) bool { return it.section != factsSection })
			c.items = slices.Insert(c.items, max(at, 0), item{factsSection, oneLine("its job " + short(p) + ": " + facts)})
		}
		addScript(c, "SQL of "+short(p), p.SQL)
	}
	return err
}

const factsSection = "Facts"

// unnamedRegion is the region of a server that has been given no name. It tells nothing.
const unnamedRegion = "local"

func (d *description) addFacts(c *call) {
	d.Aliases = slices.DeleteFunc(d.Aliases, func(alias string) bool { return alias == full(node(*d)) }) // in another region
	if d.Region == unnamedRegion {
		d.Region = ""
	}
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
		c.lacks("some of its SQL could not be analyzed: %s", enumerate(d.Unresolved))
	}
	if d.Provisional {
		c.note("Its lineage is provisional: the run that reported it has not completed.")
	}
}

func (d *description) addLists(c *call, results []testResult) {
	list := func(section string, nodes []node) {
		slices.SortFunc(nodes, func(a, b node) int { return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name)) })
		for _, n := range nodes {
			c.add(section, c.listed(n))
		}
	}
	list("Written by", d.Producers)
	list("Reads", d.Reads)
	list("Writes", d.Writes)
	d.addColumns(c)
	d.addTests(c, results)
	list("Read by", d.Consumers)
	addScript(c, "SQL", d.SQL)
}

// addColumns lists the columns, and marks those that only lineage names, such as the former name of a renamed one.
func (d *description) addColumns(c *call) {
	hasSchema := slices.ContainsFunc(d.Columns.Nodes, func(column node) bool { return column.Ordinal > 0 })
	for _, column := range d.Columns.Nodes {
		var remark string
		if isField := strings.ContainsAny(column.Path, ".["); hasSchema && column.Ordinal == 0 && !isField {
			remark = "not in the table's schema"
		}
		c.add("Columns", sentences(strings.TrimSpace(column.Path+" "+clip(column.ColumnType, meaningTokens)), remark,
			labelled("tags", tagList(column.Tags)), clip(column.Description, meaningTokens)))
	}
	if more := d.Columns.TotalCount - len(d.Columns.Nodes); more > 0 {
		c.add("Columns", "and "+number(more)+" more, which a search can find")
	}
}

// meaningTokens is how much of the description of a column that of its table shows.
const meaningTokens = 80

type testResult = apiclient.LastTestResult

// addTests adds the tests that are defined or have run, with their last results.
func (d *description) addTests(c *call, results []testResult) {
	tests := d.Tests
	if d.Type == "Column" {
		tests = slices.DeleteFunc(d.DataStore.Tests, func(t apiclient.Test) bool {
			return !slices.ContainsFunc(t.Columns, func(name string) bool { return strings.EqualFold(name, d.Path) })
		})
	}
	outcomes := map[[2]string]string{}
	for _, r := range results {
		outcome := "passed"
		if !r.Passed {
			outcome = "FAILED"
		}
		outcomes[[2]string{r.Name, r.Column}] = outcome + " at " + formatTime(r.Time)
		if !slices.ContainsFunc(tests, func(t apiclient.Test) bool { return t.Name == r.Name && t.Column == r.Column }) {
			tests = append(tests, apiclient.Test{Name: r.Name, Column: r.Column})
		}
	}
	for _, t := range tests {
		var details []string
		for _, a := range t.Arguments {
			details = append(details, a.Name+": "+clip(flatten(a.Value), meaningTokens))
		}
		if t.SQL != "" {
			details = append(details, "SQL: "+clip(flatten(t.SQL), meaningTokens))
		}
		c.add("Tests", sentences(t.Name, t.Kind, labelled("column", t.Column), outcomes[[2]string{t.Name, t.Column}]), details...)
	}
}

// addScript adds a script in parts, so that a cursor can continue a long one.
func addScript(c *call, section, sql string) {
	const linesPerItem = 20
	first := 1
	for lines := range slices.Chunk(sqlLines(sql), linesPerItem) {
		c.add(section, fmt.Sprintf("from line %d", first), lines...)
		first += len(lines)
	}
}

func sqlLines(sql string) []string {
	if sql = strings.TrimRight(sql, "\r\n"); sql == "" {
		return nil
	}
	return strings.Split(sql, "\n")
}

// addRuns adds the last run or write of a node, when the next is due, and its problems. It returns the results of its tests.
func addRuns(ctx context.Context, c *call, of apiclient.NodeRef) ([]testResult, error) {
	data, err := apiclient.LastRun(ctx, c.api, of)
	if err != nil {
		return nil, err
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
	return h.Tests, nil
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
	text := "unknown (no query log covers this table)"
	if u.Logged {
		text = fmt.Sprintf("%s by %s since %s", number(u.Reads), plural(u.Users, "user"), u.From.Format(time.DateOnly))
	}
	if !u.LastRead.IsZero() {
		text += ", most recently at " + formatTime(u.LastRead)
	}
	c.add(factsSection, "queries: "+text)
	return nil
}
