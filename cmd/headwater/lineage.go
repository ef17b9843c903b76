package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
)

const lineageQuery = `query ($of: NodeRef!, $direction: Direction!, $granularity: Granularity!, $depth: Int!, $limit: Int!, $asOf: DateTime, $atLeast: String, $dependencies: [DependencyKind!], $filter: LineageFilter) {
  lineage(of: $of, direction: $direction, granularity: $granularity, depth: $depth, limit: $limit, asOf: $asOf, atLeast: $atLeast, dependencies: $dependencies, filter: $filter) {
    root { id ... on DataStore { producers { ...marks } } ... on Column { dataStore { producers { ...marks } } } }
    nodes { distance upstream downstream node { __typename id region namespace name ` + noticeFields + ` ... on Column { path dataStore { id name } } ... on DataStore { kind } ... on Process { kind } } }
    edges { from to kinds coarse crossRegion sources { origin process { ...marks } } }
    complete changed revision truncated { reason after } gaps { region reason } hidden { filtered unimportant }
  }
}
fragment marks on Process { namespace name tags { name value } }`

// A lineageAnswer is the response to lineageQuery.
type lineageAnswer struct {
	Lineage struct {
		Root struct {
			ID        string
			Producers []markedProcess
			DataStore struct{ Producers []markedProcess }
		}
		Nodes []struct {
			Distance             int
			Upstream, Downstream *int
			Node                 struct {
				Typename                                string `json:"__typename"`
				ID, Region, Namespace, Name, Path, Kind string
				DataStore                               struct{ ID, Name string }
				Notices                                 []notice
			}
		}
		Edges []struct {
			From, To string
			Kinds    []string
			Coarse   bool
			Sources  []struct {
				Origin  string
				Process *markedProcess
			}
		}
		Complete  bool
		Truncated *struct{ Reason, After string }
		Gaps      []struct{ Region, Reason string }
		Revision  string
		Hidden    struct{ Unimportant int }
	}
}

func lineageCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		up := f.Bool("up", false, "only what it comes from")
		down := f.Bool("down", false, "only what depends on it")
		depth := f.Int("depth", 3, "number of `hops`")
		limit := f.Int("limit", 1000, "maximum number of `nodes`, nearest first")
		columns := f.Bool("columns", false, "by column; implied by #COLUMN")
		processes := f.Bool("processes", false, "by process instead of by data store")
		kinds := f.String("dependencies", "", "only these `kinds` of dependency, separated by commas: IDENTITY,JOIN,…")
		only := f.String("only", "", "show only data stores of these `kinds`, separated by commas: PAGE,DASHBOARD,…")
		showHidden := f.Bool("show-hidden", false, "also show the nodes that filters of the catalog hide")
		region := f.String("region", "", "`region` of the node, if several have one with this name")
		asOf := f.String("as-of", "", "query the graph as it was at this `time` (RFC 3339)")
		atLeast := f.String("at-least", "", "wait until the event with this `receipt` can be queried")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region})
			if err != nil {
				return err
			}
			if len(args) != 2 || *up && *down || *columns && *processes {
				return errUsage
			}
			of := map[string]any{"namespace": args[0], "name": args[1], "region": *region}
			if name, column, ok := strings.Cut(args[1], "#"); ok {
				of["name"], of["column"] = name, column
				*columns = true
			}
			v := map[string]any{"of": of, "direction": "BOTH", "granularity": "DATASTORE", "depth": *depth, "limit": *limit}
			switch {
			case *up:
				v["direction"] = "UPSTREAM"
			case *down:
				v["direction"] = "DOWNSTREAM"
			}
			switch {
			case *columns:
				v["granularity"] = "COLUMN"
			case *processes:
				v["granularity"] = "PROCESS"
			}
			if *kinds != "" {
				v["dependencies"] = strings.Split(strings.ToUpper(*kinds), ",")
			}
			filter := map[string]any{"showUnimportant": *showHidden}
			v["filter"] = filter
			if *only != "" {
				filter["dataStoreKinds"] = strings.Split(strings.ToUpper(*only), ",")
			}
			if *asOf != "" {
				t, err := time.Parse(time.RFC3339, *asOf)
				if err != nil {
					return fmt.Errorf("--as-of: invalid time %q; use the form 2026-03-01T12:00:00Z", *asOf)
				}
				v["asOf"] = t
			}
			if *atLeast != "" {
				v["atLeast"] = *atLeast
			}
			raw, err := askLineage(ctx, connect(), v)
			if err != nil {
				return err
			}
			if *asJSON {
				return printJSON(out, raw)
			}
			var a lineageAnswer
			if err := json.Unmarshal(raw, &a); err != nil {
				return err
			}
			return printTree(out, &a)
		}
	}
}

// printTree prints one tree per direction. A node that has been printed before is not expanded again. Below the tree are
// the nodes that may belong to it: they are connected with a data store as a whole, and a column of that is in the tree.
func printTree(out io.Writer, a *lineageAnswer) error {
	labels := map[string]string{}
	process := map[string]bool{}
	hasColumns := map[string]bool{} // data stores with columns in the answer
	distance := map[string][2]*int{}
	for _, n := range a.Lineage.Nodes {
		label := n.Node.Namespace + " " + n.Node.Name
		if n.Node.Typename == "Column" {
			label = n.Node.Namespace + " " + n.Node.DataStore.Name + "#" + n.Node.Path
			hasColumns[n.Node.DataStore.ID] = true
		}
		if n.Node.Kind != "" {
			label += " (" + strings.ToLower(n.Node.Kind) + ")"
		}
		for _, notice := range n.Node.Notices {
			label += " (notice " + notice.Name + ")"
		}
		labels[n.Node.ID] = escapeControls(label)
		process[n.Node.ID] = n.Node.Typename == "Process"
		distance[n.Node.ID] = [2]*int{n.Upstream, n.Downstream}
	}
	root := a.Lineage.Root.ID
	fmt.Fprintln(out, labels[root])
	for dir, title := range []string{"comes from", "feeds"} {
		next := map[string]map[string]string{}
		for _, e := range a.Lineage.Edges {
			near, far := e.To, e.From
			if dir == 1 {
				near, far = e.From, e.To
			}
			if next[near] == nil {
				next[near] = map[string]string{}
			}
			kinds := e.Kinds
			if e.Coarse && (len(kinds) == 0 || len(hasColumns) > 0) {
				kinds = append([]string{"coarse"}, kinds...)
			}
			note := strings.ToLower(strings.Join(kinds, ", "))
			by := map[string]bool{}
			for _, s := range e.Sources {
				if s.Process != nil && !process[e.From] && !process[e.To] {
					by[s.Process.Name] = true
				}
			}
			if len(by) > 5 { // a flow through nodes that --only leaves out
				note += fmt.Sprintf(" by %d processes", len(by))
			} else if len(by) > 0 {
				note += " by " + strings.Join(slices.Sorted(maps.Keys(by)), ", ")
			}
			next[near][far] = escapeControls(strings.TrimSpace(note))
		}
		// The columns of the root, or its data store, are at distance 0 as well and start trees of their own.
		starts := []string{root}
		for id, d := range distance {
			if id != root && d[dir] != nil && *d[dir] == 0 {
				starts = append(starts, id)
			}
		}
		slices.Sort(starts[1:])
		seen := map[string]bool{}
		titled := false
		var walk func(id, indent string)
		walk = func(id, indent string) {
			seen[id] = true
			for _, far := range slices.SortedFunc(maps.Keys(next[id]), func(x, y string) int { return strings.Compare(labels[x], labels[y]) }) {
				d := distance[far][dir]
				if d == nil {
					continue
				}
				if !titled {
					fmt.Fprintln(out, title)
					titled = true
				}
				again := seen[far]
				mark := ""
				if again {
					mark = "  (see above)"
				}
				fmt.Fprintln(out, indent+labels[far]+inBrackets(next[id][far])+mark)
				if !again {
					walk(far, indent+"  ")
				}
			}
		}
		for _, s := range starts {
			if seen[s] {
				continue
			}
			if len(next[s]) > 0 && s != root {
				if !titled {
					fmt.Fprintln(out, title)
					titled = true
				}
				fmt.Fprintf(out, "  of %s\n", labels[s])
				walk(s, "    ")
				continue
			}
			walk(s, "  ")
		}
		var possible []string
		for id, d := range distance {
			if d[dir] != nil && !seen[id] && !hasColumns[id] {
				possible = append(possible, labels[id])
			}
		}
		if len(possible) > 0 {
			slices.Sort(possible)
			fmt.Fprintln(out, "perhaps also, not known by column\n  "+strings.Join(possible, "\n  "))
		}
	}
	printNotices(out, a)
	if n := a.Lineage.Hidden.Unimportant; n > 0 {
		fmt.Fprintf(out, "hidden: %d by filters of the catalog; --show-hidden shows them\n", n)
	}
	if t := a.Lineage.Truncated; t != nil {
		fmt.Fprintf(out, "truncated: %s\n", strings.ToLower(t.Reason))
	}
	printIncomplete(out, a)
	for _, g := range a.Lineage.Gaps {
		fmt.Fprintf(out, "gap: region %s: %s\n", g.Region, g.Reason)
	}
	_, err := fmt.Fprintf(out, "%d nodes, %d edges, %s\n", len(a.Lineage.Nodes), len(a.Lineage.Edges), a.Lineage.Revision)
	return err
}

func deleteCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		kind := f.String("kind", "", "DATASTORE or PROCESS, if the name is ambiguous (`kind`)")
		region := f.String("region", "", "`region` of the node, if several have one with this name")
		return func(ctx context.Context, args []string) error {
			if len(args) != 2 {
				return errUsage
			}
			of := map[string]any{"namespace": args[0], "name": args[1]}
			if *region != "" {
				of["region"] = *region
			}
			if *kind != "" {
				of["kind"] = strings.ToUpper(*kind)
			}
			var a struct{ DeleteNode struct{ Position string } }
			if err := connect().graphql(ctx, `mutation ($of: NodeRef!) { deleteNode(of: $of) { position } }`, map[string]any{"of": of}, &a); err != nil {
				return err
			}
			_, err := fmt.Fprintln(out, "deleted, receipt", a.DeleteNode.Position)
			return err
		}
	}
}

// inBrackets returns a note in brackets, or nothing for an empty one.
func inBrackets(note string) string {
	if note == "" {
		return ""
	}
	return "  [" + note + "]"
}
