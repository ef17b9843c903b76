package source

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"headwater/ingest"
)

// A regionSink is a sink that settles. It records how it was waited for.
type regionSink struct {
	sink
	calls     []string
	settleErr error
}

func (s *regionSink) WaitDerived(context.Context, ingest.Receipt) error { return nil }

func (s *regionSink) WaitExamined(context.Context) { s.calls = append(s.calls, "a moment") }

func (s *regionSink) WaitSettled(_ context.Context, r ingest.Receipt) error {
	s.calls = append(s.calls, "settled "+r.String())
	return s.settleErr
}

func TestWaitSettled(t *testing.T) {
	s := &regionSink{}
	h := newHTTP(&s.sink)
	h.options.Sink = s
	post(t, h, onePath, event("a")).want(http.StatusCreated)
	post(t, h, onePath+"?wait=applied", event("b")).want(http.StatusCreated)
	post(t, h, onePath+"?wait=settled", event("c")).want(http.StatusCreated)
	post(t, h, batchPath+"?wait=settled", "[]").want(http.StatusOK, "eu@3")
	if got := strings.Join(s.calls, ", "); got != "a moment, settled eu@3, settled eu@3" {
		t.Errorf("waited for %s", got)
	}

	s.settleErr = fmt.Errorf("eu@4 is not settled yet: %w", context.DeadlineExceeded)
	post(t, h, onePath+"?wait=settled", event("d")).want(http.StatusGatewayTimeout, `"receipt":"eu@4`, "not settled")
}

func TestOtherSinksAreSettledOnceApplied(t *testing.T) {
	s := &sink{}
	post(t, newHTTP(s), onePath+"?wait=settled", event("a")).want(http.StatusCreated)
	if got := fmt.Sprint(s.waited); got != "[eu@1]" {
		t.Errorf("waited for %s", got)
	}
}
