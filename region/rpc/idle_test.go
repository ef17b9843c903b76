package rpc

import (
	"testing"
	"time"
)

func TestIdleConnectionsOutlastThoseOfLoadBalancers(t *testing.T) {
	const ofGoogleCloud = 600 * time.Second
	if got := NewServer(nil, nil).IdleTimeout; got <= ofGoogleCloud {
		t.Errorf("idle connections are closed after %s", got)
	}
}
