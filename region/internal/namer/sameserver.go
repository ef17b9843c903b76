package namer

// This file joins the namespaces that are certainly one server, once a region has heard of both. Unlike canonical
// names, that renames nothing for those who only ever use one of them.

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/internal/cluster/remote"
	"headwater/region/internal/reconcile"
)

// serversKey is the name under which the log has currentRules.servers.
const serversKey = "loopback"

// serversVersion grows when mayHaveOtherName accepts more namespaces, so that the stored ones are read again.
const serversVersion = 2

// loopbackHosts are the names of the machine itself, the best one first.
var loopbackHosts = []string{"://localhost", "://127.0.0.1", "://[::1]"}

// loopbackHost returns the index of a namespace's host among loopbackHosts, or -1.
func loopbackHost(namespace string) int {
	if remote.Is(namespace) { // that is another machine
		return -1
	}
	return slices.IndexFunc(loopbackHosts, func(host string) bool {
		_, rest, ok := strings.Cut(namespace, host)
		return ok && (rest == "" || rest[0] == ':' || rest[0] == '/')
	})
}

// mayHaveOtherName reports whether a name is that of a data store whose namespace matters to betterNamespaces.
func mayHaveOtherName(n graph.Name) bool {
	if n.Kind != graph.DataStoreKind || n.Column != "" {
		return false
	}
	scheme, host, _ := strings.Cut(n.Namespace, "://")
	return scheme == "databricks" || scheme == "unitycatalog" || scheme == naming.AnyWorkspace ||
		strings.Contains(host, ".fabric.microsoft.com") ||
		loopbackHost(n.Namespace) >= 0 && naming.PlatformOf(n.Namespace).Scheme != ""
}

// betterNamespaces returns the known namespaces that are the same server as one, and preferred to it. The best is
// first.
func betterNamespaces(namespace string, known map[string]bool) (better []string) {
	own := loopbackHost(namespace)
	for _, host := range loopbackHosts[:max(own, 0)] {
		better = append(better, strings.Replace(namespace, loopbackHosts[own], host, 1))
	}
	switch scheme, host, _ := strings.Cut(namespace, "://"); scheme {
	case "unitycatalog":
		better = append(better, "databricks://"+host)
	case "fabric-warehouse":
		server, _ := naming.Namespace("mssql://" + host)
		better = append(better, server)
	case naming.AnyWorkspace:
		if workspace := onlyWorkspace(known); workspace != "" {
			better = append(better, "databricks://"+workspace, "unitycatalog://"+workspace)
		}
	}
	return slices.DeleteFunc(better, func(other string) bool { return !known[other] })
}

// ServerOf returns a text that is equal for namespaces which are one server by the naming rules, or will be once the
// region has heard of both.
func (n *Namer) ServerOf(namespace string) string {
	to, _ := n.rules.all.Load().apply(graph.Name{Kind: graph.DataStoreKind, Namespace: namespace, Name: "table"})
	if !strings.EqualFold(to.Name, "table") { // the rule renames its tables too
		return namespace
	}
	return strings.Replace(to.Namespace, loopbackHosts[max(0, loopbackHost(to.Namespace))], loopbackHosts[0], 1)
}

// onlyWorkspace returns the host of Databricks or Unity Catalog among some namespaces, or "" unless there is just one.
func onlyWorkspace(namespaces map[string]bool) (only string) {
	for namespace := range namespaces {
		scheme, host, _ := strings.Cut(namespace, "://")
		if scheme != "databricks" && scheme != "unitycatalog" || host == "" {
			continue
		}
		if only != "" && only != host {
			return ""
		}
		only = host
	}
	return only
}

// noteServers records the namespaces of some names, if their servers may have others. If that gives a server a
// second name, all its names are joined in the background.
func (n *Namer) noteServers(names []graph.Name, cause uint64) error {
	for _, name := range names {
		if !mayHaveOtherName(name) {
			continue
		}
		n.rules.mu.Lock()
		var err error
		if !n.rules.servers[name.Namespace] {
			err = n.addServers(cause, name.Namespace)
		}
		n.rules.mu.Unlock()
		if err != nil {
			return err
		}
	}
	return nil
}

// addServers adds namespaces to those that are stored. cause is that of the work which follows. n.rules.mu is held.
func (n *Namer) addServers(cause uint64, namespaces ...string) error {
	next := map[string]bool{}
	maps.Copy(next, n.rules.servers)
	for _, namespace := range namespaces {
		next[namespace] = true
	}
	encoded, _ := json.Marshal(next) // it has only strings
	if err := n.Log.SetMeta(serversKey, encoded); err != nil {
		return err
	}
	n.rules.servers = next
	if n.combineRules() {
		n.RulesChanged(cause)
	}
	return nil
}

// readServers adds the namespaces of the stored names, which an earlier release has not noted.
func (n *Namer) readServers(ctx context.Context) error {
	found := map[string]bool{}
	for name, err := range n.Store.Names(ctx) {
		if err != nil {
			return err
		}
		if mayHaveOtherName(name) {
			found[name.Namespace] = true
		}
	}
	n.rules.mu.Lock()
	defer n.rules.mu.Unlock()
	return n.addServers(reconcile.Now, slices.Collect(maps.Keys(found))...)
}
