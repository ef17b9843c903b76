package main

import (
	"context"
	"fmt"
	"io"
)

// A changeDone prints what a mutation has done.
type changeDone struct {
	done    string
	Changed *bool
}

func (r *changeDone) print(out io.Writer) error {
	if r.Changed != nil && !*r.Changed {
		r.done = "unchanged"
	}
	_, err := fmt.Fprintln(out, escapeControls(r.done))
	return err
}

// printChange sends a mutation of the catalog, and prints done if that has changed anything.
func printChange(ctx context.Context, c client, out io.Writer, asJSON bool, parameters, field string, variables map[string]any, done string) error {
	query := fmt.Sprintf("mutation(%s) { answer: %s { version changed } }", parameters, field)
	return printAnswer(ctx, c, out, asJSON, query, variables, &changeDone{done: done})
}
