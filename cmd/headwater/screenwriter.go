package main

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"

	"golang.org/x/term"

	"headwater/cmd/headwater/internal/screen"
)

// shortCommands print answers that are shortened at a terminal.
var shortCommands = []string{
	"affected", "backfill", "changes", "deadlines", "describe", "doctor", "doubts", "explain", "impact", "incidents",
	"lineage", "reads", "report", "run-lineage", "runs", "scan", "search", "usage", "why",
}

// fullFlags ask for a format or a length, so the output is not shortened.
var fullFlags = []string{"full", "json", "csv", "format", "max", "limit", "first", "problems", "preview"}

func addFullFlag(command string, flags *flag.FlagSet) {
	if slices.Contains(shortCommands, command) {
		flags.Bool("full", false, "print the complete output instead of a summary, such as one that fits the screen")
	}
}

// A screenWriter is a terminal. Between begin and flush it collects an answer, and otherwise it passes text through.
type screenWriter struct {
	out  io.Writer
	size screen.Size

	answer   *bytes.Buffer
	headline string
}

// asScreen returns a screenWriter if a person reads a file, and otherwise the file. CI systems emulate terminals.
func asScreen(f *os.File) io.Writer {
	columns, rows, err := term.GetSize(int(f.Fd()))
	if err != nil || columns == 0 || rows == 0 || os.Getenv("CI") != "" {
		return f
	}
	return &screenWriter{out: f, size: screen.Size{Columns: max(columns, 40), Rows: max(rows, 24)}}
}

func (s *screenWriter) Write(p []byte) (int, error) {
	if s.answer != nil {
		return s.answer.Write(p)
	}
	return s.out.Write(p)
}

// begin starts collecting, if the command line allows a short answer.
func (s *screenWriter) begin(flags *flag.FlagSet) {
	if flags.Lookup("full") != nil && !(commandLine{flags: flags}).has(fullFlags...) {
		s.answer = &bytes.Buffer{}
	}
}

// flush prints the collected answer, and leaves some rows free for what follows. s may be nil.
func (s *screenWriter) flush(freeRows int) error {
	if s == nil || s.answer == nil {
		return nil
	}
	text, size := s.headline+s.answer.String(), s.size
	s.answer, size.Rows = nil, size.Rows-freeRows
	_, err := io.WriteString(s.out, screen.Fit(text, size, fullHint))
	return err
}

const fullHint = "Add --full to see everything."

// shortScreen returns the terminal behind a writer while that collects a short answer, and otherwise nil.
func shortScreen(w io.Writer) *screenWriter {
	if plain, ok := w.(plainWriter); ok {
		w = plain.out
	}
	if s, ok := w.(*screenWriter); ok && s.answer != nil {
		return s
	}
	return nil
}

// setHeadline puts a line before a short answer. It returns false, and prints nothing, for any other output.
func setHeadline(w io.Writer, format string, args ...any) bool {
	s := shortScreen(w)
	if s != nil {
		s.headline = escapeControls(fmt.Sprintf(format, args...)) + "\n"
	}
	return s != nil
}
