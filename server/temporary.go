package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"headwater/ingest/atlas"
	"headwater/ingest/temporary"
	"headwater/region"
)

// TemporaryRules are written as patterns for names, separated by spaces. In a YAML file they are a list of patterns or of rules.
type TemporaryRules []temporary.Rule

// Set reads patterns.
func (l *TemporaryRules) Set(s string) error {
	*l = nil
	for pattern := range strings.FieldsSeq(s) {
		*l = append(*l, temporary.Rule{Name: pattern})
	}
	return nil
}

func (l *TemporaryRules) String() string { return "" }

// UnmarshalYAML reads a list, or what Set reads.
func (l *TemporaryRules) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.ScalarNode {
		return l.Set(n.Value)
	}
	if n.Kind != yaml.SequenceNode {
		return withLine(n, errors.New("temporary must be a list of patterns or rules"))
	}
	*l = nil
	for _, element := range n.Content {
		rule := temporary.Rule{Name: element.Value}
		for i := 0; element.Kind == yaml.MappingNode && i < len(element.Content); i += 2 {
			if key := element.Content[i].Value; key != "namespace" && key != "name" && key != "match" && key != "ignore" {
				return withLine(element, fmt.Errorf("%q is not a rule setting; use namespace, name, match or ignore", key))
			}
		}
		if element.Kind != yaml.ScalarNode {
			if err := element.Decode(&rule); err != nil {
				return err
			}
		}
		*l = append(*l, rule)
	}
	return nil
}

func (l TemporaryRules) compile() (temporary.Rules, error) {
	rules, err := temporary.Compile(l)
	if err != nil {
		return nil, fmt.Errorf("temporary: %w", err)
	}
	return rules, nil
}

func (s *Region) newSplicer() (*temporary.Splicer, error) {
	rules, err := s.config.Temporary.compile()
	return &temporary.Splicer{
		Rules: rules, Graph: s.Store, Deriver: s.deriver, FindTable: region.FindTable, Announced: atlas.Columns,
	}, err
}

// TemporaryPath precedes check and prune, which both answer with a temporary.Survey. The body of check may have a list of rules to
// use instead of the server's.
const TemporaryPath = "/api/v1/temporary/"

// maxRulesSize is the size of the largest list of rules in a request.
const maxRulesSize = 1 << 20

func (s *Region) checkTemporary(w http.ResponseWriter, r *http.Request) {
	var rules TemporaryRules
	in := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRulesSize))
	in.DisallowUnknownFields()
	err := in.Decode(&rules)
	splicer := *s.splicer
	switch {
	case err != nil && !errors.Is(err, io.EOF):
		err = errors.New(`the body must be empty, or a list of rules like [{"name": "tmp.*"}]`)
	case len(rules) > 0:
		splicer.Rules, err = rules.compile()
	case len(splicer.Rules) == 0:
		err = errNoTemporaryRules
	default:
		err = nil
	}
	if err != nil {
		writeJSON(w, http.StatusBadRequest, map[string]string{"error": err.Error()})
		return
	}
	writeSurvey(w, func() (temporary.Survey, error) { return splicer.Survey(r.Context()) })
}

var errNoTemporaryRules = errors.New("the server has no rules for temporary tables; start it with --temporary PATTERN")

func (s *Region) pruneTemporary(w http.ResponseWriter, r *http.Request) {
	if len(s.splicer.Rules) == 0 {
		writeJSON(w, http.StatusBadRequest, map[string]string{"error": errNoTemporaryRules.Error()})
		return
	}
	writeSurvey(w, func() (temporary.Survey, error) {
		survey, err := s.splicer.Prune(r.Context(), s.Node)
		who, _ := author(r.Context()) // the route has authorized them
		s.logger.Info("pruned temporary tables", "tables", survey.Tables, "who", who, "err", err)
		return survey, err
	})
}

// writeSurvey answers with the result of work that may take as long as reading the whole graph does.
func writeSurvey(w http.ResponseWriter, work func() (temporary.Survey, error)) {
	_ = http.NewResponseController(w).SetReadDeadline(time.Time{}) // if that is not supported, there is none
	if survey, err := work(); err != nil {
		writeJSON(w, http.StatusServiceUnavailable, map[string]string{"error": err.Error()})
	} else {
		writeJSON(w, http.StatusOK, survey)
	}
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client may be gone
}
