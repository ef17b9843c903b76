package httpsql

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/google/uuid"
)

// A Snowflake is a client of Snowflake's SQL API.
type Snowflake struct {
	transport
	// warehouse and role are empty for the user's defaults.
	warehouse, role string
	names           []string
}

// NewSnowflake returns a client. A warehouse and a role are in upper case, unless they are in double quotes.
func NewSnowflake(s Server, warehouse, role string) *Snowflake {
	stored := func(name string) string {
		if unquoted := strings.Trim(name, `"`); unquoted != name {
			return unquoted
		}
		return strings.ToUpper(name)
	}
	return &Snowflake{transport: newTransport(s, &snowflakeRetries), warehouse: stored(warehouse), role: stored(role)}
}

// Names returns those of the columns of the statement whose rows are being passed on. The columns of SHOW have no fixed order.
func (s *Snowflake) Names() []string { return s.names }

type snowflakeAnswer struct {
	Code, Message, StatementHandle string
	ResultSetMetaData              struct {
		NumRows       int
		RowType       []struct{ Name string }
		PartitionInfo []struct{}
	}
	Data textRows
}

const snowflakePath = "/api/v2/statements"

// Query implements Client.
func (s *Snowflake) Query(ctx context.Context, statement string, each func([]string) error) error {
	request := struct {
		Statement  string         `json:"statement"`
		Warehouse  string         `json:"warehouse,omitempty"`
		Role       string         `json:"role,omitempty"`
		Parameters map[string]any `json:"parameters"`
	}{statement, s.warehouse, s.role, map[string]any{"query_tag": Agent, "rows_per_resultset": 0}} // an account may cap results
	first, running, err := s.ask(ctx, http.MethodPost, snowflakePath+"?retry=true&requestId="+uuid.NewString(), request)
	path := snowflakePath + "/" + url.PathEscape(first.StatementHandle)
	if running {
		err = s.await(ctx, path+"/cancel", func() (running bool, err error) {
			first, running, err = s.ask(ctx, http.MethodGet, path, nil)
			return running, err
		})
	}
	if err != nil {
		return err
	}
	s.names = nil
	for _, column := range first.ResultSetMetaData.RowType {
		s.names = append(s.names, strings.ToLower(column.Name))
	}
	count := 0
	for i, part := 1, first; ; i++ {
		if err := passOn(part.Data, each); err != nil {
			return err
		}
		if count += len(part.Data); i >= len(first.ResultSetMetaData.PartitionInfo) {
			return checkCount(count, first.ResultSetMetaData.NumRows)
		}
		if part, _, err = s.ask(ctx, http.MethodGet, fmt.Sprint(path, "?partition=", i), nil); err != nil {
			return err
		}
	}
}

func (s *Snowflake) ask(ctx context.Context, method, path string, request any) (a snowflakeAnswer, running bool, err error) {
	status, err := s.exchange(ctx, method, path, request, &a, "Snowflake")
	message := s.message(strings.ReplaceAll(a.Message, "\n", " ")) // its cause is on the second line
	switch {
	case status == http.StatusUnauthorized:
		message, _, _ = strings.Cut(message+" ", ". ") // a part of the token may follow
		return a, false, fmt.Errorf("%w: %s; it takes a private key, a programmatic access token or a token of OAuth, and no password", err, strings.TrimSpace(message))
	case status == http.StatusTooManyRequests && a.StatementHandle != "": // that of a limit on the rate names no statement
		return a, true, nil
	case err != nil:
		return a, false, err
	case status == http.StatusUnprocessableEntity, status == http.StatusRequestTimeout:
		return a, false, &Refusal{message}
	case status >= http.StatusMultipleChoices, method == http.MethodPost && a.StatementHandle == "":
		return a, false, fmt.Errorf("the server answers %d %s: %s", status, http.StatusText(status), message)
	}
	return a, status == http.StatusAccepted, nil
}
