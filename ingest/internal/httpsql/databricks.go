package httpsql

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
)

// NewDatabricks returns a client whose statements run on the SQL warehouse with an ID.
func NewDatabricks(s Server, warehouse string) Databricks {
	return Databricks{newTransport(s, &databricksRetries), warehouse}
}

// Mark begins the statements of a Databricks, by which its history tells them from those of people.
const Mark = "/* " + Agent + " */ "

// A Databricks is a client of the Statement Execution API, and of that of Unity Catalog.
type Databricks struct {
	transport
	warehouse string
}

// ErrCut follows the first rows of a result that is too large for the engine to send.
var ErrCut error = &Refusal{"the result is larger than the server sends at once"}

type databricksChunk struct {
	Data textRows `json:"data_array"`
	Next *int     `json:"next_chunk_index"`
}

// A DatabricksTable is an entry in Unity Catalog's list of tables.
type DatabricksTable struct {
	Name       string
	Definition string `json:"view_definition"`
	Properties map[string]string
}

// A databricksAnswer is a statement, a further chunk of its result, a page of tables, or an error.
type databricksAnswer struct {
	ID     string `json:"statement_id"`
	Status struct {
		State string
		Error struct {
			Code    string `json:"error_code"`
			Message string
		}
	}
	Manifest struct {
		Rows      int `json:"total_row_count"`
		Truncated bool
	}
	Result databricksChunk
	databricksChunk
	Message string

	Tables   []DatabricksTable
	NextPage string `json:"next_page_token"`
}

const (
	databricksPath = "/api/2.0/sql/statements"
	// databricksBytes is below the 25 MiB at which a statement with its result in the answer fails.
	databricksBytes = 16 << 20
)

func (a *databricksAnswer) isRunning() bool {
	return a.Status.State == "PENDING" || a.Status.State == "RUNNING"
}

// run submits a statement, and returns its path and the first chunk of its result.
func (d Databricks) run(ctx context.Context, statement string) (string, databricksAnswer, error) {
	first, err := d.ask(ctx, http.MethodPost, databricksPath, map[string]any{
		"statement": Mark + statement, "warehouse_id": d.warehouse, "wait_timeout": "30s", "byte_limit": databricksBytes,
	})
	path := databricksPath + "/" + url.PathEscape(first.ID)
	if err == nil && first.isRunning() {
		err = d.await(ctx, path+"/cancel", func() (running bool, err error) {
			first, err = d.ask(ctx, http.MethodGet, path, nil)
			return first.isRunning(), err
		})
	}
	switch status := first.Status; {
	case err != nil:
	case status.State == "FAILED":
		err = d.failure(status.Error.Code, strings.Replace(status.Error.Message, ":\n", ": ", 1))
	case status.State != "SUCCEEDED":
		err = fmt.Errorf("the statement has no result: its state is %s", d.message(cmp.Or(status.State, "missing")))
	}
	return path, first, err
}

// Query implements Client.
func (d Databricks) Query(ctx context.Context, statement string, each func([]string) error) error {
	var path string
	var first databricksAnswer
	if err := d.retryOn(ctx, d.retries.statementCodes, func() (err error) {
		path, first, err = d.run(ctx, statement)
		return err
	}); err != nil {
		return err
	}
	count := 0
	for chunk := first.Result; ; {
		if err := passOn(chunk.Data, each); err != nil {
			return err
		}
		if count += len(chunk.Data); chunk.Next == nil {
			break
		}
		next, err := d.ask(ctx, http.MethodGet, fmt.Sprint(path, "/result/chunks/", *chunk.Next), nil)
		if err != nil {
			return err
		}
		chunk = next.databricksChunk
	}
	if first.Manifest.Truncated {
		return ErrCut
	}
	return checkCount(count, first.Manifest.Rows)
}

// Tables returns those of a schema, by name. INFORMATION_SCHEMA has the definitions of views only for their owners.
func (d Databricks) Tables(ctx context.Context, catalog, schema string) (map[string]DatabricksTable, error) {
	tables := map[string]DatabricksTable{}
	options := url.Values{"catalog_name": {catalog}, "schema_name": {schema}, "max_results": {"0"}, "omit_columns": {"true"}}
	for {
		a, err := d.ask(ctx, http.MethodGet, "/api/2.1/unity-catalog/tables?"+options.Encode(), nil)
		for _, t := range a.Tables {
			tables[t.Name] = t
		}
		if err != nil || a.NextPage == "" {
			return tables, err
		}
		options.Set("page_token", a.NextPage)
	}
}

func (d Databricks) ask(ctx context.Context, method, path string, request any) (a databricksAnswer, err error) {
	status, err := d.exchange(ctx, method, path, request, &a, "Databricks")
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("the server answers %d %s: %s", status, http.StatusText(status), d.message(a.Message))
	}
	return a, err
}
