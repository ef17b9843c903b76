// Package environment recognizes builds of pull requests and developers' sandboxes from the names of data stores and
// jobs. To take production for a sandbox would hide what matters, so a doubtful name counts as production.
package environment

import (
	"regexp"
	"strings"

	"headwater/graph"
)

// Of returns the environment that a name shows, in lower case, such as pr_123 or dbt_alice. It is empty for production.
//
// Only what contains a table or a job counts: its database, schema, folders or DAG, and the namespace of a job. A table
// called dev_tools or sandbox_games is about these things.
func Of(n graph.Name) string {
	if strings.HasPrefix(n.Namespace, "http") || strings.HasPrefix(n.Namespace, graph.ServiceScheme) {
		return ""
	}
	name, isJob := n.Name, n.Kind == graph.ProcessKind
	separator := "."
	if strings.Contains(name, "/") {
		separator = "/"
	}
	for {
		container, rest, ok := strings.Cut(name, separator)
		if !ok {
			break
		}
		// The job of a logged statement has a verb before its table.
		verb := strings.LastIndexByte(container, ' ')
		isSchema := separator == "." && (!isJob || verb >= 0 || strings.Contains(rest, ".") && n.Namespace == "dbt")
		if found := ofContainer(container[verb+1:], isSchema); found != "" {
			return found
		}
		name = rest
	}
	if isJob && !strings.Contains(n.Namespace, ":") {
		return ofContainer(n.Namespace, false)
	}
	return ""
}

var (
	pullRequest = regexp.MustCompile(`^(dbt_cloud_pr_\d+_\d+|(?:dbt[-_])?pr[-_]\d+|dbt_(?:pr|ci_|mr_)\d+)(?:[-_]|$)`)
	build       = regexp.MustCompile(`^ci[-_](?:[a-z]+[-_])*(\d+|[0-9a-f]{7,40})(?:[-_]|$)`)
	sandbox     = regexp.MustCompile(`^sandbox(?:es|\d*)(?:[-_]|$)`)
	personal    = regexp.MustCompile(`^((?:dbt|dev)_([a-z]{2,})\d*)(?:_|$)`)
	// virtual matches the schemas of SQLMesh's environments. Other suffixes are common in production: raw__stripe.
	virtual = regexp.MustCompile(`^\w+__((?:dev|sandbox|pr_?\d+)(?:_\w+)?|\w+_dev)$`)
)

// production has the words that rule out an environment, and impersonal those that are no name of a developer.
var (
	production = set("prod production prd live")
	impersonal = set(`analytics artifacts audit base bi billing bronze cloud common core customer customers daily data
		datamart db default docs dw dwh elementary evaluator events experience finance gold growth hourly hr int
		intermediate internal jobs logs main marketing mart marts master meta metadata metrics model models monitoring
		nightly ods operations ops orders output packages platform portal product productivity project public raw rel
		relations release reporting reports results run sales schema seed seeds semantic shared shop silver snapshot
		snapshots source sources stage staging stg support test tests tools transform transformed utils warehouse`)
)

func set(words string) map[string]bool {
	all := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		all[word] = true
	}
	return all
}

// mayMatch keeps the expressions away from most names, since every node that is read passes here.
func mayMatch(name string) bool {
	for _, prefix := range [...]string{"dbt", "dev_", "pr_", "pr-", "ci_", "ci-", "sandbox"} {
		if len(name) >= len(prefix) && name[0]|0x20 == prefix[0] && strings.EqualFold(name[:len(prefix)], prefix) {
			return true
		}
	}
	return strings.Contains(name, "__")
}

// ofContainer returns the environment of one part of a name. Only schemas and databases are named after people: a DAG
// called dbt_loans runs dbt in production.
func ofContainer(name string, isSchema bool) string {
	name = strings.Trim(name, `"`)
	if !mayMatch(name) {
		return ""
	}
	name = strings.ToLower(name)
	if m := pullRequest.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return r == '_' || r == '-' }) {
		if production[strings.TrimRight(word, "0123456789")] {
			return ""
		}
	}
	if m := build.FindStringSubmatch(name); m != nil && strings.ContainsAny(m[1], "0123456789") {
		return strings.TrimRight(m[0], "-_")
	}
	if sandbox.MatchString(name) {
		return name
	}
	if m := virtual.FindStringSubmatch(name); m != nil && !strings.HasPrefix(name, "sqlmesh__") {
		return m[1]
	}
	if m := personal.FindStringSubmatch(name); m != nil && isSchema && !impersonal[m[2]] {
		return m[1]
	}
	return ""
}
