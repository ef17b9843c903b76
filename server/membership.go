package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"headwater/gateway/catalog"
	"headwater/internal/cluster/membership"
	"headwater/region/term"
)

// acceptMembership returns the handler for a request of package membership.
func acceptMembership[Request any](accept func(*http.Request, Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var q Request
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(&q); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		} else if err := accept(r, q); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		} else {
			w.WriteHeader(http.StatusAccepted)
		}
	}
}

// requestHandover has supervise begin a handover. The caller watches the roles of the copies to learn the result.
func (s *Region) requestHandover(_ *http.Request, q membership.Handover) error {
	isSuccessor := func(p term.Peer) bool { return slices.Contains(q.Successors, p.Address) }
	switch {
	case len(s.config.Failover) < 3:
		return errors.New("a handover needs three copies with the setting failover")
	case !slices.ContainsFunc(s.standbys.Roster().Standbys, isSuccessor):
		return fmt.Errorf("none of %s is a standby", strings.Join(q.Successors, ", "))
	}
	if err := s.standbys.CheckHandover(len(s.config.Failover)); err != nil {
		return err
	}
	s.successors.Store(&q.Successors)
	return nil
}

// changeMembers adds or removes a gateway.
func (s *Gateway) changeMembers(r *http.Request, q membership.Change) error {
	replica, joining := s.Gateway.Catalog, catalog.Peer{Name: q.Join.Name, Address: q.Join.Raft, URL: q.Join.URL}
	switch {
	case slices.ContainsFunc(replica.Members(), func(p catalog.Peer) bool { return p.Name == q.Leave }):
		return replica.Leave(r.Context(), q.Who, q.Leave)
	case joining.Name == "" || slices.Contains(replica.Members(), joining):
		return nil
	}
	return replica.Join(r.Context(), q.Who, joining)
}
