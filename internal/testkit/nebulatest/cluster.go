package nebulatest

import (
	"sync"
	"sync/atomic"
	"time"
)

// A cluster is the state of metad and of the storageds, apart from their data.
type cluster struct {
	metadDown atomic.Bool
	// storageds lead the partitions in turn. Each writes one request at a time, and takes recordDelay for each of its records.
	storageds   []sync.Mutex
	recordDelay time.Duration
	// maxEdges has the limits that SetMaxEdges has set, by partition.
	maxEdges sync.Map
}

// errMetad is what graphd answers if it can't reach metad.
var errMetad = errorf(codeExecution, "RPC failure in MetaClient: apache::thrift::transport::TTransportException: "+
	"AsyncSocketException: connect failed")

// SetMetadDown stops or starts the metad of the cluster. Without it, sessions can be neither opened nor ended, and USE fails. Open
// sessions go on reading and writing.
func (s *Server) SetMetadDown(down bool) { s.store.metadDown.Store(down) }

// SetMaxEdges gives a partition a leader with another max_edge_returned_per_vertex than Options.MaxEdges. No statement fails,
// since graphd may learn of a new leader from metad.
func (s *Server) SetMaxEdges(partition, limit int) { s.store.maxEdges.Store(partition, limit) }

// maxEdges returns the limit of a partition's leader, or 0 if it has none.
func (s *Server) maxEdges(partition int) int {
	if limit, ok := s.store.maxEdges.Load(partition); ok {
		return limit.(int)
	}
	return s.opts.MaxEdges
}

// delay waits as long as the storageds take for a write. graphd sends each of them one request, all at once, and waits for all.
func (c *cluster) delay(w writes) {
	if c.recordDelay == 0 {
		return
	}
	records := make([]int, len(c.storageds))
	for part := range w {
		records[part%len(records)] += len(w[part].ops)
	}
	var requests sync.WaitGroup
	for i, n := range records {
		if n > 0 {
			requests.Go(func() {
				c.storageds[i].Lock()
				defer c.storageds[i].Unlock()
				time.Sleep(time.Duration(n) * c.recordDelay)
			})
		}
	}
	requests.Wait()
}

// Freeze stops this graphd as SIGSTOP does: connections are accepted, but nothing is answered until thaw is called. Requests that
// have arrived are then executed, even if their clients have given up. The server must be thawed before it is stopped.
func (s *Server) Freeze() (thaw func()) {
	s.frozen.Lock()
	return sync.OnceFunc(s.frozen.Unlock)
}

// waitWhileFrozen returns once the server is not frozen.
func (s *Server) waitWhileFrozen() {
	s.frozen.RLock()
	defer s.frozen.RUnlock()
}

// signOut removes a session from metad, and from the graphd that is asked. The session's own graphd would notice that
// within a minute, which this one never does.
func (s *sessions) signOut(id int64, at *Server) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch session := s.byID[id]; {
	case session == nil || session.signedOut:
	case session.server == at:
		delete(s.byID, id)
	default:
		session.signedOut = true
	}
}
