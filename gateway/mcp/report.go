package mcp

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

type reportArguments struct {
	Report    string `json:"report" jsonschema:"unused, cost, heat, security, layers or quality"`
	Owner     string `json:"owner,omitempty" jsonschema:"only rows with this owner"`
	Namespace string `json:"namespace,omitempty" jsonschema:"only rows in this namespace"`
	Paging
}

const reportQuery = `query ($name: String!, $owner: String, $namespace: String, $first: Int!) {
  report(name: $name, owner: $owner, namespace: $namespace, first: $first) {
    ready time summary { label type value { text number estimated } } notes columns { title type }
    rows { kind name namespace reason cells { text number estimated } } totalCount omittedCount findingCount ` + gapFields + `
  }
}`

// A value is the GraphQL type ReportValue.
type value struct {
	Text      string
	Number    *float64
	Estimated bool
}

func (v value) format(kind string) string {
	if v.Number == nil {
		return v.Text
	}
	text := strconv.FormatFloat(*v.Number, 'g', 4, 64)
	switch n := *v.Number; {
	case kind == "PERCENT":
		text = strconv.FormatFloat(n*100, 'g', 3, 64) + "%"
	case kind == "SECONDS":
		text = time.Duration(n * float64(time.Second)).Round(time.Second).String()
	case kind == "TIME":
		text = formatTime(time.Unix(int64(n), 0))
	case n >= 1000:
		text = number(int(n))
	}
	if v.Estimated {
		return "about " + text
	}
	return text
}

func report(ctx context.Context, c *call, in reportArguments) error {
	var data struct {
		Report struct {
			coverage
			Ready   bool
			Time    time.Time
			Notes   []string
			Summary []struct {
				Label, Type string
				Value       value
			}
			Columns []struct{ Title, Type string }
			Rows    []struct {
				Kind, Name, Namespace, Reason string
				Cells                         []value
			}
			TotalCount, OmittedCount, FindingCount int
		}
	}
	v := variables{"name": &in.Report, "owner": in.Owner, "namespace": in.Namespace, "first": min(c.reach(), maxPage)}
	if err := c.query(ctx, reportQuery, v, &data); err != nil {
		return err
	}
	r := &data.Report
	if !r.Ready {
		return errors.New("the report is being computed; call again in a minute")
	}
	if c.time = r.Time; len(r.Gaps) > 0 {
		c.cover(r.coverage)
	} else if !r.Complete {
		c.lacks("not everything could be examined or listed; see the notes")
	}
	figures := []string{fmt.Sprintf("Report %s: %s, %s", in.Report, plural(r.TotalCount+r.OmittedCount, "row"), plural(r.FindingCount, "finding"))}
	for _, f := range r.Summary {
		figures = append(figures, labelled(f.Label, f.Value.format(f.Type)))
	}
	c.result = sentences(figures...) + "."
	for _, note := range r.Notes {
		c.note("%s", note)
	}
	const section = "Rows, the most important first"
	for _, row := range r.Rows {
		parts := []string{strings.TrimSpace(row.Namespace + " " + row.Name), row.Kind}
		for i, cell := range row.Cells {
			parts = append(parts, labelled(strings.ToLower(r.Columns[i].Title), cell.format(r.Columns[i].Type)))
		}
		c.add(section, sentences(parts...), row.Reason)
	}
	c.unlisted.add(section, r.TotalCount+r.OmittedCount-len(r.Rows))
	return nil
}
