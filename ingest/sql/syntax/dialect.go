package syntax

import (
	"slices"
	"strings"
)

// Fold is what a dialect does to the case of unquoted identifiers.
type Fold uint8

// The values of Fold.
const (
	FoldNone Fold = iota
	FoldLower
	FoldUpper
)

// Brackets is how a dialect reads [x].
type Brackets uint8

// The values of Brackets.
const (
	BracketsNone   Brackets = iota // never an identifier
	BracketsAlways                 // always a quoted identifier
	BracketsMaybe                  // an identifier unless it can be an array or an element of one
)

// A Dialect describes how a dialect differs from the grammar that all share.
type Dialect struct {
	Name    string
	Aliases []string // other names for Lookup
	Fold    Fold

	// Options of the lexer.

	DoubleQuotedStrings bool // "x" is a string, not an identifier
	Brackets            Brackets
	BackslashEscapes    bool // \n in strings
	TripleQuotes        bool // '''…''' is a string
	DollarQuotes        bool // $$…$$ is a string
	HashComments        bool // # starts a comment
	SlashComments       bool // // starts a comment
	NestedComments      bool // /* /* */ */ is one comment
	DigitWords          bool // an identifier may start with a digit
	HashWords           bool // identifiers may contain #, as #t in T-SQL
	GoLines             bool // GO on a line of its own ends a statement
	SlashLines          bool // / on a line of its own ends a statement
	Stages              bool // @stage/path names a stage

	// Options of the parser.

	Lambda               bool // x -> e is a lambda
	ColonPath            bool // v:a.b accesses a field
	DollarColumn         bool // $1 is a column
	DashNames            bool // a-b is an identifier in the name of a table
	SplitQuotedNames     bool // `a.b.c` names a table with three parts
	CaretIsXor           bool // ^ is XOR, not a power
	DoubleAmpersandIsAnd bool // && is AND
	MapReduce            bool // MAP e USING '…', REDUCE e USING '…'
	LeadingAlias         byte // separates an alias from the item after it, as in a = x; 0 if unsupported
	DeclareStatement     bool // DECLARE is a statement, not the section before a BEGIN
	LabeledDurations     bool // 1 MONTH is an interval

	// Options that enable the syntax of one family of dialects, in the lexer
	// and the parser.

	MySQLSyntax      bool // DELIMITER lines, /*! … */, _utf8'…', SELECT SQL_NO_CACHE …
	TSQLSyntax       bool // statements without delimiters, IF without THEN, hints in parentheses …
	PostgresSyntax   bool // custom operators, CREATE RULE, EXECUTE 'text' …
	ClickHouseSyntax bool // FINAL, a ? b : c, {p:Type}, WITH expression AS name, * EXCEPT a …
	TeradataSyntax   bool // x (TITLE '…'), operators such as EQ, SEL …

	// Reserved lists words that cannot be an alias without AS, in addition to
	// those that are reserved in all dialects.
	Reserved string

	// Semantics, for the packages that resolve names.

	LateralAlias    bool // an item may use the alias of an earlier one
	GroupByAlias    bool // GROUP BY prefers an alias to a column
	IntegerDivision bool // 1/2 is 0

	classes []class // of each word in the vocabulary
}

// Lookup returns the dialect with the given name or alias, ignoring case, or
// nil if there is none.
func Lookup(name string) *Dialect {
	for _, d := range dialects {
		if strings.EqualFold(d.Name, name) {
			return d
		}
		for _, a := range d.Aliases {
			if strings.EqualFold(a, name) {
				return d
			}
		}
	}
	return nil
}

// Dialects returns all dialects, the generic one first. Callers must not modify
// the slice.
func Dialects() []*Dialect { return dialects }

// prepare sets the classes of words in each dialect.
func prepare(ds []*Dialect) []*Dialect {
	for _, d := range ds {
		d.classes = append([]class(nil), vocabulary.classes...)
		for _, w := range strings.Fields(d.Reserved) {
			d.classes[vocabulary.find(w)] |= notAliasWord
		}
		for w, names := range unreservedIn {
			if slices.Contains(strings.Fields(names), d.Name) {
				d.classes[vocabulary.find(w)] |= unreservedWord
			}
		}
		if d.TSQLSyntax {
			for _, w := range strings.Fields("BREAK CONTINUE GOTO THROW RAISERROR WAITFOR DBCC RECONFIGURE") {
				d.classes[vocabulary.find(w)] |= statementWord
			}
		}
	}
	return ds
}
