package nebulatest

import (
	"errors"
	"sync"
)

// A FaultKind is a way in which a statement fails.
type FaultKind int

// Statements that wait do so until Release, or until the client closes the connection.
const (
	// NoFault runs the statement normally.
	NoFault FaultKind = iota
	// Refuse returns an error and does not run the statement.
	Refuse
	// LateAnswer runs the statement and delays the answer.
	LateAnswer
	// LateExecution delays the statement. It is run on Release, even if the client has given up.
	LateExecution
	// CloseBefore closes the connection and does not run the statement.
	CloseBefore
	// CloseAfter runs the statement and closes the connection instead of answering.
	CloseAfter
	// PartialWrite stores a write in every other partition only, and returns an error. Of several statements, those
	// after the middle one are not run. Statements that do not write are refused.
	PartialWrite
	// DividedWrite stores a write in every other partition, waits, and stores the rest on Release, even if the client
	// has given up.
	DividedWrite
)

// A Fault is what happens to one statement.
type Fault struct {
	Kind FaultKind
	// Code and Message are the error to return. Default: -1005, "Storage Error: RPC failure, probably timeout."
	Code    int
	Message string
}

type faults struct {
	mu   sync.Mutex // guards the fields below
	fail func(n uint64, text string) Fault
	gate *gate
}

// A gate holds delayed statements back until it is opened.
type gate struct {
	open    chan struct{}
	waiting sync.WaitGroup
}

func newGate() *gate { return &gate{open: make(chan struct{})} }

// SetFaults makes the server call fail for each statement, with its number from 1 on, to decide its fault. Nil disables
// faults. fail may be called concurrently.
func (s *Server) SetFaults(fail func(n uint64, text string) Fault) {
	s.faults.mu.Lock()
	defer s.faults.mu.Unlock()
	s.faults.fail = fail
}

// FailEvery makes every k-th statement from now on fail.
func (s *Server) FailEvery(k int, fault FaultKind) {
	start := s.statements.Load()
	s.SetFaults(func(n uint64, _ string) Fault {
		if (n-start)%uint64(k) == 0 {
			return Fault{Kind: fault}
		}
		return Fault{}
	})
}

// FailNext makes the next k statements fail.
func (s *Server) FailNext(k int, fault FaultKind) {
	start := s.statements.Load()
	s.SetFaults(func(n uint64, _ string) Fault {
		if n <= start+uint64(k) {
			return Fault{Kind: fault}
		}
		return Fault{}
	})
}

// Release lets all delayed statements continue, and returns when they are done.
func (s *Server) Release() {
	s.faults.mu.Lock()
	g := s.faults.gate
	s.faults.gate = newGate()
	s.faults.mu.Unlock()
	close(g.open)
	g.waiting.Wait()
}

// next returns the fault of a statement and, if it is to be delayed, the gate to wait at. The caller must report the
// end of the wait to gate.waiting.
func (f *faults) next(n uint64, text string) (Fault, *gate) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.fail == nil {
		return Fault{}, nil
	}
	fault := f.fail(n, text)
	switch fault.Kind {
	case LateAnswer, LateExecution, DividedWrite:
		f.gate.waiting.Add(1)
		return fault, f.gate
	}
	return fault, nil
}

// errCloseConn makes the handler close the connection.
var errCloseConn = errors.New("cut")

// runWithFault runs a statement as far as its fault allows.
func (h *handler) runWithFault(f Fault, g *gate, r *execution, p *parsedStatement) (*table, error) {
	failure := error(errorf(codeExecution, "Storage Error: RPC failure, probably timeout."))
	if f.Message != "" {
		failure = errorf(f.Code, "%s", f.Message)
	}
	all := func() (*table, error) { return r.runAll(p.statements) }
	switch f.Kind {
	case Refuse:
		return nil, failure
	case CloseBefore:
		return nil, errCloseConn
	case CloseAfter:
		_, _ = all()
		return nil, errCloseConn
	case LateAnswer:
		t, err := all()
		return h.waitAtGate(g, nil, func() (*table, error) { return t, err })
	case LateExecution:
		return h.waitAtGate(g, func() { _, _ = all() }, all)
	case PartialWrite:
		if !p.writes {
			return nil, failure
		}
		// Statements before the middle one are run completely.
		half := len(p.statements) / 2
		if _, err := r.runAll(p.statements[:half]); err != nil {
			return nil, err
		}
		r.partitions = evenPartitions
		_, err := r.runAll(p.statements[half : half+1])
		return nil, firstErr(err, failure)
	case DividedWrite:
		if !p.writes {
			return h.waitAtGate(g, nil, all)
		}
		r.partitions = evenPartitions
		if _, err := all(); err != nil {
			g.waiting.Done()
			return nil, err
		}
		r.partitions = oddPartitions
		return h.waitAtGate(g, func() { _, _ = all() }, all)
	}
	return all()
}

// waitAtGate waits until a gate opens and returns the result of then. If the client gives up first, late is run when
// the gate opens.
func (h *handler) waitAtGate(g *gate, late func(), then func() (*table, error)) (*table, error) {
	if h.conn.waitFor(g.open) {
		defer g.waiting.Done()
		return then()
	}
	if late == nil {
		g.waiting.Done()
		return nil, errCloseConn
	}
	h.server.background.Go(func() {
		defer g.waiting.Done()
		select {
		case <-g.open:
			late()
		case <-h.server.closed:
		}
	})
	return nil, errCloseConn
}
