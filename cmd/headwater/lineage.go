package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"headwater/internal/apiclient"
)

func lineageCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		up := f.Bool("up", false, "show only upstream lineage")
		down := f.Bool("down", false, "show only downstream lineage")
		depth := f.Int("depth", 3, "number of `hops`")
		limit := f.Int("limit", 1000, "maximum number of `nodes`, nearest first")
		columns := f.Bool("columns", false, "show column-level lineage; implied by #COLUMN")
		processes := f.Bool("processes", false, "show lineage between jobs instead of data stores")
		kinds := f.String("dependencies", "", "only these `kinds` of dependency, separated by commas: IDENTITY,JOIN,…")
		values := f.Bool("values-only", false, "ignore columns that are used only to join, filter, group or sort")
		only := f.String("only", "",
			"show only data stores of these comma-separated `types`, such as page,dashboard; use source for data "+
				"stores with nothing upstream")
		to := f.String("to", "", "show only the shortest paths between the given node and the node with this `name`")
		since := timeFlag(f, "since", "show only edges that were added, removed or changed since this `time`")
		showHidden := f.Bool("show-hidden", false, "include nodes hidden by filters in the Headwater catalog")
		activeOnly := f.Bool("active-only", false, "exclude edges from dormant and one-off jobs")
		skipUnseen := f.Bool("skip-unseen", false, "exclude edges through services in which a probe has not seen the values")
		environments := f.String("environment", "", "show only nodes in these comma-separated `environments`, such as production")
		region := f.String("region", "", "`region` of the node, if the name exists in several regions")
		asOf := timeFlag(f, "as-of", "query the lineage graph as it was at this `time`")
		atLeast := f.String("at-least", "", "wait until the event with this `receipt` can be queried")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			switch {
			case *up && *down || *columns && *processes:
				return wrongFlags("--up and --down cannot be combined, and neither can --columns and --processes")
			case *values && *kinds != "":
				return wrongFlags("--values-only and --dependencies cannot be combined")
			}
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region, asOf: *asOf})
			if err != nil {
				return err
			}
			if len(args) != 2 {
				return errUsage
			}
			direction, granularity := "BOTH", "DATASTORE"
			switch {
			case *up:
				direction = "UPSTREAM"
			case *down:
				direction = "DOWNSTREAM"
			}
			switch {
			case *columns || strings.Contains(args[1], "#"):
				granularity = "COLUMN"
			case *processes:
				granularity = "PROCESS"
			}

			// These questions have lists for answers, and not trees.
			if sources := strings.TrimSuffix(strings.ToLower(*only), "s") == "source"; sources || *to != "" || !since.IsZero() {
				if *kinds != "" || *showHidden || *atLeast != "" || *environments != "" || *activeOnly || *skipUnseen {
					return wrongFlags("--only source, --to and --since cannot be combined with --dependencies, --show-hidden, " +
						"--at-least, --active-only, --skip-unseen or --environment")
				}
				arguments := map[string]any{
					"name": strings.Join(args, " "), "region": *region, "direction": direction, "values_only": *values, "only": commaList(*only),
					"to": *to, "since": timeArgument(*since), "as_of": timeArgument(*asOf),
				}
				if *columns || *processes {
					arguments["by"] = strings.ToLower(granularity)
				}
				if isSet(f, "depth") || !since.IsZero() {
					arguments["depth"] = *depth
				}
				return connect().ask(ctx, toolCall{"lineage", arguments, []string{"paths"}}, answerForm{out: out, max: *limit, asJSON: *asJSON})
			}

			api, filter := connect().api(), apiclient.LineageFilter{ShowUnimportant: *showHidden}
			filter.ActiveOnly, filter.Environments, filter.SkipUnseen = *activeOnly, commaList(*environments), *skipUnseen
			for _, text := range commaList(*only) {
				kind, err := apiclient.StoreKind(ctx, api, text)
				if err != nil {
					return fmt.Errorf("--only: %w", err)
				}
				filter.DataStoreKinds = append(filter.DataStoreKinds, strings.ToUpper(kind))
			}
			dependencies := commaList(strings.ToUpper(*kinds))
			if *values {
				dependencies = apiclient.ValueKinds
			}
			ask := func() (*apiclient.LineageAnswer, error) {
				r, err := apiclient.Lineage(ctx, noticesIfKnown{api}, columnArgument(args[0], args[1], *region), direction, granularity, *depth, *limit,
					*asOf, *atLeast, dependencies, filter)
				return &r.Lineage, err
			}
			full, err := ask()
			switch {
			case err != nil:
				return err
			case *asJSON:
				return printJSON(out, api.Data)
			case !mayHaveUnseenEdges(full, *only != "") || isSet(f, "full"):
				return printTree(out, full, nil)
			}
			filter.SkipUnseen = true
			seen, err := ask()
			if err != nil && strings.Contains(err.Error(), "skipUnseen") { // the server is of an earlier release
				return printTree(out, full, nil)
			} else if err != nil {
				return err
			}
			return printTree(out, seen, foldedLineage(full, seen))
		}
	}
}

// commaList returns the values of a flag that separates them by commas, or nil if it is empty.
func commaList(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, ",")
}

// printTree prints one tree per direction. A node that has been printed before is not expanded again. Below the tree are
// the nodes that may belong to it: they are connected with a data store as a whole, and a column of that is in the tree.
// folded sums up what the answer has left out.
func printTree(out io.Writer, a *apiclient.LineageAnswer, folded []string) error {
	labels := map[string]string{}
	process := map[string]bool{}
	hasColumns := map[string]bool{} // data stores with columns in the answer
	distance := map[string][2]*int{}
	for _, n := range a.Nodes {
		label := n.Node.Namespace + " " + n.Node.Name
		if n.Node.Type == "Column" {
			label = n.Node.Namespace + " " + n.Node.DataStore.Name + "#" + n.Node.Path
			hasColumns[n.Node.DataStore.ID] = true
		}
		if kind := " (" + strings.ToLower(n.Node.Kind) + ")"; n.Node.Kind != "" && !strings.HasSuffix(label, kind) {
			label += kind
		}
		for _, notice := range n.Node.Notices {
			label += " (notice " + notice.Name + ")"
		}
		labels[n.Node.ID] = escapeControls(label)
		process[n.Node.ID] = n.Node.Type == "Process"
		distance[n.Node.ID] = [2]*int{n.Upstream, n.Downstream}
	}
	root := a.Root.ID
	fmt.Fprintln(out, labels[root])
	for dir, title := range []string{"comes from", "feeds"} {
		next := map[string]map[string]string{}
		for _, e := range a.Edges {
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
			if state := apiclient.Inactivity(e.Activity, e.LastRunAt); state != "" {
				note = strings.TrimPrefix(note+"; "+state, "; ")
			}
			if e.Probe != "" {
				note = strings.TrimPrefix(note+"; "+verdictText(e.Probe), "; ")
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
			fmt.Fprintln(out, "possibly also (table-level lineage only)\n  "+strings.Join(possible, "\n  "))
		}
	}
	printLines(out, folded)
	printNotices(out, a)
	if n := a.Hidden.Unimportant; n > 0 {
		fmt.Fprintf(out, "hidden: %d by Headwater catalog filters; --show-hidden shows them\n", n)
	}
	if t := a.Truncated; t.Reason != "" {
		fmt.Fprintf(out, "truncated: %s\n", strings.ToLower(t.Reason))
		fmt.Fprintln(out, "           The answer is incomplete: raise --max, or narrow the query.")
	} else if len(a.Edges) == 0 && len(a.Nodes) <= 1 && a.Doubts != nil && folded == nil {
		fmt.Fprintln(out, "no lineage of the requested kind is known")
		fmt.Fprintf(out, examinedLine+"\n", "flows")
	}
	if a.Doubts == nil { // the server is of an earlier release
		printIncomplete(out, a)
	}
	printDoubts(out, a.Complete, a.Doubts)
	for _, g := range a.Gaps {
		fmt.Fprintf(out, "incomplete: region %s did not answer: %s\n", escapeControls(g.Region), escapeControls(g.Reason))
	}
	if len(a.Edges) > 0 && setHeadline(out, "%s of:", countByDirection(distance)) {
		return nil
	}
	_, err := fmt.Fprintf(out, "%s, %s\n", plural(len(a.Nodes), "node"), plural(len(a.Edges), "edge"))
	return err
}

// countByDirection says how many nodes have a distance upstream, and how many one downstream.
func countByDirection(distances map[string][2]*int) string {
	var parts []string
	for i, direction := range []string{" upstream", " downstream"} {
		n := 0
		for _, d := range distances {
			if d[i] != nil && *d[i] > 0 {
				n++
			}
		}
		if n > 0 {
			parts = append(parts, plural(n, "node")+direction)
		}
	}
	return cmp.Or(strings.Join(parts, " and "), "The lineage")
}

func deleteCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		kind := f.String("kind", "", "`kind` of the node, if the name is ambiguous: datastore or process")
		asJSON := f.Bool("json", false, "print JSON")
		region := f.String("region", "", "`region` of the node, if the name exists in several regions")
		return func(ctx context.Context, args []string) error {
			if len(args) == 1 {
				return wrongFlags("specify the namespace too; you can look it up with `headwater search`")
			}
			if len(args) != 2 {
				return errUsage
			}
			of := apiclient.NodeRef{Namespace: args[0], Name: args[1], Region: *region, Kind: strings.ToUpper(*kind)}
			r, err := apiclient.DeleteNode(ctx, connect().api(), of)
			if err != nil {
				return err
			}
			if *asJSON {
				return printJSON(out, map[string]string{"receipt": r.DeleteNode.Position})
			}
			_, err = fmt.Fprintln(out, "deleted, receipt", r.DeleteNode.Position)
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
