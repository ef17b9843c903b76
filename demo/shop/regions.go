package shop

import (
	"encoding/json"
	"slices"
	"strings"
	"time"
)

// The regions of the shop: applications and their streams, the lake, and reports. The shop also sells a little in the
// region of reports.
const (
	Apps    = "us"
	Lake    = "eu"
	Reports = "ap"
)

// An Event is an event of one region.
type Event struct {
	Region string
	Body   []byte // of an OpenLineage event
}

// A NamespaceOwner is the region that the tables of a namespace belong to.
type NamespaceOwner struct{ Namespace, Region string }

// A GlobalTable is a table with members in several regions.
type GlobalTable struct {
	Name, Kind string // PARTITIONED or REPLICATED
	Members    []Member
}

// A Member is one region's part or copy of a global table.
type Member struct{ Region, Namespace, Name string }

// GlobalNamespace is the namespace of global tables in events.
const GlobalNamespace = "global"

// RegionalEvents returns the events of Events, each for the region in which it happens. Orders and their items arrive
// in two regions, as partitions of one table; exchange rates are written once and copied to all.
func RegionalEvents(now time.Time) ([]Event, error) {
	p, err := load()
	if err != nil {
		return nil, err
	}
	list, err := p.allEvents(now)
	if err != nil {
		return nil, err
	}
	var out []Event
	for _, e := range list {
		for _, region := range e.regions() {
			body, err := json.Marshal(withRegionalNames(e.body, region))
			if err != nil {
				return nil, err
			}
			out = append(out, Event{region, body})
		}
	}
	return out, nil
}

// applicationNamespaces are the namespaces of services, pages and dashboards, by region.
var applicationNamespaces = map[string][]string{
	Apps: {
		"https://www.shop.example", "service://shop/storefront", "service://shop/catalog", "service://shop/customers",
		"service://shop/orders", "service://shop/recommendations", "service://shop/warehouse", "service://shop/support",
	},
	Lake:    {"https://office.shop.example", "service://shop/back-office"},
	Reports: {"service://shop/data-service", "metabase://reports.shop.example"},
}

// NamespaceOwners returns the regions of the shop's namespaces.
func NamespaceOwners() ([]NamespaceOwner, error) {
	p, err := load()
	if err != nil {
		return nil, err
	}
	of := map[string]string{}
	add := func(namespace string) {
		if namespace != "" {
			of[namespace] = regionOf(namespace)
		}
	}
	for _, t := range p.tables {
		add(t.namespace)
		if t.location != nil {
			add(t.location.namespace)
		}
	}
	for region, list := range applicationNamespaces {
		for _, namespace := range list {
			of[namespace] = region
		}
	}
	var homes []NamespaceOwner
	for ns, region := range of {
		homes = append(homes, NamespaceOwner{ns, region})
	}
	slices.SortFunc(homes, func(a, b NamespaceOwner) int { return strings.Compare(a.Namespace, b.Namespace) })
	return homes, nil
}

// GlobalTables returns the global tables.
func GlobalTables() ([]GlobalTable, error) {
	p, err := load()
	if err != nil {
		return nil, err
	}
	var tables []GlobalTable
	for _, t := range p.tables {
		switch {
		case isPartitioned(t.name):
			g := GlobalTable{Name: t.name, Kind: "PARTITIONED", Members: []Member{{Apps, regionalNamespace(t.namespace, Apps), t.name}}}
			if strings.Contains(t.name, "order") {
				g.Members = append(g.Members, Member{Reports, regionalNamespace(t.namespace, Reports), t.name})
			}
			tables = append(tables, g)
		case t.name == rates:
			g := GlobalTable{Name: t.name, Kind: "REPLICATED", Members: []Member{{Lake, t.namespace, t.name}}}
			for _, region := range []string{Apps, Reports} {
				g.Members = append(g.Members, Member{region, regionalNamespace(t.namespace, region), t.name})
			}
			tables = append(tables, g)
		}
	}
	return tables, nil
}

// rates is the table that all regions have a copy of.
const rates = "dim.dim_fx_rate"

// isPartitioned reports whether changes of the applications' databases arrive in the table, separately in each region.
func isPartitioned(table string) bool {
	return strings.HasPrefix(table, "stg.") && strings.HasSuffix(table, "_cdc")
}

// regionOf returns the region of a namespace.
func regionOf(namespace string) string {
	switch scheme, _, _ := strings.Cut(namespace, ":"); scheme {
	case "hive", "trino", "s3", "redis", "file":
		return Lake
	case "doris", "superset":
		return Reports
	}
	return Apps
}

// regions returns the regions in which an event happens.
func (e *event) regions() []string {
	if e.of != nil { // a table reports itself
		return []string{regionOf(e.of.namespace)}
	}
	switch t := e.run.task; {
	case t == nil:
		return []string{Lake}
	case t.engine.name == "debezium" || t.engine.name == "flink":
		if strings.Contains(t.name, "order") {
			return []string{Apps, Reports}
		}
		return []string{Apps}
	case t.engine.name == "service":
		return []string{Apps}
	case t.engine.name == "doris" || t.engine.name == "superset" || strings.HasPrefix(t.name, "reports_daily."):
		return []string{Reports}
	}
	return []string{Lake}
}

// regionalNamespace returns the namespace that a region uses in place of another.
func regionalNamespace(namespace, region string) string {
	scheme, rest, ok := strings.Cut(namespace, "://")
	if !ok {
		return namespace
	}
	host, tail, _ := strings.Cut(rest, ".")
	if tail != "" {
		tail = "." + tail
	}
	return scheme + "://" + host + "-" + region + tail
}

// withRegionalNames returns a copy of an event with the names that the region uses.
func withRegionalNames(v any, region string) any {
	switch v := v.(type) {
	case object:
		out := make(object, len(v))
		for k, x := range v {
			out[k] = withRegionalNames(x, region)
		}
		if ns, ok := out["namespace"].(string); ok {
			if name, ok := out["name"].(string); ok {
				out["namespace"] = regionalName(ns, name, region)
			}
		}
		return out
	case []object:
		out := make([]object, len(v))
		for i, x := range v {
			out[i] = withRegionalNames(x, region).(object)
		}
		return out
	}
	return v
}

// regionalName returns the namespace under which a region reports a table.
func regionalName(namespace, name, region string) string {
	ours := strings.HasPrefix(namespace, "hive:") && isPartitioned(name) || strings.HasPrefix(namespace, "s3:") && strings.Contains(name, "/stg/")
	switch {
	case region == Lake && strings.HasPrefix(namespace, "hive:") && (isPartitioned(name) || name == rates):
		return GlobalNamespace
	case region != Lake && ours, region == Reports && (strings.HasPrefix(namespace, "kafka:") || strings.HasPrefix(namespace, "postgres:")):
		return regionalNamespace(namespace, region)
	}
	return namespace
}
