package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"headwater/gateway/export"
	"headwater/internal/apiclient"
	"headwater/internal/doubt"
)

func exportCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		asJSON := f.Bool("json", false, "print the manifest, as JSON")
		var since string
		f.Func("since", "export only the changes after this `cursor`, taken from the manifest of an earlier export", func(s string) error {
			if since = s; s == "" {
				return errors.New("the cursor is empty")
			}
			return nil
		})
		return func(ctx context.Context, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return errUsage
			}
			c := connect()
			if c.tokenErr != nil {
				return c.tokenErr
			}
			var doubts []apiclient.Doubt
			open := func() (io.ReadCloser, error) { return export.Request(ctx, c.server, c.token, since) }
			m, err := export.WriteWithDoubts(args[0], since, open, func() []export.Doubt {
				doubts = doubtsOfGraph(ctx, c)
				return exportedDoubts(doubts)
			})
			if err != nil {
				return err
			}
			if *asJSON {
				err = printJSON(out, m)
			} else {
				fmt.Fprintf(out, "wrote %d nodes, %d columns and %d edges to %s\n", m.Rows["nodes"], m.Rows["columns"], m.Rows["flows"], args[0])
				printDoubts(out, m.Complete, doubts)
			}
			if m.Complete {
				return err
			}
			var gaps []string
			for _, gap := range m.Gaps {
				gaps = append(gaps, fmt.Sprintf("region %q: %s", gap.Region, gap.Reason))
			}
			return fmt.Errorf("the export is incomplete: %s", strings.Join(gaps, "; "))
		}
	}
}

// doubtsOfGraph returns the doubts of the whole graph. If the server does not tell them, that is one.
func doubtsOfGraph(ctx context.Context, c client) []apiclient.Doubt {
	r, err := apiclient.GraphDoubts(ctx, c.api())
	if err != nil {
		return []apiclient.Doubt{{Kind: "PENDING", Message: "could not check for missing lineage: " + err.Error(), Remedy: "Export again."}}
	}
	return r.Overview.Doubts
}

func exportedDoubts(doubts []apiclient.Doubt) (list []export.Doubt) {
	for _, d := range doubts {
		exported := export.Doubt{Kind: d.Kind, Message: d.Message, Remedy: d.Remedy}
		for _, f := range d.Files {
			exported.Files = append(exported.Files, doubt.File(f).String())
		}
		list = append(list, exported)
	}
	return list
}
