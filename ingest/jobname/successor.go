package jobname

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"headwater/graph"
)

// foldingVersion must be increased with each change of the names that jobs get without rules. Regions then look for
// stored jobs whose names are outdated.
const foldingVersion = 3

// reportedFacet is the facet of a renamed job that has the name which its producer reported.
const reportedFacet = "headwater.reportedName"

// reportedAs returns the observation that a job has reported itself under another name.
func reportedAs(job graph.Name, reported string) graph.Observation {
	facets, _ := json.Marshal(map[string]string{reportedFacet: reported}) // a string can be encoded
	return graph.Observation{Name: job, Facets: facets}
}

// Version returns a text that changes whenever jobs may get other names.
func Version(rules []Rule) string {
	version := fmt.Sprint(foldingVersion)
	for _, r := range rules {
		version += fmt.Sprintf(" %q %q %q", r.jobs, r.match, r.name)
	}
	return version
}

// Successor returns the name that a stored job would get if it ran again. content may be nil.
func Successor(rules []Rule, stored graph.Name, content *graph.Content, facets map[string][]byte) graph.Name {
	known := reportedName(facets)
	reported := stored
	reported.Name = cmp.Or(known, stored.Name)
	if ruled, ok := byRule(rules, reported); ok {
		return ruled
	}
	next := name(nil, reported, content)
	if known != "" && (stored.Name == withoutSteps(known) || leftHour.MatchString(stored.Name) || strings.HasPrefix(stored.Name, next.Name+" ")) {
		return stored // a Namer has kept it apart
	}
	next.Name = leftHour.ReplaceAllString(next.Name, datePlaceholder+"$2")
	return next
}

// leftHour matches the hour that earlier versions have left after a date.
var leftHour = regexp.MustCompile(regexp.QuoteMeta(datePlaceholder) + `[T_-]([01]\d|2[0-3])(\D|$)`)

// reportedName returns the name that the last run of a job has reported, or an empty string if that is not recorded.
func reportedName(facets map[string][]byte) (name string) {
	_ = json.Unmarshal(facets[reportedFacet], &name)
	return name
}
