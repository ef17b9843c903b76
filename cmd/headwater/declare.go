package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"

	"headwater/graph"
	"headwater/ingest/declared"
	"headwater/internal/usertext"
)

// The size of one request, well within the limits of the mutation and of a body.
const (
	declareRows  = 500
	declareBytes = 512 << 10
)

func declareCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := authorFlags(f)
		create := f.Bool("create", false, "let flows name data stores and columns that do not exist yet")
		usage := f.Usage
		f.Usage = func() {
			usage()
			fmt.Fprintf(f.Output(), "\nThe file has a header with some of the columns %s:\n\n%s", strings.Join(declared.Columns, ", "), declareExample)
		}
		return func(ctx context.Context, args []string) error {
			if len(args) != 1 {
				return errUsage
			}
			text, err := usertext.ReadFile(args[0])
			if err != nil {
				return err
			}
			rows, err := declared.ReadCSV(args[0], text)
			if err != nil {
				return err
			}
			c := connect()
			for done := 0; done < len(rows); {
				n, err := declareSome(ctx, c, args[0], rows[done:], *create)
				if err != nil && done > 0 {
					return fmt.Errorf("%w\nthe rows above line %d are done; it is safe to send the file again", err, rows[done].Line)
				} else if err != nil {
					return err
				}
				done += n
			}
			count := map[graph.DeclarationAction]int{}
			for _, r := range rows {
				count[r.Action]++
			}
			_, err = fmt.Fprintf(out, "%d declared, %d removed, %d withdrawn\n", count[graph.Declare], count[graph.Remove], count[graph.Withdraw])
			return err
		}
	}
}

const declareExample = `  kind,namespace,name,from_name,value,action
  flow,postgres://db,shop.mart.revenue,shop.public.orders,,declare
  flow,postgres://db,shop.mart.revenue,shop.public.test,,remove
  owner,postgres://db,shop.mart.revenue,,finance,
`

// changePath matches the beginning of an error about one of the changes of a request.
var changePath = regexp.MustCompile(`^changes\[(\d+)\]\.(?:of: )?`)

// declareSome sends the first rows in one request, and returns how many.
func declareSome(ctx context.Context, c client, file string, rows []declared.Row, create bool) (int, error) {
	var changes []json.RawMessage
	for size := 0; len(changes) < min(len(rows), declareRows) && size < declareBytes; {
		r := rows[len(changes)]
		change, err := json.Marshal(map[string]any{
			"kind": r.Kind.String(), "action": r.Action.String(), "of": declaredRef(r.Of), "from": declaredRef(r.From), "value": r.Value, "why": r.Why,
		})
		if err != nil {
			return 0, err
		}
		changes, size = append(changes, change), size+len(change)
	}
	body, err := json.Marshal(map[string]any{
		"query":     `mutation($changes: [DeclarationInput!]!, $create: Boolean!) { declare(changes: $changes, create: $create) { position } }`,
		"variables": map[string]any{"changes": changes, "create": create},
	})
	if err != nil {
		return 0, err
	}
	var answer struct {
		Data   struct{ Declare *struct{} }
		Errors []struct{ Message string }
	}
	if err := c.do(ctx, http.MethodPost, "/graphql", body, &answer); err != nil {
		return 0, err
	}
	var errs []error
	for _, e := range answer.Errors {
		if m := changePath.FindStringSubmatch(e.Message); m != nil {
			if i, err := strconv.Atoi(m[1]); err == nil && i < len(rows) {
				e.Message = fmt.Sprintf("%s:%d: %s", file, rows[i].Line, strings.Replace(e.Message[len(m[0]):], "set region or kind, or use an id", "fill in region or type", 1))
			}
		}
		errs = append(errs, errors.New(e.Message))
	}
	if len(errs) == 0 && answer.Data.Declare == nil {
		return 0, fmt.Errorf("unexpected response from %s; is it a headwater server?", c.server)
	}
	return len(changes), errors.Join(errs...)
}

// declaredRef returns the NodeRef for a name in a row, or nil if the row has none.
func declaredRef(n graph.Name) map[string]string {
	if n.IsZero() {
		return nil
	}
	ref := map[string]string{"namespace": n.Namespace, "name": n.Name}
	if n.Region != "" {
		ref["region"] = n.Region
	}
	if n.Column != "" {
		ref["column"] = n.Column
	} else if n.Kind != 0 {
		ref["kind"] = n.Kind.String()
	}
	return ref
}
