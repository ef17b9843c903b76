// Package rewrite rewrites the SQL of tasks: [Shadow] makes a chain of tasks write copies of their tables, and [Switch] makes the
// readers of a table read another one. It takes values and returns the texts of files. docs/reference/sql-rewriting.md is the manual.
//
// Three invariants hold for every plan:
//
//  1. A script is edited only at the spans of names and stars, so its formatting, comments and variables stay. The
//     exception is that a shadow run omits the bare declarations of tables downstream, with a note.
//  2. A task is rewritten wholly or not at all. One that is not has a Problem and no file.
//  3. A shadow script writes only under new names, even its temporary tables. Statements are admitted by a list of what is
//     known to be safe, and the result is checked again by package ingest/sql, which resolves names independently.
package rewrite

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

// A Table is a data store of the graph.
type Table struct {
	// ID identifies the table among all tasks.
	ID string
	// Name and Aliases are dotted names without a namespace.
	Name    string
	Aliases []string
	// Kind is TABLE, VIEW, TOPIC and so on.
	Kind string
	// Columns are all top-level columns in order, or nil if the schema is not known.
	Columns []string
}

// A Task is a process with its SQL, and the tables that the graph has for it.
type Task struct {
	Name, Kind   string
	SQL, Dialect string
	// Template is the source of a model of dbt, if it is known. Switch then edits that.
	Template string
	// File is where SQL was read from. It is empty for SQL from the server, whose secrets are redacted.
	File          string
	Reads, Writes []*Table
	// Implied is set if no process is known, only flows from Reads, which must not be empty, into a dashboard, a view or the like.
	Implied bool
}

// A Plan has the files to write, in the order in which to run them, and what is missing from them.
type Plan struct {
	Files    []File    `json:"files"`
	Problems []Problem `json:"notRewritten"`
	// Shadows are the tables that the files of a shadow run create, replace or drop.
	Shadows []ShadowTable `json:"shadowTables,omitempty"`
}

// A Role is what a file is for.
type Role string

// The roles of files.
const (
	Create  Role = "create"  // creates the shadow tables that a task expects to exist
	Run     Role = "task"    // the rewritten SQL of a task
	Compare Role = "compare" // queries that return no rows if old and new results are equal
)

// A File is a script.
type File struct {
	// Name begins with a number, and has no separator of paths.
	Name string `json:"name"`
	Role Role   `json:"role"`
	// Subject is the name of the task, or of the table that is compared.
	Subject string   `json:"subject"`
	Notes   []string `json:"notes,omitempty"`
	Text    string   `json:"-"`
}

// A Problem is something that could not be rewritten or compared.
type Problem struct {
	// Subject is the name of a task, or of a data store.
	Subject string `json:"subject"`
	File    string `json:"file,omitempty"`
	// Line is that of the task's SQL, from 1, or 0 if no place is to blame.
	Line   int    `json:"line,omitempty"`
	Reason string `json:"reason"`
}

// Header begins the text of every file.
const Header = "-- Written by headwater"

// A refusal is the reason why SQL cannot be rewritten in some way.
type refusal struct {
	offset int32 // in the SQL, or nowhere
	reason string
}

const nowhere = -1

func refuse(offset int32, format string, args ...any) *refusal {
	return &refusal{offset, fmt.Sprintf(format, args...)}
}

func (t *Task) line(offset int32) int {
	if offset == nowhere {
		return 0
	}
	return 1 + strings.Count(t.SQL[:offset], "\n")
}

func newPlan() *Plan { return &Plan{Files: []File{}, Problems: []Problem{}} }

func (p *Plan) leaveOut(t *Task, r *refusal) {
	p.Problems = append(p.Problems, Problem{Subject: t.Name, File: t.File, Line: t.line(r.offset), Reason: r.reason})
}

func newFile(role Role, subject, text string, notes ...string) File {
	header := fmt.Sprintf("%s: %s %s\n", Header, role, commentText(subject))
	for _, note := range notes {
		header += "-- " + commentText(note) + "\n"
	}
	return File{Role: role, Subject: subject, Notes: notes, Text: header + strings.TrimSuffix(text, "\n") + "\n"}
}

var unsafeInFileName = regexp.MustCompile(`[^\pL\pN_]+`)

// maxSubjectRunes keeps the name of a file under 255 bytes in any script.
const maxSubjectRunes = 50

// nameFiles numbers the files so that their names sort in their order.
func (p *Plan) nameFiles() {
	width := max(3, len(fmt.Sprint(len(p.Files))))
	for i, f := range p.Files {
		subject := []rune(strings.Trim(unsafeInFileName.ReplaceAllString(f.Subject, "-"), "-"))
		p.Files[i].Name = fmt.Sprintf("%0*d_%s_%s.sql", width, i+1, f.Role, string(subject[:min(len(subject), maxSubjectRunes)]))
	}
}

// commentText replaces what could end a comment, and what clients and template engines act on even within one.
func commentText(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || strings.ContainsRune(";{}$&\\'\"`", r) {
			return '_'
		}
		return r
	}, text)
}
