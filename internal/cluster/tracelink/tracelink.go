// Package tracelink connects the parts of traces that arrive in different regions, without moving their spans.
//
// A region sums up its spans as flows (package trace). An [End] is a place where these may continue elsewhere: a call
// that no span has answered, an endpoint, the producer or the consumer of a topic. In each round of an [Exchange], the
// gateway that leads
//
//  1. fetches the ends of all regions, each with a few hashed span IDs;
//  2. has each region look up the samples of the others among its recent spans;
//  3. matches the ends by these spans, and where there are none, by address and route;
//  4. sends each region the links and aliases of its ends that have changed.
//
// Regions store these with their flows, as remote names (package remote). The gateway stores nothing, so any other can
// take over, and links keep working while no gateway leads.
package tracelink

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"headwater/graph"
	"headwater/internal/cluster/call"
)

// The methods of a region.
const (
	// GetOffer returns its ends and samples. The question is the digest of the ends that the caller has, or 0.
	GetOffer call.Method[uint64, Offer] = "trace-offer"
	// Find returns the spans that it has seen of those in the question.
	Find call.Method[[]SpanHash, []Found] = "trace-find"
	// Apply replaces the connections of some ends to other regions.
	Apply call.Method[[]Update, bool] = "trace-apply"
)

// MaxLinks limits the links of an end, and also its aliases.
const MaxLinks = 64

// A Name identifies an endpoint or a topic. An empty Region is the region that has the end.
type Name struct {
	Region    string `json:"region,omitempty"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// Graph returns the name as that of a data store.
func (n Name) Graph() graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: n.Region, Namespace: n.Namespace, Name: n.Name}
}

func (n Name) in(region string) Name {
	n.Region = region
	return n
}

func (n Name) compare(o Name) int { return n.Graph().Compare(o.Graph()) }

// A Role is the part that an end has in a call or a message.
type Role uint8

// The roles. Counterparts differ in the lowest bit.
const (
	Caller Role = iota
	Endpoint
	Consumer
	Producer
)

// A SpanHash identifies the span of a client or a producer, as seen by an end with one role. The role is in the two
// lowest bits.
type SpanHash uint64

// As returns the hash under which an end with a role knows the span.
func (h SpanHash) As(r Role) SpanHash { return h&^3 | SpanHash(r) }

// Counterpart returns the hash under which the other end knows the span.
func (h SpanHash) Counterpart() SpanHash { return h ^ 1 }

// MarshalText makes the hash a string in JSON, whose readers often round large numbers.
func (h SpanHash) MarshalText() ([]byte, error) { return strconv.AppendUint(nil, uint64(h), 36), nil }

// UnmarshalText reverses MarshalText.
func (h *SpanHash) UnmarshalText(text []byte) error {
	n, err := strconv.ParseUint(string(text), 36, 64)
	*h = SpanHash(n)
	return err
}

// A Sample is a span of an end, with the time of its arrival in seconds since 1970.
type Sample struct {
	Span SpanHash `json:"span"`
	Seen int64    `json:"seen"`
}

// A Link leads from a caller to the endpoint that answers it, or from a consumer to the topic of a producer.
type Link struct {
	To Name `json:"to"`
	// Seen is when a span last showed the link, in seconds since 1970. It is 0 if only the addresses match; such a
	// link lasts as long as they do.
	Seen int64 `json:"seen,omitempty"`
	// Sends is set if the endpoint takes data from its callers.
	Sends bool `json:"sends,omitempty"`
	// Joined is set if an alias or a rule resolves the name of the link's own end. The caller then keeps its flow from
	// that name, and the consumer needs no further flow.
	Joined bool `json:"joined,omitempty"`
}

// Connections are what an end is known to meet.
type Connections struct {
	// Links are those of a caller or a consumer, sorted by target.
	Links []Link `json:"links,omitempty"`
	// Aliases are the names that other regions have for an endpoint or a topic, sorted.
	Aliases []Name `json:"aliases,omitempty"`
}

// Equal reports whether both have the same links and aliases.
func (c *Connections) Equal(o *Connections) bool {
	return slices.Equal(c.Links, o.Links) && slices.Equal(c.Aliases, o.Aliases)
}

// AddLink adds a link unless there are too many, or renews the one with its target. It reports whether that has changed
// anything. Each change costs a write, so a link is renewed at most a hundred times within its expiry.
func (c *Connections) AddLink(l Link, expiry time.Duration) bool {
	at, found := slices.BinarySearchFunc(c.Links, l.To, func(have Link, to Name) int { return have.To.compare(to) })
	step := cmp.Or(int64(expiry/100/time.Second), 1)
	switch {
	case found && l.Seen/step > c.Links[at].Seen/step:
		c.Links[at].Seen = l.Seen
	case !found && len(c.Links) < MaxLinks:
		c.Links = slices.Insert(c.Links, at, l)
	default:
		return false
	}
	return true
}

// addAlias adds an alias. If there are too many, the first in order stay.
func (c *Connections) addAlias(n Name) {
	if at, found := slices.BinarySearchFunc(c.Aliases, n, Name.compare); !found {
		c.Aliases = slices.Insert(c.Aliases, at, n)
		c.Aliases = c.Aliases[:min(len(c.Aliases), MaxLinks)]
	}
}

// A State is what a region stores of an end.
type State struct {
	Connections
	Samples []Sample `json:"samples,omitempty"`
	// Origins are the schemes and hosts under which an endpoint was called by clients whose spans are missing.
	Origins []string `json:"origins,omitempty"`
	// Takes is set if an endpoint takes data from such clients.
	Takes bool `json:"takes,omitempty"`
	// Answered is when the region itself last answered a call, in seconds since 1970, or 0.
	Answered int64 `json:"answered,omitempty"`
}

// A Key identifies an end within its region, until that restarts.
type Key uint64

// An End is a place where the flows of a region may continue in another.
type End struct {
	Key  Key
	Role Role
	// Name is the endpoint or the topic. A caller has the address, without a namespace if its spans have none.
	Name Name
	// Route is the name of the endpoint that Addresses lead to. All operations of GraphQL share one. It is empty if
	// the endpoint gathers requests with any path.
	Route     string
	Addresses []Name
	// Takes is as in State.
	Takes bool
	// Connections has those to other regions.
	Connections Connections
}

// An Offer has the ends of a region.
type Offer struct {
	// Digest changes with Ends, which are left out if the caller has them.
	Digest  uint64
	Ends    []End
	Samples map[Key][]Sample
	// Expiry is how long the region keeps a link that no span shows any more.
	Expiry time.Duration
}

// Found is a span that an end has seen.
type Found struct {
	Span SpanHash
	End  Key
}

// An Update has the connections that an end should have to other regions.
type Update struct {
	End         Key
	Connections Connections
}
