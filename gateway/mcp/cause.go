package mcp

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
)

type causeArguments struct {
	OptionallyNamed
	Symptom string `json:"symptom,omitempty" jsonschema:"default: either"`
	Since   string `json:"since,omitempty" jsonschema:"changes count from then on: 2026-03-01, or 12h or 7d ago; default 48h"`
	Paging
}

// A finding is the GraphQL type Finding.
type finding struct {
	Node struct {
		node
		Owners []string
	}
	Kind, Evidence string
	Until          time.Time
}

const findingFields = "node { " + nodeFields + " owners } kind evidence until"

func (f finding) String() string {
	if !f.Until.IsZero() {
		return f.Evidence + "; over since " + formatTime(f.Until)
	}
	return f.Evidence
}

const causeQuery = `query ($of: NodeRef!, $symptom: Symptom, $since: DateTime, $first: Int!) {
  rootCause(of: $of, symptom: $symptom, since: $since, first: $first) {
    suspects { cause { ` + findingFields + ` } why hops consequences { ` + findingFields + ` } consequenceCount }
    suspectCount examined ` + coverageFields + `
  }
}`

type causes struct {
	coverage
	Suspects []struct {
		Cause                  finding
		Why                    []string
		Consequences           []finding
		Hops, ConsequenceCount int
	}
	SuspectCount, Examined int
}

// defaultSince is how long ago changes count by default.
const defaultSince = "48h"

func (c *call) readCauses(ctx context.Context, of variables, symptom string, since time.Time) (*causes, error) {
	var data struct{ RootCause causes }
	v := variables{"of": of, "symptom": strings.ToUpper(symptom), "since": since, "first": min(c.reach(), maxPage)}
	if err := c.query(ctx, causeQuery, v, &data); err != nil {
		return nil, err
	}
	c.cover(data.RootCause.coverage)
	return &data.RootCause, nil
}

func rootCause(ctx context.Context, c *call, in causeArguments) error {
	since, err := parseTime("since", cmp.Or(in.Since, defaultSince), c.time)
	if err != nil {
		return err
	}
	if in.Name == "" {
		if err := deadlines(ctx, c); err != nil {
			return err
		}
		return addProblems(ctx, c)
	}
	root, of, err := c.resolve(ctx, Named(in.OptionallyNamed))
	if err != nil {
		return err
	}
	found, err := c.readCauses(ctx, of, in.Symptom, since)
	if err != nil {
		return err
	}
	among := fmt.Sprintf("among %s at and upstream of %s", plural(found.Examined, "node"), root.typed())
	if len(found.Suspects) == 0 {
		c.result = "No suspect " + among + ". Only runs, tests and changes that were reported can be suspects."
		return nil
	}
	first := found.Suspects[0].Cause
	c.result = fmt.Sprintf("Likeliest cause: %s %s. %s %s.", first.Node.short(), clip(first.String(), 2*descriptionTokens),
		plural(found.SuspectCount, "suspect"), among)
	const section = "Suspects, the likeliest first"
	for _, s := range found.Suspects {
		lines := []string{sentences(strings.ToLower(s.Cause.Kind), plural(s.Hops, "hop")+" up", labelled("owner", enumerate(s.Cause.Node.Owners)),
			strings.Join(s.Why, ", "))}
		shown := s.Consequences[:min(len(s.Consequences), maxNamed)]
		for _, f := range shown {
			lines = append(lines, "so "+f.Node.short()+": "+f.String())
		}
		if more := s.ConsequenceCount - len(shown); more > 0 {
			lines = append(lines, "and "+plural(more, "further consequence"))
		}
		c.add(section, s.Cause.Node.typed()+": "+s.Cause.String(), lines...)
	}
	c.unlisted.add(section, found.SuspectCount-len(found.Suspects))
	return nil
}

const deadlinesQuery = `query ($first: Int!) { deadlines(first: $first) {
  deadlines { name node { ` + nodeFields + ` } state priority reason due blame { process { namespace name owners } error } }
  totalCount ` + coverageFields + `
} }`

// maxDeadlines is how many deadlines are read.
const maxDeadlines = 1000

// deadlines answers whether the nodes with a deadline will be in time.
func deadlines(ctx context.Context, c *call) error {
	var data struct {
		Deadlines struct {
			coverage
			TotalCount int
			Deadlines  []struct {
				Name, State, Priority, Reason string
				Node                          node
				Due                           time.Time
				Blame                         *struct {
					Process describedNode
					Error   string
				}
			}
		}
	}
	if err := c.query(ctx, deadlinesQuery, variables{"first": maxDeadlines}, &data); err != nil {
		return err
	}
	all := &data.Deadlines
	if c.cover(all.coverage); all.TotalCount > len(all.Deadlines) {
		c.lacks("only %s of %s deadlines were read", number(len(all.Deadlines)), number(all.TotalCount))
	}
	var states counts
	for _, d := range all.Deadlines {
		state, due, blame := strings.ReplaceAll(strings.ToLower(d.State), "_", " "), "", ""
		if states.add(state, 1); !d.Due.IsZero() {
			due = formatTime(d.Due)
		}
		if b := d.Blame; b != nil {
			blame = sentences("to blame: "+b.Process.String(), labelled("owner", enumerate(b.Process.Owners)), clip(b.Error, descriptionTokens))
		}
		c.add("Deadlines", sentences(d.Name+": "+state, d.Node.typed(), d.Priority, labelled("due", due)), d.Reason, blame)
	}
	c.result = "No deadline is set."
	if len(states) > 0 {
		c.result = plural(all.TotalCount, "deadline") + ": " + states.join(", ", func(c count) string { return number(c.n) + " " + c.key }) + "."
	}
	return nil
}

// addProblems adds the jobs and data stores that have a problem now.
func addProblems(ctx context.Context, c *call) error {
	var nodes struct {
		Search struct {
			Nodes    []node
			PageInfo struct{ HasNextPage bool }
		}
	}
	const all = `query ($first: Int!) { search(query: "", kinds: [PROCESS, DATASTORE], first: $first) { nodes { id } pageInfo { hasNextPage } } }`
	if err := c.query(ctx, all, variables{"first": maxPage}, &nodes); err != nil {
		return err
	}
	if nodes.Search.PageInfo.HasNextPage {
		c.lacks("only %s jobs and data stores were checked for problems; give a name to check one", number(maxPage))
	}
	ids := []string{}
	for _, n := range nodes.Search.Nodes {
		ids = append(ids, n.ID)
	}
	var data struct {
		Health struct {
			coverage
			Unhealthy []struct{ Problems []finding }
		}
	}
	const health = `query ($of: [ID!]!) { health(of: $of) { unhealthy { problems { ` + findingFields + ` } } ` + gapFields + ` } }`
	if err := c.query(ctx, health, variables{"of": ids}, &data); err != nil {
		return err
	}
	c.cover(data.Health.coverage)
	var problems []finding
	for _, n := range data.Health.Unhealthy {
		problems = append(problems, n.Problems...)
	}
	slices.SortFunc(problems, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Node.String(), b.Node.String()))
	})
	var kinds counts
	for _, p := range problems {
		kind := strings.ReplaceAll(strings.ToLower(p.Kind), "_", " ")
		kinds.add(kind, 1)
		c.add("Problem: "+kind, sentences(p.Node.typed()+": "+clip(p.String(), 2*descriptionTokens), labelled("owner", enumerate(p.Node.Owners))))
	}
	c.result += " Problems now: " + kinds.nouns() + "."
	return nil
}
