package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// reportAnswers prints a digest of decoded JSON answers, which -against compares between revisions. The order of lists
// does not count. The answers must not contain times or messages, which may differ.
func (r *suite) reportAnswers(label string, answers any) {
	r.report("%s, answers: digest x%.6x", label, sha256.Sum256([]byte(unordered(answers))))
}

// unordered returns the same text for JSON values that differ only in the order of their lists.
func unordered(value any) string {
	var parts []string
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			parts = append(parts, unordered(item))
		}
	case map[string]any:
		for key, item := range v {
			parts = append(parts, key+":"+unordered(item))
		}
	default:
		text, _ := json.Marshal(v) // it was decoded from JSON
		return string(text)
	}
	slices.Sort(parts)
	return "[" + strings.Join(parts, ",") + "]"
}

var digestLine = regexp.MustCompile(`(?m)^ +(.*), answers: digest (\w+)\r?$`)

// compareDigests checks that each digest is the same wherever it appears in the output of both revisions.
func (r *suite) compareDigests(output string) {
	digests := map[string][]string{}
	for _, m := range digestLine.FindAllStringSubmatch(output, -1) {
		digests[m[1]] = append(digests[m[1]], m[2])
	}
	for _, label := range slices.Sorted(maps.Keys(digests)) {
		distinct := slices.Compact(digests[label])
		r.check(len(distinct) == 1, "equal answers", "%s: %s", label, fmt.Sprint("digests ", distinct))
	}
}
