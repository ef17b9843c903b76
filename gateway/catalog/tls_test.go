package catalog

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"log/slog"
	"math/big"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/freeport"
	"headwater/member"
)

// mutualTLS returns a configuration for both sides with a certificate that both
// accept.
func mutualTLS(t *testing.T) *tls.Config {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "gateway"}, IPAddresses: []net.IP{net.IPv4(127, 0,
			0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		IsCA: true, BasicConstraintsValid: true,
		KeyUsage:    x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, c, c, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(leaf)
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, RootCAs: pool,
		ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert}
}

// TestGatewaysOverTLS runs three gateways over real TCP, in real time.
func TestGatewaysOverTLS(t *testing.T) {
	t.Run("certificates", func(t *testing.T) { testGatewaysOverTLS(t, mutualTLS(t)) })
	t.Run("token", func(t *testing.T) {
		secure, err := member.TokenTLS("token")
		if err != nil {
			t.Fatal(err)
		}
		testGatewaysOverTLS(t, secure)
	})
}

func TestRaftListensOnLoopbackWithoutTLS(t *testing.T) {
	_, err := Open(Options{Self: Peer{"g1", "0.0.0.0:0", ""}, Forwarder: forwarder{}, Log: slog.New(slog.DiscardHandler)})
	if err == nil || !strings.Contains(err.Error(), "only connect over loopback") {
		t.Errorf("on all addresses: %v", err)
	}
}

func testGatewaysOverTLS(t *testing.T, secure *tls.Config) {
	c := &cluster{t: t, dir: t.TempDir(), nodes: map[string]*Replica{}, partition: map[string]int{}}
	for i, address := range freeport.Addresses(t, 3) {
		name := fmt.Sprint("g", i+1)
		c.peers = append(c.peers, Peer{name, address, "https://" + name})
	}
	for _, p := range c.peers {
		r, err := Open(Options{Self: p, InitialMembers: c.peers, Dir: filepath.Join(c.dir, p.Name), TLS: secure,
			Forwarder: forwarder{c, p.Name}, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		c.mu.Lock()
		c.nodes[p.Name] = r
		c.mu.Unlock()
	}
	defer c.close()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	for i := range 20 {
		if _, err := c.node(fmt.Sprint("g", i%3+1)).Change(ctx, testNotice(fmt.Sprint("n", i))); err != nil {
			t.Fatal(err)
		}
	}
	began := time.Now()
	if _, err := c.node(c.followers()[0]).Change(ctx, testNotice("one")); err != nil {
		t.Fatal(err)
	}
	t.Logf("a change at a follower took %v", time.Since(began))
	if conn, err := tls.Dial("tcp", c.peers[0].Address, &tls.Config{InsecureSkipVerify: true}); err == nil {
		if _, err = conn.Read(make([]byte, 1)); err == nil {
			t.Error("a client without a certificate is accepted")
		}
		conn.Close()
	}
	old, _ := c.leader()
	c.kill(old)
	_, took := c.leader()
	t.Logf("a new leader after %v", took)
	if took >= maxElection {
		t.Errorf("a new leader after %v", took)
	}
	if _, err := c.node(c.names()[0]).Change(ctx, testNotice("two")); err != nil {
		t.Fatal(err)
	}
	c.converged()
}
