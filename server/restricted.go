package server

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"headwater/access"
	"headwater/gateway"
	"headwater/gateway/atlasapi"
	"headwater/gateway/feed"
	"headwater/gateway/policy"
	"headwater/ingest/source"
	"headwater/ingest/trace"
	"headwater/region/log"
)

// A restrictedUse says what a route does for a client from whom a policy keeps a tag.
type restrictedUse int

const (
	// refusedUse is also that of a route without a decision.
	refusedUse restrictedUse = iota
	// filteredUse is for routes that read the graph only through policy.Guard.Reader.
	filteredUse
	// producerUse is for routes that take reports. These can remove tags and flows, so the role editor is not enough.
	producerUse
	// openUse is for routes that tell nothing about nodes.
	openUse
)

// restrictedRoutes has the decision for each route, except for those that are public, or for members or admins.
var restrictedRoutes = map[string]restrictedUse{
	"/graphql":      filteredUse,
	"/mcp":          filteredUse,
	atlasapi.Prefix: filteredUse,
	"/metrics":      openUse,

	"POST /api/v1/lineage":                      producerUse,
	"POST /api/v1/lineage/batch":                producerUse,
	"POST /api/v1/logs/{format}":                producerUse,
	"POST " + atlasImportPath:                   producerUse,
	"POST " + trace.HTTPPath:                    producerUse,
	trace.GRPCPath:                              producerUse,
	"PUT " + source.ListingPath + "{source...}": producerUse,

	"GET " + feed.ExportPath:                       refusedUse,
	"GET " + feed.ChangesPath:                      refusedUse,
	"GET " + gateway.MembersPath:                   refusedUse,
	"POST " + gateway.MembersPath:                  refusedUse,
	"POST " + TemporaryPath + "check":              refusedUse,
	"POST " + TemporaryPath + "prune":              refusedUse,
	"/api/v1/dead/":                                refusedUse,
	"DELETE /api/v1/namespaces/":                   refusedUse,
	"DELETE " + source.ListingPath + "{source...}": refusedUse,
}

// checkRestricted returns an error if policies keep the client in a context from a route.
func (s *router) checkRestricted(ctx context.Context, pattern string) error {
	who := access.FromContext(ctx)
	closed := s.restriction.applies() && who.Check(access.Administer) != nil
	denied := s.guard.Denied(ctx)
	if !closed && len(denied) == 0 {
		return nil
	}
	switch use := restrictedRoutes[pattern]; {
	case use == openUse, use == filteredUse && !closed, use == producerUse && slices.Contains(who.Roles, access.Producer):
		return nil
	case use == producerUse:
		return access.Refuse(access.ErrForbidden,
			"access is restricted by tag, and reports can remove tags: this requires the role producer, which %s does not have", who.Name)
	case closed:
		return access.Refuse(access.ErrForbidden, "access is restricted by tag, which a region can't do itself: ask a gateway, or an admin")
	}
	return policy.Refuse("this route", denied)
}

// A checkedWriter fails as soon as check does. It ends an endless response before it has anything that a new policy restricts.
type checkedWriter struct {
	http.ResponseWriter
	check func() error
}

func (w checkedWriter) Write(b []byte) (int, error) {
	if err := w.check(); err != nil {
		return 0, err
	}
	return w.ResponseWriter.Write(b)
}

// Unwrap is for http.ResponseController.
func (w checkedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// restrictionKey is the key under which the log of a region has its restriction.
const restrictionKey = "restriction"

// A regionRestriction is what gateways have last told a region about policies. It is durable.
type regionRestriction struct {
	log *log.Log
	// policies is stored.Policies, for requests.
	policies atomic.Bool

	mu     sync.Mutex // guards stored
	stored gateway.Restriction
}

func openRestriction(l *log.Log) (*regionRestriction, error) {
	r := &regionRestriction{log: l}
	stored, err := l.Meta(restrictionKey)
	if err == nil && stored != nil {
		err = json.Unmarshal(stored, &r.stored)
	}
	if err != nil {
		return nil, fmt.Errorf("read whether policies restrict the region: %w", err)
	}
	r.policies.Store(r.stored.Policies)
	return r, nil
}

// applies reports whether there are policies. r may be nil.
func (r *regionRestriction) applies() bool { return r != nil && r.policies.Load() }

// set takes what a gateway tells. One that lags behind can close the region, but not open it.
func (r *regionRestriction) set(told gateway.Restriction) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if told.Version <= r.stored.Version && (r.stored.Policies || !told.Policies) {
		return nil
	}
	if told.Policies {
		r.policies.Store(true) // also if the disk is full
	}
	b, err := json.Marshal(told)
	if err == nil {
		err = r.log.SetMeta(restrictionKey, b)
	}
	if err != nil {
		return err
	}
	r.stored = told
	r.policies.Store(told.Policies)
	return nil
}

func (r *regionRestriction) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	var told gateway.Restriction
	if err := json.NewDecoder(http.MaxBytesReader(w, request.Body, 1<<10)).Decode(&told); err != nil {
		http.Error(w, "read the restriction: "+err.Error(), http.StatusBadRequest)
		return
	}
	if err := r.set(told); err != nil {
		http.Error(w, "save the restriction: "+err.Error(), http.StatusInternalServerError)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}
