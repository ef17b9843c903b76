// Package screen shortens the output of a command so that it fits a terminal.
//
// It reads the output as an outline, in which indentation makes a line the child of an earlier one. The first line and
// the warnings always stay. The rest is shown from the top level down, and all sections take turns, so that a long
// section cannot push out the others. Each gap is marked.
package screen

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"
)

// A Size is that of a terminal, in characters.
type Size struct{ Columns, Rows int }

type line struct {
	text string
	// parent and previous, its sibling, must be shown before it can be.
	parent, previous, lastChild *line
	indent, depth               int
	// turn is the sum of its own position among its siblings and those of its ancestors below the top level.
	turn int
	// afterBlank is set if an empty line precedes it.
	afterBlank, isWarning, isShown bool
}

var (
	warning = regexp.MustCompile(`^(doubt|incomplete|truncated|accepted|hidden|examined|note): |` +
		`^(only loads|possible) \(|^\d+ more; `)
	server = regexp.MustCompile(`(?m)^( +(\w+))://(\S+?[^:\s]) `)
)

// warningsKept is how many warnings with one label stay, whatever the size.
const warningsKept = 2

// Fit returns a text that leaves room for the prompt. hint says how to see everything; the text may have it already.
func Fit(text string, size Size, hint string) string {
	const promptRows = 2
	rows := size.Rows - promptRows
	if size.rowsOf(text) <= rows {
		return text
	}
	lines := parse(withoutServers(strings.ReplaceAll(text, hint+"\n", "")))
	for _, l := range lines {
		l.text = size.clip(l.text)
	}
	for _, l := range candidates(lines) {
		if l.parent != nil && !l.parent.isShown || l.previous != nil && !l.previous.isShown && !l.isWarning {
			continue
		}
		l.isShown = true
		l.isShown = size.rowsOf(render(lines, hint)) <= rows
	}
	return render(lines, hint)
}

// withoutServers shortens the namespace at the start of a list item to its platform, if it is the first server of
// that platform. Other servers keep their names, so they can still be told apart.
func withoutServers(text string) string {
	hosts := map[string]string{}
	for _, m := range server.FindAllStringSubmatch(text, -1) {
		hosts[m[2]] = cmp.Or(hosts[m[2]], m[3])
	}
	return server.ReplaceAllStringFunc(text, func(start string) string {
		if m := server.FindStringSubmatch(start); hosts[m[2]] == m[3] && strings.Contains(m[3], ":") {
			return m[1] + " "
		}
		return start
	})
}

func parse(text string) (lines []*line) {
	var last, lastAtTop *line
	afterBlank := false
	for text := range strings.SplitSeq(text, "\n") {
		if strings.TrimSpace(text) == "" {
			afterBlank = last != nil
			continue
		}
		l := &line{
			text: text, afterBlank: afterBlank, indent: len(text) - len(strings.TrimLeft(text, " ")), parent: last,
		}
		for l.parent != nil && l.parent.indent >= l.indent {
			l.parent = l.parent.parent
		}
		if p := l.parent; p != nil {
			l.depth, l.previous, p.lastChild = p.depth+1, p.lastChild, l
			l.turn = cmp.Or(l.previous, p).turn + 1
		} else if l.isWarning = warning.MatchString(text); !l.isWarning {
			l.previous, lastAtTop = lastAtTop, l
		}
		lines, last, afterBlank = append(lines, l), l, false
	}
	return lines
}

// candidates shows the lines that always stay, and returns the others in the order in which they get room.
func candidates(lines []*line) (rest []*line) {
	const maxWarnings = 5
	warnings := map[string]int{}
	for i, l := range lines {
		label, _, _ := strings.Cut(l.text, " ")
		if l.isWarning {
			warnings[label]++
			l.depth, l.turn = 1, warnings[label]
		}
		if l.parent == lines[0] {
			l.turn = 0 // the first section is the answer itself
		}
		l.isShown = i == 0 || l.isWarning && warnings[label] <= warningsKept
		if !l.isShown && (!l.isWarning || warnings[label] <= maxWarnings) {
			rest = append(rest, l)
		}
	}
	slices.SortStableFunc(rest, func(a, b *line) int { return cmp.Or(a.depth-b.depth, a.turn-b.turn) })
	return rest
}

func render(lines []*line, hint string) string {
	var b strings.Builder
	gap, hidden, warnings := 0, 0, 0
	endLine := func() {
		if gap > 0 {
			fmt.Fprintf(&b, " [+%d]", gap)
		}
		b.WriteByte('\n')
		gap = 0
	}
	for i, l := range lines {
		if !l.isShown {
			gap, hidden = gap+1, hidden+1
			if l.isWarning {
				warnings++
			}
			continue
		}
		if i > 0 {
			endLine()
		}
		if l.afterBlank && i == 1 {
			b.WriteByte('\n')
		}
		b.WriteString(l.text)
	}
	endLine()
	switch {
	case warnings > 0:
		fmt.Fprintf(&b, "[+N] marks hidden lines (%d in all, %d with warnings). ", hidden, warnings)
	case hidden > 0:
		fmt.Fprintf(&b, "[+N] marks hidden lines (%d in all). ", hidden)
	}
	return b.String() + hint + "\n"
}

var tableRow = regexp.MustCompile(`\S  +\S.*  +\S.*  +\S`)

// clip cuts a row of a table at the edge of the screen, and any other line after three rows.
func (s Size) clip(text string) string {
	const markWidth = len("… [+999]")
	room := 3 * s.Columns
	if tableRow.MatchString(text) {
		room = s.Columns
	}
	if widthOf(text) <= room {
		return text
	}
	for i, r := range text {
		if room -= widthOf(string(r)); room < markWidth {
			return text[:i] + "…"
		}
	}
	return text
}

func (s Size) rowsOf(text string) (rows int) {
	for line := range strings.Lines(text) {
		rows += max(1, (widthOf(strings.TrimSuffix(line, "\n"))+s.Columns-1)/s.Columns)
	}
	return rows
}

func widthOf(text string) (columns int) {
	for _, r := range text {
		columns++
		if kind := width.LookupRune(r).Kind(); kind == width.EastAsianWide || kind == width.EastAsianFullwidth {
			columns++
		}
	}
	return columns
}
