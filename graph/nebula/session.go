package nebula

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/vesoft-inc/fbthrift/thrift/lib/go/thrift"
	client "github.com/vesoft-inc/nebula-go/v3"
	"github.com/vesoft-inc/nebula-go/v3/nebula"
	graphd "github.com/vesoft-inc/nebula-go/v3/nebula/graph"
)

// A session is a connection to a graphd. It uses the client library's wire code, but not its Session type, which has no
// context, sends a statement again after a timeout, and may then return the result of one statement for the next. A
// session is for one user at a time, and unusable after a transportError.
type session struct {
	address string
	id      int64
	conn    net.Conn
	graphd  *graphd.GraphServiceClient
	host    *host // of the pool that has the session
	opened  time.Time
	// inSpace is set after a USE statement.
	inSpace bool
	// broken is set if the connection can't be used any more.
	broken bool
}

// connectTimeout limits connecting to a graphd and authenticating. bufferBytes is the client library's buffer size.
const (
	connectTimeout = 5 * time.Second
	bufferBytes    = 128 << 10
)

var errNoAnswer = errors.New("empty answer")

// connect opens a session with one graphd.
func connect(ctx context.Context, address string, o *Options) (*session, error) {
	s, err := handshake(ctx, address, o)
	if err != nil {
		return nil, err
	}
	if err := s.authenticate(ctx, o.User, o.Password); err != nil {
		s.close(false)
		return nil, err
	}
	return s, nil
}

// handshake connects to a graphd, and returns a session that is not authenticated.
func handshake(ctx context.Context, address string, o *Options) (*session, error) {
	d := net.Dialer{KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: 2 * time.Second,
		Count: 3}}
	conn, err := d.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, &transportError{address: address, err: err}
	}
	if o.TLS != nil {
		if conn, err = secure(ctx, conn, address, o.TLS); err != nil {
			return nil, err
		}
	}
	socket, err := thrift.NewSocket(thrift.SocketConn(conn))
	if err != nil {
		_ = conn.Close()
		return nil, &transportError{address: address, err: err}
	}
	buffered := thrift.NewBufferedTransportFactory(bufferBytes).GetTransport(socket)
	s := &session{address: address, conn: conn,
		graphd: graphd.NewGraphServiceClientFactory(thrift.NewHeaderTransport(buffered),
			thrift.NewHeaderProtocolFactory())}
	if err := s.checkVersion(ctx); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return s, nil
}

// secure begins TLS on a connection, and closes it if that fails.
func secure(ctx context.Context, conn net.Conn, address string, config *tls.Config) (net.Conn, error) {
	if config.ServerName == "" {
		config = config.Clone()
		config.ServerName, _, _ = net.SplitHostPort(address) // Options.Validate has checked it
	}
	secured := tls.Client(conn, config)
	if err := secured.HandshakeContext(ctx); err != nil {
		_ = conn.Close()
		return nil, &transportError{address: address, err: fmt.Errorf("TLS: %w (has graphd TLS, and does --store-ca name its CA?)", err)}
	}
	return secured, nil
}

// checkVersion checks the version of the protocol.
func (s *session) checkVersion(ctx context.Context) error {
	var version *graphd.VerifyClientVersionResp
	err := s.call(ctx, func() (err error) {
		if version, err = s.graphd.VerifyClientVersion(graphd.NewVerifyClientVersionReq()); err == nil &&
			version == nil {
			err = errNoAnswer
		}
		return err
	})
	if err != nil {
		return err
	}
	if code := version.GetErrorCode(); code != nebula.ErrorCode_SUCCEEDED {
		return &serverError{address: s.address, code: int(code), message: string(version.GetErrorMsg())}
	}
	return nil
}

// authenticate starts the session.
func (s *session) authenticate(ctx context.Context, user, password string) error {
	var auth *graphd.AuthResponse
	err := s.call(ctx, func() (err error) {
		if auth, err = s.graphd.Authenticate([]byte(user), []byte(password)); err == nil && auth == nil {
			err = errNoAnswer
		}
		return err
	})
	if err != nil {
		return err
	}
	if code := auth.GetErrorCode(); code != nebula.ErrorCode_SUCCEEDED {
		return &serverError{address: s.address, code: int(code), message: string(auth.GetErrorMsg())}
	}
	s.id, s.opened = auth.GetSessionID(), time.Now()
	return nil
}

// call makes one request. It closes the connection if ctx ends first, so that a late answer cannot be taken for that of
// the next request. All errors are of type *transportError.
func (s *session) call(ctx context.Context, exchange func() error) (err error) {
	stop := context.AfterFunc(ctx, func() { _ = s.conn.Close() })
	defer func() {
		if p := recover(); p != nil {
			// The generated code panics on invalid input.
			err = &transportError{address: s.address, err: fmt.Errorf("read an answer: %v", p)}
		}
	}()
	err = exchange()
	if !stop() && err == nil {
		s.broken = true
		return nil
	}
	if err != nil {
		if ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		return &transportError{address: s.address, id: s.id, err: err}
	}
	return nil
}

// execute runs one statement, once. The error is a *transportError, after which it is unknown whether the statement was
// executed, or a *serverError.
func (s *session) execute(ctx context.Context, text string, params map[string]*nebula.Value) (*client.ResultSet,
	error) {
	var answer *graphd.ExecutionResponse
	err := s.call(ctx, func() (err error) {
		if answer, err = s.graphd.ExecuteWithParameter(s.id, []byte(text), params); err == nil && answer == nil {
			err = errNoAnswer
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	// A partial success is an error too.
	if code := answer.GetErrorCode(); code != nebula.ErrorCode_SUCCEEDED {
		return nil, &serverError{address: s.address, code: int(code), message: string(answer.GetErrorMsg()), statement: text}
	}
	return client.GenResultSet(answer)
}

// signOut ends other sessions, which stops their statements. It does what KILL SESSION does, but needs no GOD role.
func (s *session) signOut(ctx context.Context, ids []int64) error {
	for _, id := range ids {
		if err := s.call(ctx, func() error { return s.graphd.Signout(id) }); err != nil {
			return err
		}
	}
	return s.checkVersion(ctx) // Signout has no answer; this one shows that graphd has received it
}

// close ends the session. With leave set it first tells graphd, which otherwise keeps the session until it has been
// idle for hours.
func (s *session) close(leave bool) {
	if leave {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		_ = s.call(ctx, func() error { return s.graphd.Signout(s.id) })
		cancel()
	}
	_ = s.conn.Close()
}
