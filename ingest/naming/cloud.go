package naming

import (
	"regexp"
	"strings"

	"headwater/graph"
	"headwater/internal/problem"
)

// AnyWorkspace is the namespace in which Spark reports the tables of Unity Catalog, whatever workspace it runs in.
const AnyWorkspace = "unity-catalog"

// fabricHost matches the address of a workspace of Fabric, which may have a further label such as z8b.
var fabricHost = regexp.MustCompile(`(?i)^([\w-]+)(?:\.z\w\w)?\.datawarehouse\.fabric\.microsoft\.com\b`)

// cloudLikeness returns what the names of a data store have in common if OpenLineage gives it another scheme than
// traces and catalogs do. The reason is empty for other platforms. isBetter is set for the name to prefer.
func cloudLikeness(n graph.Name) (l likeness, isBetter bool) {
	after := func(separators string) string { return n.Name[strings.LastIndexAny(n.Name, separators)+1:] }
	scheme, host, _ := strings.Cut(n.Namespace, "://")
	switch {
	case scheme == AnyWorkspace, scheme == "databricks", scheme == "unitycatalog":
		return likeness{problem.TwinWorkspace, n.Region, "", strings.ToLower(strings.Join(Parts(n.Name), "."))},
			scheme != AnyWorkspace
	case (scheme == "fabric-warehouse" || scheme == "mssql") && fabricHost.MatchString(host):
		workspace := strings.ToLower(fabricHost.FindStringSubmatch(host)[1])
		return likeness{problem.TwinFabric, n.Region, workspace, strings.ToLower(n.Name)}, scheme == "mssql"
	case scheme == "azurecosmos": // azurecosmos://host/dbs/database has colls/container
		host, database, _ := strings.Cut(host, "/dbs/")
		return likeness{problem.TwinCosmos, n.Region, strings.ToLower(host), database + "." + after("/")}, true
	case scheme == "cosmosdb":
		return likeness{problem.TwinCosmos, n.Region, host, n.Name}, false
	case strings.HasPrefix(scheme, "spanner"), strings.HasPrefix(scheme, "gcp.spanner"):
		// Events have spanner://project:instance. Spans have at most the address of the API.
		isEvent := scheme == "spanner" && host != "" && !strings.Contains(host, "googleapis.com")
		return likeness{problem.TwinSpanner, n.Region, "", strings.ToLower(after("./"))}, isEvent
	case scheme == "pubsub", strings.HasPrefix(scheme, "gcp_pubsub"): // events have topic:project:name
		return likeness{problem.TwinPubSub, n.Region, "", after(":/")},
			n.Namespace == "pubsub" && strings.Contains(n.Name, ":")
	}
	return l, false
}
