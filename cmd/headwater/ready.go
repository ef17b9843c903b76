package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// maxReadyAnswer is how many bytes of a response to /readyz are printed. A server of another kind may send a whole page.
const maxReadyAnswer = 1024

// readyCommand requests /readyz of a server. It is the health check of containers, which have neither a shell nor curl.
func readyCommand(out, log io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		timeout := f.Duration("timeout", 3*time.Second, "maximum `duration` to wait for a response; with --settled, the default is 10m")
		settled := f.Bool("settled", false,
			"instead of checking readiness, wait until every region has fully processed all acknowledged events; "+
				"needs a token with the reader role")
		purpose := f.String("for", "", "check readiness for only one `purpose`: events, queries or failover")
		return func(ctx context.Context, args []string) error {
			if len(args) > 0 {
				return errUsage
			} else if *timeout <= 0 {
				return wrongFlags("--timeout must be positive")
			} else if *settled && *purpose != "" {
				return wrongFlags("use either --settled or --for")
			}
			if *settled && !isSet(f, "timeout") {
				*timeout = settleTimeout
			}
			ctx, cancel := context.WithTimeout(ctx, *timeout)
			defer cancel()
			c := connect()
			if *settled {
				return waitSettled(ctx, c, out, log)
			}
			path := "/readyz"
			if *purpose != "" {
				path += "?for=" + url.QueryEscape(*purpose)
			}
			res, err := client{server: c.server}.send(ctx, http.MethodGet, path, nil)
			if err != nil {
				return err
			}
			defer func() { _ = res.Body.Close() }()
			body, err := io.ReadAll(io.LimitReader(res.Body, maxReadyAnswer))
			if err != nil {
				return fmt.Errorf("read the answer of %s: %w", c.server, err)
			}
			answer := strings.TrimSpace(string(body))
			if res.StatusCode != http.StatusOK {
				return fmt.Errorf("%s is not ready (status %d): %s", c.server, res.StatusCode, answer)
			}
			_, err = fmt.Fprintln(out, answer)
			return err
		}
	}
}
