package catalog

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
)

// raftLog returns an hclog.Logger for raft that writes to slog. Raft's info
// messages, one for each vote and connection, become debug messages.
func raftLog(to *slog.Logger) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Output: io.Discard, Level: hclog.Off})
	l.RegisterSink(&slogSink{to: to, logged: map[string]time.Time{}})
	return l
}

// A slogSink writes hclog messages to slog.
type slogSink struct {
	to *slog.Logger

	mu sync.Mutex // guards logged
	// logged has the last time of each warning and error, for each peer.
	logged map[string]time.Time
}

// repeatInterval is how often a warning is repeated. Raft reports a peer that is
// down several times a second.
const repeatInterval = time.Minute

// routine are the warnings of raft that are a part of every start or join.
var routine = []string{
	"heartbeat timeout reached, starting election", "failed to get previous log",
	"appendEntries rejected, sending older logs",
}

// isNews reports whether a warning is worth its level.
func (s *slogSink) isNews(msg string, args []any) bool {
	key := msg
	if len(args) > 1 && slices.Contains([]any{"peer", "target", "server-id"}, args[0]) {
		key += fmt.Sprint(args[1])
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.Contains(routine, msg) || time.Since(s.logged[key]) < repeatInterval {
		return false
	}
	s.logged[key] = time.Now()
	return true
}

func (s *slogSink) Accept(name string, level hclog.Level, msg string, args ...any) {
	as := slog.LevelDebug
	switch level {
	case hclog.Warn:
		as = slog.LevelWarn
	case hclog.Error:
		as = slog.LevelError
	}
	for _, a := range args {
		if err, ok := a.(error); ok && errors.Is(err, net.ErrClosed) {
			as = slog.LevelDebug // expected: this side closed the connection
		}
	}
	if as > slog.LevelDebug && !s.isNews(msg, args) {
		as = slog.LevelDebug
	}
	s.to.Log(context.Background(), as, "raft: "+msg, args...)
}
