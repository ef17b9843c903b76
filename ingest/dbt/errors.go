package dbt

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/internal/problem"
)

// wrongYAMLType matches the decoder's error for a value of the wrong kind, with that kind and the Go type that it wanted.
var wrongYAMLType = regexp.MustCompile(`(?s)^(line \d+): cannot unmarshal !!(\w+)(?: \x60.*\x60)? into (.*)`)

// plainYAMLError returns an error of the YAML decoder in one line, without the names of Go's types. It returns nil for nil.
func plainYAMLError(err error) error {
	if err == nil {
		return nil
	}
	wrong, ok := errors.AsType[*yaml.TypeError](err)
	if !ok || len(wrong.Errors) == 0 {
		return problem.InvalidYAML.New(strings.TrimPrefix(err.Error(), "yaml: "))
	}
	reason := wrong.Errors[0]
	if m := wrongYAMLType.FindStringSubmatch(reason); m != nil {
		found, wanted := cmp.Or(map[string]string{"seq": "a list", "map": "a mapping"}[m[2]], "a single value"), "a mapping"
		switch {
		case strings.HasPrefix(m[3], "[]"):
			wanted = "a list"
		case !strings.ContainsAny(m[3], ".[{"):
			wanted = "a single value"
		}
		reason = fmt.Sprintf("%s has %s where %s is expected", m[1], found, wanted)
	}
	if more := len(wrong.Errors) - 1; more > 0 {
		reason += fmt.Sprintf(" (and %d more)", more)
	}
	return problem.UnexpectedYAML.New(strings.Join(strings.Fields(reason), " "))
}

const brokenYAML = "invalid YAML"

// Fault returns why dbt would certainly refuse the project for a problem, or an empty string.
func (p Problem) Fault() string {
	if p.Detail.Code() == problem.InvalidYAML {
		return brokenYAML
	}
	return ""
}

// findCycles sets the fault of one model in each cycle of references. Those with a problem may have more parents than dbt sees.
func (p *project) findCycles() {
	done := map[*node]bool{} // false while the parents of a node are being visited
	var visit func(n *node)
	visit = func(n *node) {
		done[n] = false
		for _, parent := range n.parents {
			switch isDone, isVisited := done[parent]; {
			case n.Problem != "" || parent.project != p:
			case !isVisited:
				visit(parent)
			case !isDone:
				n.Fault = cmp.Or(n.Fault, "it depends on itself through "+parent.Name)
			}
		}
		done[n] = true
	}
	for _, n := range p.nodes {
		if !done[n] {
			visit(n)
		}
	}
}

// Why returns the problem whose sentence is in Problem.
func (n *Node) Why() problem.Value { return n.detail.Worded(n.Problem) }
