package doubt

import (
	"iter"
	"net/netip"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// maxTwins is how many pairs of twins a region keeps. With that many, whole servers are there twice.
const maxTwins = 20_000

// maxNamesakes is on how many servers a table may be for these to be compared. More are shards.
const maxNamesakes = 4

// OfTwins returns the leads for the probable duplicates among the names of different data stores, which it sorts. isStandIn reports
// whether a scan has made up a namespace; it may be nil.
func OfTwins(names []graph.Name, isStandIn func(namespace string) bool) (leads []Lead) {
	for _, d := range duplicatesAmong(names, isStandIn) {
		leads = append(leads, ofDuplicate(d))
	}
	return leads
}

func ofDuplicate(d naming.Duplicate) Lead {
	return Lead{Kind: Twin, Twins: [2]graph.ID{d.From.ID(), d.To.ID()}}.Because(d.Detail)
}

// duplicatesAmong is OfTwins with names in place of leads.
func duplicatesAmong(names []graph.Name, isStandIn func(namespace string) bool) (found []naming.Duplicate) {
	// Twins end in the same word. Most names are alone in that, and need no closer look.
	counts := make(map[mention.Word]uint8, len(names))
	for _, n := range names {
		word := LastWord(n)
		counts[word] = min(counts[word]+1, 2)
	}
	names = slices.DeleteFunc(names, func(n graph.Name) bool { return counts[LastWord(n)] < 2 })
	slices.SortFunc(names, graph.Name.Compare)

	listed := map[[2]graph.ID]bool{}
	add := func(a, b graph.Name, why problem.Value) {
		if pair := [2]graph.ID{a.ID(), b.ID()}; !listed[pair] && !listed[[2]graph.ID{pair[1], pair[0]}] && len(found) < maxTwins {
			listed[pair] = true
			found = append(found, naming.Duplicate{From: a, To: b, Reason: why.String(), Detail: why})
		}
	}
	for d := range naming.Duplicates(names) {
		if add(d.From, d.To, d.Detail); len(found) == maxTwins {
			return found
		}
	}

	// The same table may also be on two servers whose names have nothing in common.
	isMadeUp := func(n graph.Name) bool { return isStandIn != nil && isStandIn(n.Namespace) }
	earlier := map[mention.Table][]graph.Name{}
	for _, n := range names {
		table := mention.Named(n.Name, 0)
		if naming.IsStorage(n.Namespace) || len(earlier[table]) == maxNamesakes {
			continue
		}
		for _, other := range earlier[table] {
			switch reason := serverLikeness(other, n, isStandIn); {
			case reason.IsZero():
			case !isMadeUp(other) && (isMadeUp(n) || isAddress(n.Namespace)): // the better name comes last
				add(n, other, reason)
			default:
				add(other, n, reason)
			}
		}
		earlier[table] = append(earlier[table], n)
	}
	return found
}

// anyDatabase is the scheme of a server of which a scan knows nothing.
const anyDatabase = "sql"

// serverLikeness returns why two tables with the same name and schema may be on one server, or zero.
func serverLikeness(a, b graph.Name, isStandIn func(string) bool) problem.Value {
	x, y := PlatformOf(a.Namespace), PlatformOf(b.Namespace)
	switch {
	case a.Namespace == b.Namespace || x != y && x != anyDatabase && y != anyDatabase:
		return problem.Value{}
	case x == "mssql" && y == x && inDifferentDatabases(a, b): // most tables are in dbo, so the schema says little
		return problem.Value{}
	case isStandIn != nil && (isStandIn(a.Namespace) || isStandIn(b.Namespace)):
		return problem.TwinPlaceholder.New()
	case strings.EqualFold(a.Name, b.Name) && isAddress(a.Namespace) != isAddress(b.Namespace):
		return problem.TwinAddress.New()
	}
	return problem.Value{}
}

func inDifferentDatabases(a, b graph.Name) bool {
	x, y := placeOf(a).database, placeOf(b).database
	return x != "" && y != "" && x != y
}

func isAddress(namespace string) bool {
	_, server, _ := strings.Cut(namespace, "://")
	_, err := netip.ParseAddrPort(server)
	return err == nil || strings.HasPrefix(server, "localhost:")
}

// LastWord returns the word that a name has in common with all its twins.
func LastWord(n graph.Name) mention.Word {
	return mention.Named(n.Name[strings.LastIndexByte(n.Name, ':')+1:], 0).Name
}

// PossibleTwins returns those of all names that OfTwins needs to find the duplicates of some of them.
func PossibleTwins(some, all iter.Seq[graph.Name]) (names []graph.Name) {
	words := map[mention.Word]bool{}
	for n := range some {
		words[LastWord(n)] = true
	}
	for n := range all {
		if words[LastWord(n)] {
			names = append(names, n)
		}
	}
	return names
}
