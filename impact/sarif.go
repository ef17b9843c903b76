package impact

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
)

// maxResults is the number of results that GitHub shows for one upload.
const maxResults = 5000

// The parts of SARIF 2.1.0 that the report uses.
type (
	sarifLog struct {
		Schema  string     `json:"$schema"`
		Version string     `json:"version"`
		Runs    []sarifRun `json:"runs"`
	}
	sarifRun struct {
		Tool struct {
			Driver sarifDriver `json:"driver"`
		} `json:"tool"`
		Results []sarifResult `json:"results"`
	}
	sarifDriver struct {
		Name  string      `json:"name"`
		Rules []sarifRule `json:"rules"`
	}
	sarifRule struct {
		ID                   string       `json:"id"`
		ShortDescription     sarifMessage `json:"shortDescription"`
		FullDescription      sarifMessage `json:"fullDescription"`
		Help                 sarifMessage `json:"help"` // GitHub requires it
		DefaultConfiguration struct {
			Level string `json:"level"`
		} `json:"defaultConfiguration"`
	}
	sarifMessage struct {
		Text string `json:"text"`
	}
	sarifResult struct {
		RuleID              string            `json:"ruleId"`
		Level               string            `json:"level"`
		Message             sarifMessage      `json:"message"`
		Locations           []sarifLocation   `json:"locations"`
		RelatedLocations    []sarifLocation   `json:"relatedLocations,omitempty"`
		PartialFingerprints map[string]string `json:"partialFingerprints"`
	}
	sarifLocation struct {
		ID               int           `json:"id,omitempty"`
		Message          *sarifMessage `json:"message,omitempty"`
		PhysicalLocation struct {
			ArtifactLocation struct {
				URI string `json:"uri"`
			} `json:"artifactLocation"`
			Region struct {
				StartLine int `json:"startLine"`
			} `json:"region"`
		} `json:"physicalLocation"`
	}
)

// rules are the kinds of results with their levels in SARIF.
var rules = map[Level]struct{ id, level, short, full, help string }{
	Breaking: {"breaking-change", "error", "A query reads a table or column that does not exist.",
		"A table or column is removed or renamed, but SQL, a dashboard or another consumer still reads it.",
		"Change the readers, too, or keep the old name until nothing reads it."},
	Changed: {"changed-data", "warning", "The data changes for its readers.", "A table's values or rows change, or it loses a column that has no known readers.",
		"Make sure that downstream owners expect the change."},
}

// WriteSARIF writes the report in the format of static analysis tools, SARIF 2.1.0. Additions are left out.
func (r *Report) WriteSARIF(w io.Writer) error {
	var run sarifRun
	run.Tool.Driver.Name = "headwater"
	for _, level := range []Level{Breaking, Changed} {
		rule := sarifRule{ID: rules[level].id, ShortDescription: sarifMessage{rules[level].short}, FullDescription: sarifMessage{rules[level].full}, Help: sarifMessage{rules[level].help}}
		rule.DefaultConfiguration.Level = rules[level].level
		run.Tool.Driver.Rules = append(run.Tool.Driver.Rules, rule)
	}
	run.Results = []sarifResult{}
	for i := range r.Changes {
		c := &r.Changes[i]
		rule, ok := rules[c.Level]
		if !ok || c.Path == "" || len(run.Results) == maxResults {
			continue
		}
		message := c.Table + ": " + c.Describe(plain) + "."
		places := c.brokenPlaces()
		for n, b := range places {
			if n == 10 {
				message += fmt.Sprintf(" So do %d more places.", len(places)-n)
				break
			}
			message += " " + strings.ToUpper(c.brokenBy()[:1]) + c.brokenBy()[1:] + " " + b.label(plain) + "."
		}
		if further := c.further(); len(further) > 0 {
			message += " Affects " + affectedText(further, plain, 10) + "."
		}
		for _, o := range c.Outside[:min(len(c.Outside), 10)] {
			message += " " + strings.ToUpper(o.verb()[:1]) + o.verb()[1:] + " " + o.String() + "."
		}
		result := sarifResult{RuleID: rule.id, Level: rule.level, Message: sarifMessage{message}, Locations: []sarifLocation{location(c.Path, c.Line)}}
		for n, b := range places {
			at := location(b.Path, b.Line)
			at.ID, at.Message = n+1, &sarifMessage{c.brokenBy() + " " + b.label(plain)}
			result.RelatedLocations = append(result.RelatedLocations, at)
		}
		id := sha256.Sum256([]byte(string(c.Kind) + "\x00" + key(c.Table, c.Column) + "\x00" + c.To + "\x00" + c.Was + "\x00" + c.Now))
		result.PartialFingerprints = map[string]string{"headwaterChange/v1": fmt.Sprintf("%x", id[:16])}
		run.Results = append(run.Results, result)
	}
	for _, p := range r.Problems {
		if p.Changed && len(run.Results) < maxResults {
			rule, message := rules[Changed], "This change could not be analyzed, so its effect is unknown: "+p.Text
			id := sha256.Sum256([]byte(p.Path + "\x00" + p.Text))
			run.Results = append(run.Results, sarifResult{RuleID: rule.id, Level: rule.level, Message: sarifMessage{message},
				Locations: []sarifLocation{location(p.Path, p.Line)}, PartialFingerprints: map[string]string{"headwaterChange/v1": fmt.Sprintf("%x", id[:16])}})
		}
	}
	if at := slices.IndexFunc(r.Changes, func(c Change) bool { return c.Path != "" }); at >= 0 { // a result needs a place
		for _, gap := range r.Gaps[:min(len(r.Gaps), maxResults-len(run.Results))] {
			rule, id := rules[Changed], sha256.Sum256([]byte(gap))
			run.Results = append(run.Results, sarifResult{RuleID: rule.id, Level: rule.level, Message: sarifMessage{"Not certain: " + gap},
				Locations:           []sarifLocation{location(r.Changes[at].Path, r.Changes[at].Line)},
				PartialFingerprints: map[string]string{"headwaterChange/v1": fmt.Sprintf("%x", id[:16])}})
		}
	}
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(sarifLog{Schema: "https://json.schemastore.org/sarif-2.1.0.json", Version: "2.1.0", Runs: []sarifRun{run}})
}

// location returns a line of a file, whose path is relative to the root of the repository.
func location(path string, line int) (l sarifLocation) {
	l.PhysicalLocation.ArtifactLocation.URI = (&url.URL{Path: path}).EscapedPath()
	l.PhysicalLocation.Region.StartLine = max(line, 1)
	return l
}
