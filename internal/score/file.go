// Package score measures the SQL analyzer against labelled cases. The command internal/dev/sqlscore describes their format.
package score

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"strings"
)

// File scores the cases or sessions of a file.
func File(out io.Writer, file string, asJSON bool, misses int) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if first, _, _ := bytes.Cut(b, []byte("\n")); bytes.Contains(first, []byte(`"steps"`)) {
		return scoreSessions(out, file, b)
	}
	cases, err := Read(bytes.NewReader(b))
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if len(cases) == 0 {
		return fmt.Errorf("%s has no cases", file)
	}
	r := Run(cases)
	if asJSON {
		return r.WriteJSON(out)
	}
	return r.WriteText(out, misses)
}

func scoreSessions(out io.Writer, file string, b []byte) error {
	tally, misses, err := RunSessions(bytes.NewReader(b))
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	w := new(bytes.Buffer)
	fmt.Fprintf(w, "sessions %s\n", tally)
	for _, m := range misses {
		fmt.Fprintf(w, "%s (%s)\n  want %s\n  got  %s\n", m.ID, m.What, strings.Join(m.Want, ", "), strings.Join(m.Got, ", "))
	}
	_, err = w.WriteTo(out)
	return err
}
