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
)

func exportCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		var since string
		f.Func("since", "export only the changes after this `cursor`, which is in the manifest of an earlier export", func(s string) error {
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
			m, err := export.Write(args[0], since, func() (io.ReadCloser, error) { return export.Request(ctx, c.server, c.token, since) })
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "wrote %d nodes, %d columns and %d flows to %s\n", m.Rows["nodes"], m.Rows["columns"], m.Rows["flows"], args[0])
			if r, err := apiclient.GraphDoubts(ctx, c.api()); err != nil {
				fmt.Fprintln(out, escapeControls("doubt: what the graph lacks is not known: "+err.Error()))
			} else {
				printDoubts(out, m.Complete, r.Overview.Doubts)
			}
			if m.Complete {
				return nil
			}
			var gaps []string
			for _, gap := range m.Gaps {
				gaps = append(gaps, fmt.Sprintf("region %q: %s", gap.Region, gap.Reason))
			}
			return fmt.Errorf("the export is incomplete: %s", strings.Join(gaps, "; "))
		}
	}
}
