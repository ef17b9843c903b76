package main

import (
	"context"
	"encoding/json"
	"flag"
	"io"
	"net/http"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"headwater/gateway/mcp"
)

func mcpCommand(in io.ReadCloser, out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		return func(ctx context.Context, args []string) error {
			if len(args) > 0 {
				return errUsage
			}
			if err := connect().tokenErr; err != nil {
				return err
			}
			// Each query connects again, so a token file may be replaced while the agent runs.
			query := func(ctx context.Context, body []byte) ([]byte, error) {
				var response json.RawMessage
				err := connect().do(ctx, http.MethodPost, "/graphql", body, &response)
				return response, err
			}
			err := mcp.NewServer(query).Run(ctx, &sdk.IOTransport{Reader: in, Writer: unclosed{out}})
			if ctx.Err() != nil {
				return nil
			}
			return err
		}
	}
}

// unclosed is a writer whose Close does nothing.
type unclosed struct{ io.Writer }

func (unclosed) Close() error { return nil }
