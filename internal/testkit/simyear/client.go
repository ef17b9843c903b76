package simyear

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
)

// A Server is one that the simulation talks to by its public API. It may be of an earlier release.
type Server struct {
	URL    string
	Client *http.Client
}

var errBusy = errors.New("the server is still at work")

// maxWaits is how often a query waits for a server that has got many days at once.
const maxWaits = 10

func (s Server) post(ctx context.Context, path, body string, into any) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.URL+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	res, err := s.Client.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode == http.StatusGatewayTimeout {
		return fmt.Errorf("%s: %w: %.300s", path, errBusy, text)
	}
	if res.StatusCode/100 != 2 {
		return fmt.Errorf("%s: %s: %.300s", path, res.Status, text)
	}
	return json.Unmarshal(text, into)
}

// Send sends events, and returns when they have been applied.
func (s Server) Send(ctx context.Context, events []string) error {
	for batch := range slices.Chunk(events, 1000) {
		var result struct{ Summary struct{ Successful int } }
		body := "[" + strings.Join(batch, ",") + "]"
		if err := s.post(ctx, "/api/v1/lineage/batch?wait=applied", body, &result); err != nil {
			return err
		}
		if result.Summary.Successful != len(batch) {
			return fmt.Errorf("only %d of %d events were accepted", result.Summary.Successful, len(batch))
		}
	}
	return nil
}

// ask decodes the data of a query, once the server has settled if it can wait for that. A field may be not found.
func (s Server) ask(ctx context.Context, query string, into any) error {
	body, _ := json.Marshal(map[string]string{"query": query}) // it has only strings
	answer := struct {
		Data   any
		Errors []struct {
			Message    string
			Extensions struct{ Code string }
		}
	}{Data: into}
	err := errBusy
	for i := 0; i < maxWaits && errors.Is(err, errBusy); i++ {
		err = s.post(ctx, "/graphql?wait=settled", string(body), &answer)
	}
	if err != nil {
		return err
	}
	for _, e := range answer.Errors {
		if e.Extensions.Code != "NOT_FOUND" {
			return fmt.Errorf("%s: %s", query, e.Message)
		}
	}
	return nil
}

// Flows returns the flows into some tables, each with whether it is active. In earlier releases all are.
func (s Server) Flows(ctx context.Context, tables []string) (map[Flow]bool, error) {
	var schema struct{ Activity *struct{} }
	if err := s.ask(ctx, `{ activity: __type(name: "Activity") { name } }`, &schema); err != nil {
		return nil, err
	}
	fields := "from"
	if schema.Activity != nil {
		fields += " activity"
	}

	flows := map[Flow]bool{}
	for _, table := range tables {
		var answer struct {
			Lineage struct {
				Nodes []struct{ Node struct{ ID, Name string } }
				Edges []struct{ From, To, Activity string }
			}
		}
		const format = `{ lineage(of: {namespace: %q, name: %q}, direction: UPSTREAM, depth: 1) {
			nodes { node { id name } } edges { to %s } } }`
		if err := s.ask(ctx, fmt.Sprintf(format, Namespace, table, fields), &answer); err != nil {
			return nil, err
		}
		names := map[string]string{}
		for _, n := range answer.Lineage.Nodes {
			names[n.Node.ID] = n.Node.Name
		}
		for _, e := range answer.Lineage.Edges {
			flows[Flow{names[e.From], names[e.To]}] = e.Activity == "" || e.Activity == "ACTIVE"
		}
	}
	return flows, nil
}
