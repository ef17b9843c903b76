package main

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"headwater/ingest"
)

// writeSummary prints what has been understood of a source, and at most perFile problems of each of its parts.
func writeSummary(w io.Writer, name string, l *ingest.Listing, perFile int) {
	line := func(format string, args ...any) { fmt.Fprintln(w, escapeControls(fmt.Sprintf(format, args...))) }
	var parts []string
	problems := map[string][]ingest.Problem{}
	for _, p := range l.Problems {
		if problems[p.Where] == nil {
			parts = append(parts, p.Where)
		}
		problems[p.Where] = append(problems[p.Where], p)
	}
	if len(parts) > 0 && perFile > 0 {
		line("Not understood:")
		for _, where := range parts {
			list := problems[where]
			for _, p := range list[:min(len(list), perFile)] {
				line("  %s", p)
			}
			if len(list) > perFile {
				line("  %s: and %d more (--problems)", where, len(list)-perFile)
			}
		}
		line("")
	}
	if len(l.Guesses) > 0 {
		line("Guessed:")
		for _, g := range l.Guesses {
			line("  %s", g)
		}
		line("")
	}
	c := &l.Counts
	line("%s", name)
	if c.Files > 0 {
		line("  files     %d of %d read%s", c.Used, c.Files, breakdown("; not ", c.Skipped, ""))
	}
	tasks := 0
	for _, n := range c.Tasks {
		tasks += n
	}
	line("  tasks     %d%s", tasks, breakdown(" (", c.Tasks, ")"))
	if all := c.Written + c.Missed; all == 0 {
		line("  tables    %d", c.Tables)
	} else {
		line("  tables    %d; %d of the %d that are written have sources and no doubt (%d%%)", c.Tables, c.Whole, all, percent(int64(c.Whole), int64(all)))
	}
	if lacking := lackingTables(c); lacking != "" {
		line("            %s", lacking)
	}

	// What was missed or is in doubt has columns that are not known. It counts as if it had as many as the rest, and none had lineage.
	if doubted := c.Missed + max(0, c.Sourced-c.Whole); c.Columns > 0 && doubted > 0 {
		all := int64(c.Written + c.Missed)
		share := percent(int64(c.Traced)*(all-int64(doubted)), int64(c.Columns)*all)
		line("  columns   %d of the %d that are known have lineage (about %d%% of all, without a doubt)", c.Traced, c.Columns, share)
	} else if c.Columns > 0 {
		line("  columns   %d of the %d in these have lineage (%d%%)", c.Traced, c.Columns, percent(int64(c.Traced), int64(c.Columns)))
	}
	if c.Opaque > 0 {
		line("            the columns of %d written tables are not known", c.Opaque)
	}
	if len(parts) > 0 {
		line("  problems  %d", len(l.Problems))
	}
	line("")
	if len(l.Advice) > 0 {
		line("To gain most:")
		for _, step := range l.Advice {
			line("  %s", step)
		}
		line("")
	}
}

// lackingTables says why written tables do not count as understood, or returns an empty string.
func lackingTables(c *ingest.Counts) string {
	var parts []string
	for _, part := range []struct {
		count int
		what  string
	}{
		{c.Missed, "in what was not read, or without a known name"}, {c.Written - c.Whole - c.Split, "without a source or only partly understood"},
		{c.Split, "probably under two names"},
	} {
		if part.count > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", part.count, part.what))
		}
	}
	return strings.Join(parts, "; ")
}

// breakdown lists the largest counts between two texts. It returns an empty string if there are none.
func breakdown(before string, counts map[string]int, after string) string {
	const most = 8
	var list []string
	for _, name := range slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }) {
		list = append(list, fmt.Sprintf("%d %s", counts[name], name))
	}
	if len(list) == 0 {
		return ""
	}
	if len(list) > most {
		list = append(list[:most], "…")
	}
	return before + strings.Join(list, ", ") + after
}
