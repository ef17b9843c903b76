package servertest

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"time"
)

// CopyEvent returns the event of a job that copies one table to another.
func CopyEvent(job, from, to string) string {
	return fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": "2026-03-01T00:00:00Z", "run": {"runId": %[1]q},
		"job": {"namespace": "etl", "name": %[1]q}, "inputs": [{"namespace": "hive://m", "name": %q}],
		"outputs": [{"namespace": "hive://m", "name": %q}]}`, job, from, to)
}

// NightRun returns the events of a run of a job that reads one table and writes another. It has not ended if state is empty.
func NightRun(job, reads, writes string, start, end time.Time, state string) string {
	sum := sha256.Sum256(fmt.Append(nil, job, start.UnixNano()))
	event := func(state string, at time.Time) string {
		return fmt.Sprintf(`{"eventType":%q,"eventTime":%q,"run":{"runId":"00000000-0000-4000-8000-%x"},"job":{"namespace":"night","name":%q},`+
			`"inputs":[{"namespace":"db","name":%q}],"outputs":[{"namespace":"db","name":%q}]}`+"\n", state, at.Format(time.RFC3339Nano), sum[:6], job, reads, writes)
	}
	if state == "" {
		return event("START", start)
	}
	return event("START", start) + event(state, end)
}

// JobEvent returns the event of a run that completes n seconds after a fixed time.
func JobEvent(n int, job string, inputs, outputs []string) string {
	return fmt.Sprintf(`{"eventType":"COMPLETE","eventTime":%q,"run":{"runId":"00000000-0000-4000-8000-%012d"},"job":{"namespace":"feed","name":%q},"inputs":[%s],"outputs":[%s]}`,
		time.Date(2026, 3, 1, 0, 0, n, 0, time.UTC).Format(time.RFC3339), n, job, strings.Join(inputs, ","), strings.Join(outputs, ","))
}

// Dataset returns an input or output of an event.
func Dataset(namespace, name string, facets ...string) string {
	return fmt.Sprintf(`{"namespace":%q,"name":%q,"facets":{%s}}`, namespace, name, strings.Join(facets, ","))
}

// SymlinkTo returns the facet that makes a name an alias of a table.
func SymlinkTo(namespace, name string) string {
	return fmt.Sprintf(`"symlinks":{"identifiers":[{"namespace":%q,"name":%q,"type":"TABLE"}]}`, namespace, name)
}

// RenamedFrom returns the facet of a rename.
func RenamedFrom(namespace, name string) string {
	return fmt.Sprintf(`"lifecycleStateChange":{"lifecycleStateChange":"RENAME","previousIdentifier":{"namespace":%q,"name":%q}}`, namespace, name)
}
