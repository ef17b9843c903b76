package mcp

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// The budget of an answer, in tokens.
const (
	defaultBudget = 4000
	minBudget     = 400
	maxBudget     = 50_000
)

// Paging has the arguments that all tools take.
type Paging struct {
	Budget int    `json:"budget,omitempty" jsonschema:"the most tokens that the answer may have, 400 to 50000; default 4000"`
	Cursor string `json:"cursor,omitempty" jsonschema:"continues an answer that ended with this cursor; repeat the other arguments"`
}

func (p Paging) paging() Paging { return p }

// An answer is a result and a list, of which it shows what fits its budget.
type answer struct {
	// result is the answer in a sentence, and notes are what a reader must know about it.
	result string
	notes  []string
	time   time.Time
	// gaps say why the result is incomplete.
	gaps []string
	// doubts say why it may be short or wrong although all that is stored was read.
	doubts []string
	// hasAccepted is set if it has further doubts, which the team has accepted.
	hasAccepted bool
	// inDoubt counts the results that rest on a guess, which their items state.
	inDoubt int
	// items are sorted, the nearest or most important first.
	items []item
	// unlisted counts by section what comes after the items.
	unlisted counts

	budget int
	// skip is the number of items that earlier pages had.
	skip int
}

// An item is an element of the list. Its text may have further lines, which are indented.
type item struct{ section, text string }

// maxSkip is the last position that a cursor can have.
const maxSkip = 90_000

func (a *answer) setPage(p Paging) (err error) {
	if a.budget = cmp.Or(p.Budget, defaultBudget); a.budget < minBudget || a.budget > maxBudget {
		a.budget = minBudget
		return fmt.Errorf("budget: must be %d to %d", minBudget, maxBudget)
	}
	if a.skip, err = strconv.Atoi(cmp.Or(p.Cursor, "0")); err != nil || a.skip < 0 || a.skip > maxSkip {
		return errors.New("cursor: not a cursor from a previous answer")
	}
	return nil
}

// minItemTokens is less than any item takes.
const minItemTokens = 5

// reach returns a number of items that includes all of this page and the earlier ones.
func (a *answer) reach() int { return a.skip + a.budget/minItemTokens }

// lacks marks the answer as incomplete.
func (a *answer) lacks(format string, args ...any) {
	if gap := oneLine(fmt.Sprintf(format, args...)); !slices.Contains(a.gaps, gap) {
		a.gaps = append(a.gaps, gap)
	}
}

func (a *answer) note(format string, args ...any) {
	if note := oneLine(fmt.Sprintf(format, args...)); !slices.Contains(a.notes, note) {
		a.notes = append(a.notes, note)
	}
}

// add appends an item with some further lines, of which it leaves out the empty ones.
func (a *answer) add(section, text string, lines ...string) {
	text = oneLine(text)
	for _, line := range lines {
		if strings.TrimSpace(line) != "" {
			text += "\n  " + oneLine(line)
		}
	}
	a.items = append(a.items, item{oneLine(section), text})
}

// The tokens that are kept for the lines that say what is not shown.
const (
	stateTokens = 30
	restTokens  = 120
)

const complete = "complete"

// state says whether the result can be relied on.
func (a *answer) state() string {
	switch reasons := slices.Concat(a.gaps, a.doubts); {
	case len(reasons) > 0:
		return "INCOMPLETE: " + clip(strings.Join(reasons, "; "), a.budget/10)
	case a.inDoubt > 0:
		return "UNCERTAIN: " + plural(a.inDoubt, "result") + " in doubt"
	case a.hasAccepted:
		return "complete, except for doubts that the team has accepted"
	}
	return complete
}

// String returns the text of the page.
func (a *answer) String() string {
	state := a.state()
	result := clip(oneLine(a.result), a.budget/5)
	asOf := "As of " + formatTime(a.time) + "; "
	notes := ""
	if len(a.notes) > 0 {
		notes = "\n" + clip(strings.Join(a.notes, "\n"), a.budget/6)
	}
	left := a.budget - tokens(result+asOf+state+notes) - stateTokens - restTokens

	var list strings.Builder
	from := min(a.skip, len(a.items))
	next := from
	for ; next < len(a.items); next++ {
		it := a.items[next]
		text := "\n- " + it.text
		if next == from || it.section != a.items[next-1].section {
			text = "\n\n" + it.section + ":" + text
		}
		if tokens(text) > left && next > from {
			break
		}
		text = clip(text, left)
		left -= tokens(text)
		list.WriteString(text)
	}

	var rest counts
	for _, it := range a.items[next:] {
		rest.add(it.section, 1)
	}
	for _, c := range a.unlisted {
		rest.add(c.key, c.n)
	}
	if state == complete && (len(rest) > 0 || from > 0) {
		state = "complete counts, partial list"
	}
	if total := len(a.items) + a.unlisted.total(); next-from < total && next > from {
		state += fmt.Sprintf("; items %s to %s of %s are listed", number(from+1), number(next), number(total))
	} else if next == from && from > 0 {
		state += "; no items are left after the cursor"
	}
	if len(rest) > 0 {
		sections := rest.join("; ", func(c count) string { return c.key + ": " + number(c.n) })
		more := number(rest.total())
		if len(a.gaps) > 0 {
			more = "at least " + more
		}
		fmt.Fprintf(&list, "\n\nNot listed: %s more (%s).", more, clip(sections, restTokens/2))
		if next > from && next <= maxSkip {
			fmt.Fprintf(&list, " To continue, call again with cursor=%q.", strconv.Itoa(next))
		}
	}
	return result + "\n" + asOf + state + "." + notes + list.String()
}

// counts are numbers by key, in the order in which the keys were first added.
type counts []count

type count struct {
	key string
	n   int
}

func (c *counts) add(key string, n int) {
	// Equal keys mostly follow each other, so the last is compared first.
	for i := len(*c) - 1; i >= 0; i-- {
		if (*c)[i].key == key {
			(*c)[i].n += n
			return
		}
	}
	if n != 0 {
		*c = append(*c, count{key, n})
	}
}

func (c counts) total() (n int) {
	for _, one := range c {
		n += one.n
	}
	return n
}

func (c counts) join(separator string, format func(count) string) string {
	texts := make([]string, len(c))
	for i := range c {
		texts[i] = format(c[i])
	}
	return strings.Join(texts, separator)
}

// nouns lists counts of things, the most first: 3 tables, 1 page.
func (c counts) nouns() string {
	if len(c) == 0 {
		return "nothing"
	}
	c = slices.Clone(c)
	slices.SortStableFunc(c, func(a, b count) int { return b.n - a.n })
	return c.join(", ", func(c count) string { return plural(c.n, c.key) })
}

func plural(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return number(n) + " " + noun
}

// number formats a number with commas between its thousands.
func number(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// maxNamed is how many names a line lists.
const maxNamed = 8

// enumerate joins the first of some names, and counts the others.
func enumerate(names []string) string {
	if len(names) > maxNamed {
		return fmt.Sprintf("%s and %s more", strings.Join(names[:maxNamed], ", "), number(len(names)-maxNamed))
	}
	return strings.Join(names, ", ")
}

// labelled returns "label: text", or nothing if the text is empty.
func labelled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + ": " + text
}

// oneLine replaces the characters with which a reported text could imitate the lines of an answer, or hide a part of itself.
func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if isControl(r) {
			return ' '
		}
		return r
	}, text)
}

func isControl(r rune) bool {
	return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control)
}

// A tokenCounter estimates the tokens of a text for the tokenizers of common language models, and rather too many than too few.
type tokenCounter struct {
	tokens int
	// letters and digits are the lengths of the run that the last character ends.
	letters, digits int
	afterSpace      bool
}

// A token has about this many letters, or digits.
const (
	lettersPerToken = 6
	digitsPerToken  = 2
)

func (c *tokenCounter) add(r rune) {
	letters, digits, afterSpace := c.letters, c.digits, c.afterSpace
	c.letters, c.digits, c.afterSpace = 0, 0, r == ' '
	switch {
	case r > unicode.MaxASCII:
		c.tokens += 2
	case unicode.IsLetter(r):
		if unicode.IsUpper(r) && letters > 1 {
			letters = 0
		}
		if c.letters = letters + 1; letters%lettersPerToken == 0 {
			c.tokens++
		}
	case unicode.IsDigit(r):
		if c.digits = digits + 1; digits%digitsPerToken == 0 {
			c.tokens++
		}
	case r != ' ' || afterSpace: // one space belongs to the next token
		c.tokens++
	}
}

func tokens(text string) int {
	var c tokenCounter
	for _, r := range text {
		c.add(r)
	}
	return c.tokens
}

// cutMark ends a text that clip has shortened.
const cutMark = " [cut]"

// clip shortens a text to a number of tokens.
func clip(text string, limit int) string {
	var c tokenCounter
	end, spare := 0, tokens(cutMark)
	for i, r := range text {
		if c.tokens <= limit-spare {
			end = i
		}
		if c.add(r); c.tokens > limit {
			return text[:end] + cutMark
		}
	}
	return text
}
