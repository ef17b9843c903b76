package atlas

import (
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// A Cluster says in which namespace the data stores of a cluster of Atlas are. The scheme of the namespace says which of them:
// hive, kafka, hbase, trino and hdfs are for those of these platforms, and any other is for the type rdbms_table.
type Cluster struct{ Name, Namespace string }

// ParseCluster reads NAME=NAMESPACE.
func ParseCluster(s string) (Cluster, error) {
	name, namespace, _ := strings.Cut(s, "=")
	scheme, host, _ := strings.Cut(namespace, "://")
	if name == "" || scheme == "" || host == "" || strings.Contains(name, "@") {
		return Cluster{}, fmt.Errorf("%q is not CLUSTER=NAMESPACE, like primary=hive://metastore:9083", redact.Text(s))
	}
	canonical, database := naming.Namespace(redact.Address(namespace))
	if database != "" {
		return Cluster{}, fmt.Errorf("cluster %s: the namespace must not have a database; use %s", name, canonical)
	}
	return Cluster{name, canonical}, nil
}

// scheme returns the scheme of the types that the cluster is for.
func (c Cluster) scheme() string { return schemeOf(c.Namespace) }

// Replaces reports whether two clusters are for the same data stores of Atlas.
func (c Cluster) Replaces(other Cluster) bool {
	return c.Name == other.Name && c.scheme() == other.scheme()
}

func schemeOf(namespace string) string {
	switch scheme := naming.PlatformOf(namespace).Scheme; scheme {
	case hiveScheme, kafkaScheme, hbaseScheme, trinoScheme, hdfsScheme:
		return scheme
	}
	return rdbmsScheme
}

// Clusters map qualified names to the names of the graph, and back. Clusters that are not listed are in SCHEME://CLUSTER.
type Clusters []Cluster

// defaultCluster is what hooks call their cluster unless it is configured.
const defaultCluster = "primary"

// configured returns the namespace that the list gives a cluster on a platform.
func (l Clusters) configured(scheme, cluster string) (namespace string, ok bool) {
	i := slices.IndexFunc(l, func(c Cluster) bool { return c.Name == cluster && c.scheme() == scheme })
	if i < 0 {
		return "", false
	}
	return l[i].Namespace, true
}

// namespace returns the namespace of a cluster's data stores on a platform. A cluster that is written like a namespace is one.
func (l Clusters) namespace(scheme, cluster string) string {
	if namespace, ok := l.configured(scheme, cluster); ok {
		return namespace
	}
	if strings.Contains(cluster, "://") {
		return cluster
	}
	return scheme + "://" + cluster
}

// cluster is the inverse of namespace.
func (l Clusters) cluster(scheme, namespace string) string {
	if i := slices.IndexFunc(l, func(c Cluster) bool { return c.Namespace == namespace }); i >= 0 {
		return l[i].Name
	}
	host, ok := strings.CutPrefix(namespace, scheme+"://")
	if port := naming.PlatformOf(namespace).Port; port != "" && !strings.Contains(host, ",") {
		host = strings.TrimSuffix(host, ":"+port)
	}
	if !ok || l.namespace(scheme, host) != scheme+"://"+host {
		return namespace
	}
	return host
}

// cutCluster splits a qualified name into the name and the cluster, which is empty if it has none.
func cutCluster(qualifiedName string) (name, cluster string) {
	at := strings.LastIndexByte(qualifiedName, '@')
	if at < 0 {
		return qualifiedName, ""
	}
	return qualifiedName[:at], qualifiedName[at+1:]
}

// typeScheme begins the namespaces of entities that no rule names. The type follows.
const typeScheme = "atlas://"

// DataStore returns the name, without a region, of the data store or the column with a type and a qualified name.
func (l Clusters) DataStore(typeName, qualifiedName string) graph.Name {
	n := graph.Name{Kind: graph.DataStoreKind, Namespace: typeScheme + typeName, Name: qualifiedName}
	info := types[typeName]
	name, cluster := cutCluster(qualifiedName)
	switch {
	case info.role == path:
		n.Namespace, n.Name = l.location(qualifiedName)
	case typeName == sqoopStoreType:
		if namespace, table, ok := sqoopTable(qualifiedName); ok {
			n.Namespace, n.Name = namespace, table
		}
	case cluster == "" || info.scheme == "" || info.role == process:
	case info.role == column:
		parts := strings.Split(name, ".")
		if info.parts == 0 {
			info.parts = len(parts) - 1
		}
		if 0 < info.parts && info.parts < len(parts) {
			n.Namespace = l.namespace(info.scheme, cluster)
			n.Name, n.Column = strings.Join(parts[:info.parts], "."), strings.Join(parts[info.parts:], ".")
		}
	default:
		n.Namespace, n.Name = l.namespace(info.scheme, cluster), name
	}
	return n
}

// location returns the name of a path. A cluster may follow it, which names the file system if the path does not.
func (l Clusters) location(qualifiedName string) (namespace, name string) {
	location, cluster := cutCluster(qualifiedName)
	if strings.Contains(cluster, "/") { // the @ belongs to the URL, as in abfss://container@account/path
		location, cluster = qualifiedName, ""
	}
	if rest := strings.TrimPrefix(location, "hdfs://"); cluster != "" && strings.HasPrefix(rest, "/") {
		location = l.namespace(hdfsScheme, cluster) + rest
	}
	return naming.Location(location)
}

// sqoopTable returns the table in a name like "mysql --url jdbc:mysql://db/shop --table orders".
func sqoopTable(qualifiedName string) (namespace, name string, ok bool) {
	words := strings.Fields(qualifiedName)
	if len(words) != 5 || words[1] != "--url" || words[3] != "--table" {
		return "", "", false
	}
	namespace, database := naming.Namespace(redact.Address(words[2]))
	if name = words[4]; database != "" && !strings.HasPrefix(name, database+".") {
		name = database + "." + name
	}
	return namespace, name, true
}

// Entity returns the type and the qualified name that Atlas' API has for a node with a kind (see graph.Facts.Kind). [Clusters.Names]
// is its inverse.
func (l Clusters) Entity(n graph.Name, kind string) (typeName, qualifiedName string) {
	if typeName, ok := strings.CutPrefix(n.Namespace, typeScheme); ok && n.Column == "" {
		return typeName, n.Name
	}
	if n.Kind == graph.ProcessKind {
		if typeName = strings.ToLower(kind) + "_process"; types[typeName].role != process {
			typeName = "Process"
		}
		return typeName, n.Name + "@" + n.Namespace
	}
	platform, scheme := naming.PlatformOf(n.Namespace), schemeOf(n.Namespace)
	isSQL := scheme == hiveScheme || scheme == trinoScheme || platform.Dialect != "" || platform.Scheme == rdbmsScheme
	switch at := "@" + l.cluster(scheme, n.Namespace); {
	case n.Column != "" && isSQL:
		return scheme + "_column", n.Name + "." + n.Column + at
	case n.Column != "":
		return "Column", n.Name + "#" + n.Column + "@" + n.Namespace
	case isSQL || scheme == hbaseScheme:
		return scheme + "_table", n.Name + at
	case scheme == kafkaScheme:
		return "kafka_topic", n.Name + at
	case scheme == hdfsScheme && strings.HasPrefix(n.Name, "/") && !strings.Contains(n.Name, "@"):
		if !slices.ContainsFunc(l, func(c Cluster) bool { return c.Namespace == n.Namespace }) {
			at = "" // the cluster is not known, and the URL does not need it
		}
		return "hdfs_path", n.Namespace + n.Name + at
	}
	return "DataSet", n.Name + "@" + n.Namespace
}

// maxSeparators is how many of the @, # and dots in a qualified name Names tries, from the end.
const maxSeparators = 4

// Names returns the names, without a region, that an entity may have in the graph, the most likely first. It takes what hooks
// report and what [Clusters.Entity] returns.
func (l Clusters) Names(typeName, qualifiedName string) (names []graph.Name) {
	info := types[typeName]
	if info.role == unknown || info.role == process {
		n, _ := l.process(typeName, qualifiedName)
		names = append(names, n)
	}
	if info.role != process {
		names = append(names, l.DataStore(typeName, qualifiedName))
	}
	for _, at := range lastIndexes(qualifiedName, '@') {
		n := graph.Name{Kind: graph.DataStoreKind, Namespace: qualifiedName[at+1:], Name: qualifiedName[:at]}
		withColumns := func(separator byte) {
			for _, i := range lastIndexes(n.Name, separator) {
				names = append(names, graph.Name{Kind: n.Kind, Namespace: n.Namespace, Name: n.Name[:i], Column: n.Name[i+1:]})
			}
		}
		switch {
		case info.role == column: // the path of a nested column has dots, too
			if info.scheme == rdbmsScheme { // a namespace such as bigquery looks like a cluster
				withColumns('.')
			}
			n.Namespace = l.namespace(info.scheme, n.Namespace)
			withColumns('.')
		case typeName == "Column":
			withColumns('#')
		case typeName == "Process" || info.role == process:
			n.Kind = graph.ProcessKind
			names = append(names, n)
		case typeName == "DataSet":
			names = append(names, n, l.DataStore("hive_table", qualifiedName), l.DataStore("kafka_topic", qualifiedName))
		case info.role == table && (info.scheme == rdbmsScheme || strings.Contains(n.Namespace, "://")):
			names = append(names, n)
		}
	}
	return slices.DeleteFunc(names, func(n graph.Name) bool { return n.Check() != nil })
}

func lastIndexes(s string, separator byte) (list []int) {
	for i := len(s) - 1; i >= 0 && len(list) < maxSeparators; i-- {
		if s[i] == separator {
			list = append(list, i)
		}
	}
	return list
}
