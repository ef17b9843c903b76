package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"text/tabwriter"
	"time"

	"headwater/server"
)

func clientFlags(f *flag.FlagSet) func() client {
	server := serverFlag(f)
	// The environment is read later, because the help shows defaults.
	token := f.String("token", "", "access `token` for the server (default: HEADWATER_TOKEN); other users can see this flag in the process list")
	file := f.String("token-file", "", "`file` that contains the access token (default: HEADWATER_TOKEN_FILE)")
	return func() client {
		secret, err := clientToken(*token, *file)
		return client{server: *server, token: secret, tokenErr: err, log: f.Output()}
	}
}

// listDead returns dead letters after an ID, page by page.
func listDead(ctx context.Context, c client, after string, limit int) (list []server.DeadLetter, err error) {
	for len(list) < limit {
		var page []server.DeadLetter
		want := min(limit-len(list), server.MaxDeadLetters)
		if err := c.do(ctx, http.MethodGet, fmt.Sprintf("/api/v1/dead/?limit=%d&after=%s", want, url.QueryEscape(after)), nil, &page); err != nil {
			return nil, err
		}
		if list = append(list, page...); len(page) < want {
			break
		}
		after = page[len(page)-1].ID
	}
	return list, nil
}

func deadCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		limit := f.Int("limit", 100, "maximum `number` of events")
		after := f.String("after", "", "continue after this `ID`")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			c := connect()
			switch {
			case len(args) == 1 && args[0] == "list":
				if *limit < 1 {
					return errLimit
				}
				list, err := listDead(ctx, c, *after, *limit)
				if err != nil {
					return err
				}
				if *asJSON {
					return printJSON(out, append([]server.DeadLetter{}, list...))
				}
				if len(list) == 0 {
					fmt.Fprintln(f.Output(), "there are no failed events") // not to the output, whose lines a script may count
					return nil
				}
				w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
				fmt.Fprintln(w, "ID\tAT\tSTATE\tSUBJECT\tREASON")
				for _, d := range list {
					fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", d.ID, d.At.Format(time.RFC3339), d.State,
						escapeControls(d.Subject), escapeControls(d.Reason))
				}
				return w.Flush()
			case len(args) == 2 && args[0] == "show":
				var d json.RawMessage
				if err := c.do(ctx, http.MethodGet, "/api/v1/dead/"+url.PathEscape(args[1]), nil, &d); err != nil {
					return err
				}
				return printJSON(out, d)
			case len(args) == 2 && args[0] == "replay":
				var a struct{ Receipt string }
				if err := c.do(ctx, http.MethodPost, "/api/v1/dead/"+url.PathEscape(args[1])+"/replay", nil, &a); err != nil {
					return err
				}
				if *asJSON {
					return printJSON(out, map[string]string{"receipt": a.Receipt})
				}
				_, err := fmt.Fprintln(out, "replayed, receipt", a.Receipt)
				return err
			case len(args) == 2 && args[0] == "drop":
				return c.do(ctx, http.MethodDelete, "/api/v1/dead/"+url.PathEscape(args[1]), nil, nil)
			}
			return errUsage
		}
	}
}

func printJSON(out io.Writer, v any) error {
	e := json.NewEncoder(out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}
