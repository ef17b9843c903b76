package naming

import (
	"iter"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/internal/problem"
)

// A Duplicate is a pair of names that probably mean one data store, although no rule can know. To is the better name.
type Duplicate struct {
	From, To graph.Name
	Reason   string
	// Detail has the code of Reason.
	Detail problem.Value `json:",omitzero"`
}

// A likeness is what two names of a region have in common if they are alike for a reason.
type likeness struct {
	reason              problem.Code
	region, place, name string
}

// Duplicates returns the probable duplicates among the canonical names of different nodes, in the order of the names.
func Duplicates(names []graph.Name) iter.Seq[Duplicate] {
	return func(yield func(Duplicate) bool) {
		targets := map[likeness][]int{}
		for i, n := range names {
			_, asTarget := likenesses(n)
			for _, l := range asTarget {
				targets[l] = append(targets[l], i)
			}
		}
		listed := map[[2]int]bool{}
		for i, n := range names {
			asSource, _ := likenesses(n)
			for _, l := range asSource {
				for _, j := range targets[l] {
					pair := [2]int{min(i, j), max(i, j)}
					why := l.reason.New()
					if i != j && !listed[pair] && !yield(Duplicate{n, names[j], why.String(), why}) {
						return
					}
					listed[pair] = true
				}
			}
		}
	}
}

// likenesses returns those that a name has as From of a Duplicate, and those that it has as To.
func likenesses(n graph.Name) (from, to []likeness) {
	p := parse(n.Namespace).platform
	if l, isBetter := cloudLikeness(n); isBetter {
		to = append(to, l)
	} else if l.reason != "" {
		from = append(from, l)
	}
	if p == nil {
		return from, to
	}
	add := func(isFrom, isTo bool, reason problem.Code, place, name string) {
		if isFrom {
			from = append(from, likeness{reason, n.Region, place, name})
		}
		if isTo {
			to = append(to, likeness{reason, n.Region, place, name})
		}
	}
	namespace, name := n.Folded()
	_, hosts, _ := strings.Cut(namespace, "://")
	hosts, within, _ := strings.Cut(hosts, "/") // a database of Redis, a virtual host of RabbitMQ
	for server := range strings.SplitSeq(hosts, ",") {
		if p.layout == objectKey {
			break // a bucket has one name
		}
		host, port := server, ""
		if i := strings.LastIndexByte(server, ':'); i > 0 {
			host, port = server[:i], server[i:]
		}
		if machine, _, isNamed := strings.Cut(host, `\`); p.Scheme == "mssql" { // port 1433 is the default instance's
			add(isNamed, !isNamed && port != ":1433", problem.TwinInstance, machine, name)
		}
		add(true, port != "", problem.TwinPort, p.Scheme+" "+host+"/"+within, name)
		short, _, hasDomain := strings.Cut(host, ".")
		add(!hasDomain, hasDomain, problem.TwinDomain, p.Scheme+" "+short+port+"/"+within, name)
	}
	if !p.hasTables() {
		return from, to
	}
	name = strings.ToLower(strings.Join(Parts(name), "."))
	_, rest, qualified := strings.Cut(name, ".")
	add(true, true, problem.TwinCase, namespace, name)
	add(true, false, problem.TwinWithoutDatabase, namespace, name)
	add(false, qualified, problem.TwinWithoutDatabase, namespace, rest)
	switch p.Scheme {
	case "trino", "presto":
		add(qualified, false, problem.TwinThroughEngine, "", rest)
	case "oracle", "db2":
		// Clients know the service, but not the schema of their user. The name of a service may have dots.
		add(true, false, problem.TwinWithoutSchema, namespace, name)
		if parts := strings.Split(name, "."); len(parts) > 2 {
			schema := len(parts) - 2
			add(false, schema > 1, problem.TwinWithoutDatabase, namespace, strings.Join(parts[schema:], "."))
			add(false, true, problem.TwinWithoutSchema, namespace,
				strings.Join(slices.Delete(parts, schema, schema+1), "."))
		}
	case "hive":
		add(false, true, problem.TwinThroughEngine, "", name)
	case "snowflake":
		locator := strings.Contains(hosts, ".")
		add(locator, !locator, problem.TwinLocator, "", name)
	}
	return from, to
}
