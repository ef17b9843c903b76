// Package syntax parses SQL of many dialects into one syntax tree.
//
// [Parse] turns a text into a [Script] of statements. It tolerates what it does
// not know: it skips a clause that it cannot parse, adds a [Warning] to the
// statement and continues with the next clause. No text makes it fail or panic.
// [Inspect] walks the tree, [Guess] detects the dialect of a text, and [Lookup]
// finds a dialect by name.
//
// A lexer splits the text into tokens, and one recursive-descent parser, with
// precedence climbing for expressions, parses them for all dialects. What a
// dialect does differently is in its [Dialect].
//
// Each node has a [Span] from its first to its last token. Parentheses belong
// to the span of a query, a join or a row, but not to that of a plain
// expression in them. A binary operator starts where its left operand does,
// including an opening parenthesis before that. Nodes that are implied, such as
// the star of "FROM t", have an empty span.
package syntax

import "headwater/internal/problem"

// A Span is a range of bytes in the text, [Start, End).
type Span struct{ Start, End int32 }

// Range returns s. It makes every type that embeds a Span a Node.
func (s Span) Range() Span { return s }

// In returns the part of text that the span covers.
func (s Span) In(text string) string { return text[s.Start:s.End] }

// A Node is any part of the syntax tree.
type Node interface{ Range() Span }

// A Script is a parsed text.
type Script struct {
	Text       string
	Dialect    *Dialect
	Statements []*Statement

	work int // number of tokens looked at, for tests of the parser's cost
}

// A Statement is one statement of a script. Its span excludes the delimiter. If
// nothing of it could be parsed, Body is an *Other that is not Known.
type Statement struct {
	Span
	Body     Body
	Warnings []Warning
	// Mentions are the first words of the names that follow FROM, JOIN, INTO and similar words in the text, whether
	// or not the tree has them as tables. A statement within a block has none; those of the block include them.
	Mentions []Span
	// Returned are the variables of RETURNING … INTO. Inspect does not visit them.
	Returned []Name
	// Label is the name by which GOTO leads to the statement and LEAVE out of it, or empty.
	Label string
}

// A Warning describes a part of a statement that was skipped. After one with
// Error set, nothing more of the statement was parsed.
type Warning struct {
	Span
	Reason string
	Error  bool
	// Detail has the code and the arguments of Reason, if they are known.
	Detail problem.Value `json:"-"`
}

// Because returns a copy with the Reason and the Detail of a problem.
func (w Warning) Because(why problem.Value) Warning {
	w.Reason, w.Detail = why.Split()
	return w
}

// Why returns the problem that Reason and Detail describe.
func (w Warning) Why() problem.Value { return w.Detail.Worded(w.Reason) }

// An Ident is an identifier without its quotes, in its original case.
type Ident struct {
	Span
	Text   string
	Quoted bool
}

// A Name is the dotted name of a table, function or type, with the most general
// part first.
type Name struct {
	Span
	Parts []Ident
}
