// Package nebulatest provides a graphd for tests, with its storage in memory. It uses the server code that comes with
// NebulaGraph's Go client, so tests cover everything from the statement to the stored row. It accepts the statements
// that headwater sends and refuses all others, with the error messages of NebulaGraph 3.8.0.
//
// Start returns a Server, and Server.SetFaults makes its statements fail in various ways (FaultKind).
//
//	server.go   Server and its sessions
//	conn.go     connections that notice when the client gives up waiting
//	faults.go   injected faults
//	lex.go, parse.go, parseschema.go, parserows.go, expr.go  parsing of nGQL
//	value.go    values and their wire format
//	schema.go   spaces, tags and edge types, and the delay until they are known
//	store.go    partitions: a vertex is one record, an edge is two
//	journal.go  the statements that have changed something, to fill another server with
//	cluster.go  several storageds and graphds: delays, limits, a frozen graphd, metad down
//	power.go    losing the last writes, as in a power cut
//	execute.go, write.go, read.go  execution of clauses
//
// It also has the properties of the real server that cause trouble: a failed INSERT is stored in part, an edge may
// exist in one direction only, a late answer stays in the connection, the edges of a vertex can be truncated without
// notice, and a new schema is unusable until the next heartbeats.
package nebulatest

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vesoft-inc/fbthrift/thrift/lib/go/thrift"
	"github.com/vesoft-inc/nebula-go/v3/nebula"
	"github.com/vesoft-inc/nebula-go/v3/nebula/graph"
)

// Options configure a server. The zero value is usable.
type Options struct {
	// Address is where the server listens. Default: a free port of 127.0.0.1.
	Address string
	// Password is that of root. If it is empty, any password is accepted.
	Password string
	// Admin, unless empty, is a further user with this password, who has the role ADMIN in all spaces.
	Admin string
	// TLS, unless nil, is required of clients.
	TLS *tls.Config
	// Heartbeat is the number of statements after which graphd knows of a change of the schema. storaged takes as many
	// again, and the partitions of a new space then elect their leaders one by one.
	Heartbeat int
	// MaxEdges is max_edge_returned_per_vertex: further edges of a vertex are omitted without notice. 0 means no limit.
	MaxEdges int
	// MaxSessions is the maximum number of sessions. Default: 300.
	MaxSessions int
	// SharedWith makes this server another graphd of the same cluster: it shares storage, heartbeat and sessions with
	// the given one.
	SharedWith *Server
	// Storageds is the number of storageds, and RecordDelay how long each takes to write a record: a vertex, or one end of an
	// edge. Default: one, without delay.
	Storageds   int
	RecordDelay time.Duration
	// KeepJournal makes the server keep the statements that change something, for Journal.
	KeepJournal bool
}

// A Server is a graphd with its storage. It is safe for concurrent use.
type Server struct {
	opts       Options
	address    string
	statements atomic.Uint64
	faults     faults
	store      *store
	cache      parseCache
	frozen     sync.RWMutex // held for writing while the server is frozen

	closed     chan struct{} // closed by Close
	background sync.WaitGroup

	mu       sync.Mutex // guards the fields below
	listener net.Listener
	conns    map[*conn]struct{}
	serving  sync.WaitGroup
	journal  []Change
}

// sessions are kept with the storage, by ID.
type sessions struct {
	mu     sync.Mutex // guards the fields below
	byID   map[int64]*session
	lastID int64
}

// A session is the state of a client's session.
type session struct {
	server *Server
	god    bool
	// signedOut is set if only its own graphd still has the session. sessions.mu guards it.
	signedOut bool
	mu        sync.Mutex // guards space
	space     string
}

// Start starts a server. The caller must Close it.
func Start(o Options) (*Server, error) {
	if o.Address == "" {
		o.Address = "127.0.0.1:0"
	}
	if o.MaxSessions == 0 {
		o.MaxSessions = 300
	}
	s := &Server{opts: o, address: o.Address, conns: map[*conn]struct{}{}, closed: make(chan struct{})}
	s.faults.gate = newGate()
	if o.SharedWith != nil {
		s.store = o.SharedWith.store
	} else {
		s.store = &store{heartbeat: uint64(o.Heartbeat), spaces: map[string]*space{}}
		s.store.storageds, s.store.recordDelay = make([]sync.Mutex, max(1, o.Storageds)), o.RecordDelay
		// Servers with different storage use different IDs.
		s.store.sessions = sessions{byID: map[int64]*session{}, lastID: rand.Int64N(1 << 40)}
	}
	return s, s.Resume()
}

// Addr returns the address of the server, as host:port.
func (s *Server) Addr() string { return s.address }

// Statements returns how many statements were received, whether or not they succeeded. USE, KILL and pings
// are not counted.
func (s *Server) Statements() uint64 { return s.statements.Load() }

// Sessions returns the number of sessions.
func (s *Server) Sessions() int {
	all := &s.store.sessions
	all.mu.Lock()
	defer all.mu.Unlock()
	return len(all.byID)
}

// Resume starts to listen again after Stop, at the same address. Data and sessions are still there, but the sessions
// have forgotten their space.
func (s *Server) Resume() error {
	listener, err := net.Listen("tcp", s.address)
	if err != nil {
		return fmt.Errorf("fake graphd: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listener, s.address = listener, listener.Addr().String()
	s.serving.Go(func() { s.accept(listener) })
	return nil
}

// Stop closes all connections and the listener.
func (s *Server) Stop() {
	s.mu.Lock()
	if s.listener != nil {
		_ = s.listener.Close()
		s.listener = nil
	}
	for c := range s.conns {
		_ = c.Close()
	}
	s.mu.Unlock()
	s.serving.Wait()
	all := &s.store.sessions
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, session := range all.byID {
		if session.server == s {
			session.mu.Lock()
			session.space = ""
			session.mu.Unlock()
		}
	}
}

// Close stops the server for good.
func (s *Server) Close() {
	s.Stop()
	close(s.closed)
	s.background.Wait()
}

// accept serves new connections until the listener is closed.
func (s *Server) accept(listener net.Listener) {
	for {
		nc, err := listener.Accept()
		if err != nil {
			return
		}
		if s.opts.TLS != nil {
			nc = tls.Server(nc, s.opts.TLS)
		}
		c := &conn{Conn: nc}
		s.mu.Lock()
		if s.listener != listener {
			s.mu.Unlock()
			_ = nc.Close()
			return
		}
		s.conns[c] = struct{}{}
		s.serving.Go(func() {
			s.serve(c)
			_ = c.Close()
			s.mu.Lock()
			delete(s.conns, c)
			s.mu.Unlock()
		})
		s.mu.Unlock()
	}
}

// serve answers the requests of one connection in order, until it is closed.
func (s *Server) serve(c *conn) {
	socket, err := thrift.NewSocket(thrift.SocketConn(c))
	if err != nil {
		return
	}
	transport := thrift.NewHeaderTransport(thrift.NewBufferedTransportFactory(16 << 10).GetTransport(socket))
	protocol := thrift.NewHeaderProtocolFactory().GetProtocol(transport)
	processor := graph.NewGraphServiceProcessor(&handler{server: s, conn: c})
	for {
		if more, err := thrift.ProcessContext(context.Background(), processor, protocol, protocol); !more ||
			err != nil {
			return
		}
	}
}

// A handler answers the requests of one connection.
type handler struct {
	server *Server
	conn   *conn
}

var _ graph.GraphService = (*handler)(nil)

// VerifyClientVersion implements graph.GraphService.
func (h *handler) VerifyClientVersion(context.Context, *graph.VerifyClientVersionReq) (*graph.VerifyClientVersionResp,
	error) {
	h.server.waitWhileFrozen()
	return &graph.VerifyClientVersionResp{ErrorCode: nebula.ErrorCode_SUCCEEDED}, nil
}

// Authenticate implements graph.GraphService.
func (h *handler) Authenticate(_ context.Context, user, password []byte) (*graph.AuthResponse, error) {
	s := h.server
	refuse := func(code nebula.ErrorCode, message string) (*graph.AuthResponse, error) {
		return &graph.AuthResponse{ErrorCode: code, ErrorMsg: []byte(message)}, nil
	}
	s.waitWhileFrozen()
	known := string(user) == "root" || s.opts.Admin != "" && string(user) == s.opts.Admin
	switch {
	case s.opts.Password == "" && !known:
		return refuse(nebula.ErrorCode_E_SESSION_INVALID, "Create session failed: User not existed!")
	case s.opts.Password != "" && !known:
		return refuse(nebula.ErrorCode_E_BAD_USERNAME_PASSWORD, "User not exist")
	case s.opts.Password != "" && string(password) != s.opts.Password:
		return refuse(nebula.ErrorCode_E_BAD_USERNAME_PASSWORD, "Invalid password")
	case s.store.metadDown.Load():
		return refuse(nebula.ErrorCode_E_SESSION_INVALID, "Create session failed: RPC failure in MetaClient")
	}
	all := &s.store.sessions
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(all.byID) >= s.opts.MaxSessions {
		return refuse(nebula.ErrorCode_E_SESSION_INVALID,
			fmt.Sprintf("Create Session failed: "+
				"Too many sessions created from 127.0.0.1 by user root. the threshold is %d.", s.opts.MaxSessions))
	}
	all.lastID++
	id, offset := all.lastID, int32(0)
	all.byID[id] = &session{server: s, god: string(user) == "root"}
	return &graph.AuthResponse{ErrorCode: nebula.ErrorCode_SUCCEEDED, SessionID: &id, TimeZoneOffsetSeconds: &offset,
		TimeZoneName: []byte("UTC")}, nil
}

// Signout implements graph.GraphService.
func (h *handler) Signout(_ context.Context, id int64) error {
	s := h.server
	s.waitWhileFrozen()
	if !s.store.metadDown.Load() {
		s.store.sessions.signOut(id, s)
	}
	return nil
}

func (s *sessions) kill(id int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.byID, id)
}

func (s *sessions) get(id int64) *session {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byID[id]
}

// Execute implements graph.GraphService.
func (h *handler) Execute(ctx context.Context, id int64, text []byte) (*graph.ExecutionResponse, error) {
	return h.ExecuteWithParameter(ctx, id, text, nil)
}

// errNoJSON is returned for requests that want JSON.
var errNoJSON = errors.New("JSON results are not supported")

// ExecuteJson implements graph.GraphService; it refuses.
func (h *handler) ExecuteJson(context.Context, int64, []byte) ([]byte, error) { return nil, errNoJSON }

// ExecuteJsonWithParameter implements graph.GraphService; it refuses.
func (h *handler) ExecuteJsonWithParameter(context.Context, int64, []byte, map[string]*nebula.Value) ([]byte, error) {
	return nil, errNoJSON
}

// ping is the statement with which clients check a session, or in session 0 a connection.
const ping = "YIELD 1"

// ExecuteWithParameter implements graph.GraphService.
func (h *handler) ExecuteWithParameter(_ context.Context, id int64, text []byte,
	params map[string]*nebula.Value) (*graph.ExecutionResponse, error) {
	s := h.server
	s.waitWhileFrozen()
	if id == 0 && string(text) == ping {
		return reply(&table{columns: []string{"1"}, rows: [][]value{{intValue(1)}}}, nil, ""), nil
	}
	session := s.store.sessions.get(id)
	if session == nil {
		return reply(nil, errorf(codeSession,
			"Get sessionId[%d] failed: Session `%d' not found: Session not existed!", id, id), ""), nil
	}
	r := &execution{server: s, store: s.store, session: session, params: params}
	plan, err := s.cache.parse(string(text))
	if err == nil {
		err = plan.check(params)
	}
	if err != nil {
		s.statements.Add(1)
		return reply(nil, err, session.currentSpace()), nil
	}
	if !plan.counted || string(text) == ping {
		t, err := r.runAll(plan.statements)
		if err == nil {
			s.record(r, plan, text)
		}
		return reply(t, err, session.currentSpace()), nil
	}
	fault, gate := s.faults.next(s.statements.Add(1), string(text))
	t, err := h.runWithFault(fault, gate, r, plan)
	if err == nil {
		s.record(r, plan, text)
	}
	if errors.Is(err, errCloseConn) {
		_ = h.conn.Close()
	}
	return reply(t, err, session.currentSpace()), nil
}

// currentSpace returns the name of the space that the session uses, or "".
func (s *session) currentSpace() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.space
}
