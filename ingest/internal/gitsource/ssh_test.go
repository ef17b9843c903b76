package gitsource

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/pem"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestServerNeedsOneKnownKey(t *testing.T) {
	save := func(text []byte) string {
		file := filepath.Join(t.TempDir(), "file")
		return must(file, os.WriteFile(file, text, 0o600))
	}
	_, userKey, _ := ed25519.GenerateKey(nil)
	_, hostKey, _ := ed25519.GenerateKey(nil)
	config := &ssh.ServerConfig{NoClientAuth: true}
	config.AddHostKey(must(ssh.NewSignerFromKey(must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)))))
	config.AddHostKey(must(ssh.NewSignerFromKey(hostKey)))
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	defer listener.Close()
	go func() {
		for c, err := listener.Accept(); err == nil; c, err = listener.Accept() {
			if _, channels, _, err := ssh.NewServerConn(c, config); err == nil {
				for channel := range channels {
					_ = channel.Reject(ssh.Prohibited, "connected")
				}
			}
		}
	}()

	host, secret := listener.Addr().String(), save(pem.EncodeToMemory(must(ssh.MarshalPrivateKey(userKey, ""))))
	remote := must(New("", url.URL{Scheme: "ssh", Host: host, Path: "/dw"}, secret))
	for want, known := range map[string]ed25519.PrivateKey{"connected": hostKey, "key mismatch": userKey} {
		line := knownhosts.Line([]string{host}, must(ssh.NewPublicKey(known.Public())))
		t.Setenv("SSH_KNOWN_HOSTS", save([]byte(line)))
		_, err := remote.Fetch(t.Context(), t.TempDir(), Checkout{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
