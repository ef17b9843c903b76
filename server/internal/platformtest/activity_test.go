package platformtest

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/servertest"
)

// copies returns the events of a job that copies a column on each night from so many days ago through another number.
func copies(job, from, to string, first, last int) (events []string) {
	for day := first; day >= last; day-- {
		at := time.Now().AddDate(0, 0, -day).Add(-time.Duration(len(to)) * time.Minute)
		const format = `{"eventType":"COMPLETE","eventTime":%q,"run":{"runId":"00000000-0000-4000-8000-%012d"},` +
			`"job":{"namespace":"night","name":%q,"facets":{"sql":{"query":"insert into %s select fee from %s"}}},` +
			`"inputs":[{"namespace":"db","name":%[5]q}],"outputs":[{"namespace":"db","name":%[4]q}]}`
		events = append(events, fmt.Sprintf(format, at.Format(time.RFC3339), at.Unix(), job, to, from))
	}
	return events
}

// skips returns the events with which the nightly runs of an Airflow DAG end that have skipped a task.
func skips(dag, task string, first, last int) (events []string) {
	for day := first; day >= last; day-- {
		at := time.Now().AddDate(0, 0, -day).Add(-time.Minute)
		const format = `{"eventType":"COMPLETE","eventTime":%q,"job":{"namespace":"night","name":%q},"run":{` +
			`"runId":"00000000-0000-4000-8000-%012d","facets":{"airflowState":{"tasksState":{%q:"skipped"}}}}}`
		events = append(events, fmt.Sprintf(format, at.Format(time.RFC3339), dag, at.Unix(), task))
	}
	return events
}

func TestAnswersOverMonths(t *testing.T) {
	s := newSpread(t, 1, "db")
	for _, events := range [][]string{
		copies("sync", "raw.fees", "ods.fees", 50, 0), copies("sync", "raw.fines", "ods.fines", 50, 0),
		copies("campaign", "ods.fees", "ads.campaign", 50, 30), copies("mail", "ads.campaign", "ads.mail", 50, 0),
		copies("build", "ods.fines", "dbt_pr_7.fines", 9, 9),
		copies("old", "raw.old", "dw.loans", 50, 21), copies("new", "raw.new", "dw.loans", 20, 2),
		copies("new", "raw.newer", "dw.loans", 1, 0),
		copies("dag.delta", "raw.delta", "dw.orders", 50, 11), copies("dag.full", "raw.full", "dw.orders", 10, 0),
		skips("dag", "delta", 10, 0),
	} {
		batch := request{http.MethodPost, "/api/v1/lineage/batch", "[" + strings.Join(events, ",") + "]"}
		s.send(batch, func(string) string { return "night" })
	}

	impact := func(table string) string {
		return `{ impact(of: {namespace: "db", name: "` + table + `", column: "fee"}, change: DROP) {
			affected { node { name } effect activity } doubts { kind } } }`
	}
	lineage := func(table, filter string) string {
		return `{ lineage(of: {namespace: "db", name: "` + table + `"}, direction: DOWNSTREAM,
			filter: {` + filter + `}) { nodes { node { name } } edges { activity } } }`
	}
	for _, url := range []string{s.alone.url, s.url} {
		servertest.Settle(t, url)
		for query, want := range map[string]struct{ has, lacks string }{
			impact("raw.fees"): {`{ods.fees},BREAKS,ACTIVE},{{ads.campaign},CHANGES,DORMANT},` +
				`{{ads.mail},CHANGES,DORMANT}],[]`, "fines"},
			impact("raw.delta"):                                {`{dw.orders},BREAKS,ACTIVE`, "errors"},
			impact("raw.old"):                                  {`{[],[]}`, "errors"},
			impact("raw.new"):                                  {`{[],[{LAPSED}]}`, "errors"},
			lineage("raw.fees", ""):                            {"DORMANT", "fines"},
			lineage("raw.fees", "activeOnly: true"):            {"ods.fees", "ads."},
			lineage("raw.fines", ""):                           {"ONE_OFF", "fees"},
			lineage("raw.fines", `environments: "production"`): {"ods.fines", "dbt_pr"},

			`{ incidents { nodes { cause { node { name } } } } }`: {"{[]}", "campaign"},
			`{ rootCause(of: {name: "ads.campaign"}) {
				suspects { cause { node { name } } } } }`: {"{campaign}", "old"},
			`{ report(name: "unused") { rows { node { name } } } }`: {"ods.fees", "ads.campaign"},
			`{ node(of: {namespace: "night", name: "old"}) {
				... on Process { activity } } }`: {"ENDED", "errors"},
			`{ node(of: {namespace: "night", name: "old"}) { ... on Process {
				successor { name successor { name } } } } }`: {"{new,null}", "errors"},
			`{ node(of: {namespace: "night", name: "sync"}) { ... on Process { variants {
				reads { name } writes { name }
				intervalSeconds } } } }`: {"{[{raw.fees}],[{ods.fees}],86400}", "errors"},
		} {
			until(t, func() string {
				answer := servertest.PostQuery(t, url, query)
				values := strings.ReplaceAll(memberNames.ReplaceAllString(answer, ""), `"`, "")
				if !strings.Contains(values, want.has) || strings.Contains(answer, want.lacks) {
					return fmt.Sprintf("%s at %s: got %s, want %+v", query, url, values, want)
				}
				return ""
			})
		}
	}
}

var memberNames = regexp.MustCompile(`"\w+":`)
