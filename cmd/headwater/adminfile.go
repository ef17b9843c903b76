package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"headwater/internal/apiclient"
	"headwater/internal/usertext"
)

var errDiffers = errors.New("the Headwater catalog differs from the file")

func exportCatalog(ctx context.Context, a *admin, _ []string) error {
	r, err := apiclient.CatalogFile(ctx, a)
	switch {
	case err != nil:
		return err
	case a.isSet("json"):
		return printJSON(a.out, r.Answer)
	}
	_, err = fmt.Fprint(a.out, r.Answer)
	return err
}

func diffCatalog(ctx context.Context, a *admin, args []string) error {
	file, err := a.readCatalogFile(args[0])
	if err != nil {
		return err
	}
	r, err := apiclient.CompareCatalogFile(ctx, a, file, a.isSet("prune"))
	if err == nil {
		err = a.printDifferences(r.Answer, "%d to add, %d to update, %d to remove")
	}
	isChange := func(d apiclient.CatalogDifference) bool { return d.Action != "KEEP" }
	if err == nil && a.isSet("check") && slices.ContainsFunc(r.Answer, isChange) {
		return errDiffers
	}
	return err
}

func applyCatalog(ctx context.Context, a *admin, args []string) error {
	file, err := a.readCatalogFile(args[0])
	made := []apiclient.CatalogDifference{}
	for finished := false; err == nil && !finished; {
		var r *apiclient.ApplyCatalogFileResponse
		r, err = apiclient.ApplyCatalogFile(ctx, a, file, a.isSet("prune"))
		made, finished = append(made, r.Answer.Differences...), r.Answer.Finished
	}
	if err != nil && len(made) == 0 {
		return err
	}
	return errors.Join(err, a.printDifferences(made, "%d added, %d updated, %d removed"))
}

// readCatalogFile reads a file that fits into a request.
func (a *admin) readCatalogFile(file string) (string, error) {
	const maxSize = 900 << 10 // a request may have 1 MiB, in which line breaks and quotes are escaped
	text, err := a.readText(file)
	if len(text) > maxSize {
		return "", fmt.Errorf("%s is larger than %d KiB; split it into several files", file, maxSize>>10)
	}
	return text, err
}

// readText reads a file that a user has saved, or standard input for "-".
func (a *admin) readText(file string) (string, error) {
	b, err := readInput(a.in, file)
	if err == nil {
		b, err = usertext.Decode(file, b)
	}
	return string(b), err
}

// printDifferences prints each entry, and then a summary with the numbers of additions, updates and removals.
func (a *admin) printDifferences(list []apiclient.CatalogDifference, summary string) error {
	if a.isSet("json") {
		return printJSON(a.out, list)
	}
	w, counts := &lineWriter{w: a.out}, map[string]int{}
	for _, d := range list {
		counts[d.Action]++
		w.line("%s %s", strings.ToLower(d.Action), strings.TrimSpace(d.Section+" "+d.Name))
		if d.Action == "UPDATE" {
			printChangedLines(w, strings.Split(d.Before, "\n"), strings.Split(d.After, "\n"))
		}
		if d.Warning != "" {
			w.line("  warning: %s", d.Warning)
		}
	}
	w.line(summary, counts["ADD"], counts["UPDATE"], counts["REMOVE"])
	if counts["KEEP"] > 0 {
		w.line("To remove the entries that are not in the file, add --prune.")
	}
	return w.err
}

// printChangedLines prints two texts without the lines with which both begin or end.
func printChangedLines(w *lineWriter, before, after []string) {
	for len(before) > 0 && len(after) > 0 && before[0] == after[0] {
		before, after = before[1:], after[1:]
	}
	for len(before) > 0 && len(after) > 0 && before[len(before)-1] == after[len(after)-1] {
		before, after = before[:len(before)-1], after[:len(after)-1]
	}
	for _, line := range before {
		w.line("  - %s", line)
	}
	for _, line := range after {
		w.line("  + %s", line)
	}
}
