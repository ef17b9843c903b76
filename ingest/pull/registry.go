package pull

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// A subjectVersion is a version of a schema in a registry with the API of Confluent's.
type subjectVersion struct {
	Schema     string `json:"schema"`
	References []struct {
		Name    string `json:"name"`
		Subject string `json:"subject"`
		Version int    `json:"version"`
	} `json:"references"`
	Metadata struct {
		Properties map[string]string `json:"properties"`
	} `json:"metadata"`
}

// maxReferences is how many other schemas are read for one.
const maxReferences = 100

// readRegistry describes the topics of a namespace by the latest schemas of their values.
func (a *api) readRegistry(ctx context.Context, namespace string) (u Update) {
	p := &reading{api: a}
	var subjects []string
	if u.Err = a.getWith(ctx, p.fetch, a.url.JoinPath("subjects"), &subjects); u.Err != nil {
		return u
	}
	slices.Sort(subjects)
	_, own, _ := strings.Cut(a.url.Path, "/contexts/")
	own = strings.Trim(own, ":./")
	var passedOver []string
	for _, subject := range subjects {
		topic, ok := strings.CutSuffix(subject, "-value")
		if !ok {
			continue
		}
		// The list covers all contexts, as :.CONTEXT:SUBJECT. Others than that of the URL describe the topics of other clusters.
		if qualified, ok := strings.CutPrefix(topic, ":."); ok {
			var in string
			if in, topic, _ = strings.Cut(qualified, ":"); in != own {
				passedOver = append(passedOver, "."+in)
				continue
			}
		}
		s := metadata.DataStore{Ref: metadata.Ref{Namespace: namespace, Name: topic}, Reporter: "schema-registry", Kind: "TOPIC"}
		if u.Err = u.Skip(subject, p.listSubject(ctx, subject, s, &u.Listing)); u.Err != nil {
			return u
		}
	}
	if len(passedOver) > 0 {
		u.Guesses = append(u.Guesses, "the subjects in the contexts "+strings.Join(slices.Compact(passedOver), ", ")+
			" are assumed to belong to other clusters; to read one, end the URL with /contexts/NAME")
	}
	return u
}

// listSubject adds a topic to a listing, with the latest schema of a subject.
func (p *reading) listSubject(ctx context.Context, subject string, s metadata.DataStore, to *ingest.Listing) error {
	latest, imports, err := p.readSchema(ctx, subject)
	if err != nil {
		return err
	}
	var missing []string
	if s.Columns, missing, err = metadata.ResolveSchema(latest.Schema, imports); err != nil {
		return fmt.Errorf("%w: %w", ingest.ErrUnreadable, err)
	}
	if len(missing) > 0 {
		reason := problem.SchemaReferenceMissing.New(strings.Join(missing, ", "))
		to.Problems = append(to.Problems, ingest.Problem{Where: subject}.Because(reason))
	}
	if owner := latest.Metadata.Properties["owner"]; owner != "" {
		s.Owners = []string{owner}
	}
	to.Items = append(to.Items, ingest.Item{Where: subject, Body: s.Message()})
	return nil
}

// readSchema returns the latest version of a subject, and the schemas that it refers to, directly or not.
func (p *reading) readSchema(ctx context.Context, subject string) (latest subjectVersion, imports []metadata.Import, err error) {
	type version struct{ subject, number, name string }
	queue := []version{{subject, "latest", ""}}
	for i := 0; i < len(queue) && i <= maxReferences; i++ {
		var v subjectVersion
		address := p.url.JoinPath("subjects", url.PathEscape(queue[i].subject), "versions", queue[i].number)
		if i > 0 { // a reference outlasts the soft deletion of its version
			query := address.Query()
			query.Set("deleted", "true")
			address.RawQuery = query.Encode()
		}
		if err := p.getWith(ctx, p.fetch, address, &v); err != nil {
			return latest, nil, err
		}
		if i == 0 {
			latest = v
		} else {
			imports = append(imports, metadata.Import{Name: queue[i].name, Schema: v.Schema})
		}
		for _, r := range v.References {
			if next := (version{r.Subject, fmt.Sprint(r.Version), r.Name}); !slices.Contains(queue, next) {
				queue = append(queue, next)
			}
		}
	}
	return latest, imports, nil
}
