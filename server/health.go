package server

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// readiness says whether a server has caught up with its log, whether gateways know its term, and whether it is stopping.
type readiness struct {
	caughtUp, announced, stopping atomic.Bool
	// ruled is closed once the aliases of the naming rules are in the log.
	ruled chan struct{}
}

// applyRules applies the naming rules to the names that are stored. The region is ready once readers see the result.
func (s *Region) applyRules(ctx context.Context, g *errgroup.Group) {
	if err := s.Node.ApplyRules(ctx); err != nil {
		s.logger.Error("apply naming rules", "err", err)
	}
	close(s.readiness.ruled)
	end := s.Node.Receipt()
	s.readiness.caughtUp.Store(s.Node.Status().Mark.Position >= end.Offset)
	g.Go(func() error {
		if err := s.Node.WaitApplied(ctx, end); err == nil {
			s.readiness.caughtUp.Store(true)
		}
		return nil
	})
}

// healthz reports that the process runs.
func (s *Region) healthz(w http.ResponseWriter, _ *http.Request) {
	fmt.Fprintln(w, "ok")
}

// roleHeader says in the answer of /readyz which role a copy of a region has.
const (
	roleHeader  = "Headwater-Role"
	primaryRole = "primary"
	standbyRole = "standby"
)

// checkRole names a copy's role in the response. If the request asks for another one, it answers it and returns false.
func checkRole(w http.ResponseWriter, r *http.Request, role string) bool {
	w.Header().Set(roleHeader, role)
	switch wanted := r.URL.Query().Get("role"); wanted {
	case "", role:
		return true
	case primaryRole, standbyRole:
		http.Error(w, fmt.Sprintf("the role of this copy is %s, not %s", role, wanted), http.StatusServiceUnavailable)
	default:
		http.Error(w, fmt.Sprintf("role: %q is neither %s nor %s", wanted, primaryRole, standbyRole), http.StatusBadRequest)
	}
	return false
}

// maxReadyLag is how far the graph of a ready region may be behind its log.
const maxReadyLag = time.Minute

// readyz reports whether the region should receive requests, and otherwise why not.
func (s *Region) readyz(w http.ResponseWriter, r *http.Request) {
	if !checkRole(w, r, primaryRole) {
		return
	}
	st := s.Node.Status()
	var why string
	switch {
	case !s.readiness.caughtUp.Load():
		why = "starting"
	case s.readiness.stopping.Load():
		why = "stopping"
	case st.ApplyError != nil:
		why = st.ApplyError.Error()
	case st.AppendError != nil:
		why = st.AppendError.Error()
	case st.Lag > maxReadyLag:
		why = fmt.Sprintf("%s behind the log", st.Lag.Round(time.Second))
	}
	if why != "" {
		http.Error(w, why, http.StatusServiceUnavailable)
		return
	}
	fmt.Fprintf(w, "ok %s@%d\n", st.Region, st.Mark.Position)
}
