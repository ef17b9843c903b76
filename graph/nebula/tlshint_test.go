package nebula

import (
	"errors"
	"net"
	"strings"
	"syscall"
	"testing"

	"headwater/internal/testkit/nebulatest"
)

func TestTLSIsSuggestedOnlyIfNoGraphdHasAnswered(t *testing.T) {
	resetting, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	must(t, err)
	defer func() { must(t, resetting.Close()) }()
	go func() {
		for {
			conn, err := resetting.AcceptTCP()
			if err != nil {
				return
			}
			_, _ = conn.Read(make([]byte, 1))
			_ = conn.SetLinger(0)
			_ = conn.Close()
		}
	}()

	_, o := startFakeServer(t, nebulatest.Options{})
	o.Addresses = append(o.Addresses, resetting.Addr().String())
	p := dialForTest(t, o)
	err = p.checkHost(t.Context(), p.hosts[1])
	if !errors.Is(err, syscall.ECONNRESET) || strings.Contains(err.Error(), "--store-tls") {
		t.Errorf("got %v, want a reset without a hint", err)
	}

	o.Addresses = o.Addresses[1:]
	if _, err := dial(t.Context(), &o); err == nil || !strings.Contains(err.Error(), "--store-tls") {
		t.Errorf("got %v, want a hint", err)
	}
}
