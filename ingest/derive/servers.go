package derive

import (
	"cmp"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

// atServer returns the name of a table whose server the SQL itself names; see [sql.Table.Server]. A server without a
// host is the one on which the process reports such a table, or the first of its platform that the process has, or else a stand-in.
func (x *Names) atServer(server string, table []string) graph.Name {
	name := graph.Name{Kind: graph.DataStoreKind, Region: x.subject.Region, Namespace: server, Name: strings.Join(x.ownIfVariable(table), ".")}
	scheme := naming.PlatformOf(server).Scheme
	if server != scheme {
		return folded(name)
	}
	var others []string
	var namesakes []graph.Name
	for _, d := range x.reported {
		if naming.PlatformOf(d.Namespace).Scheme != scheme {
			continue
		}
		others = append(others, d.Namespace)
		there := name
		there.Namespace = d.Namespace
		if same(folded(there), folded(d)) {
			namesakes = append(namesakes, d)
		}
	}
	if len(namesakes) == 1 {
		return namesakes[0]
	}
	for _, r := range x.rule.Tables {
		if naming.PlatformOf(r.Namespace).Scheme == scheme {
			others = append(others, r.Namespace)
		}
	}
	name.Namespace = append(others, naming.StandIn(scheme, x.subject.Namespace))[0]
	return folded(name)
}

// onOwnServer moves a table that was found in the graph to the server of the process, if its datasets of that platform
// are all on one. A statement can't reach a table of the same name on another server, such as that of staging.
func (x *Names) onOwnServer(found graph.Name) graph.Name {
	platform, own := naming.PlatformOf(found.Namespace), ""
	if platform.Dialect == "" || platform.Dialect == "hive" { // an engine can have several such catalogs
		return found
	}
	for _, d := range x.reported {
		if naming.PlatformOf(d.Namespace).Scheme != platform.Scheme {
			continue
		}
		if own != "" && own != d.Namespace {
			return found
		}
		own = d.Namespace
	}
	found.Namespace = cmp.Or(own, found.Namespace)
	return found
}
