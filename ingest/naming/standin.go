package naming

import (
	"regexp"
	"strings"
)

var notInHost = regexp.MustCompile(`[^\pL\d_-]+`)

// StandIn returns the namespace for a server whose host is not known. It is named after the namespace of the tasks that use it.
func StandIn(scheme, tasks string) string {
	if scheme == "bigquery" { // it has no hosts
		return scheme
	}
	namespace, _ := Namespace(scheme + "://" + strings.ToLower(notInHost.ReplaceAllString(tasks, "-")))
	return namespace
}
