package server

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"sync"
	"time"

	"headwater/internal/usertext"
	"headwater/member"
)

// A TLSConfig has the certificate that a server presents, and the CA it trusts.
type TLSConfig struct {
	Cert string `yaml:"cert"`
	Key  string `yaml:"key"`
	// CA is the authority that issues certificates to regions and gateways.
	CA string `yaml:"ca"`
}

func (c *TLSConfig) settings() []setting {
	return []setting{
		{"tls-cert", "PEM `file` with the certificate; it is reloaded when it changes", (*Text)(&c.Cert)},
		{"tls-key", "PEM `file` with the certificate's key", (*Text)(&c.Key)},
		{"tls-ca", "PEM `file` with the CA whose certificates regions and gateways must present to each other", (*Text)(&c.CA)},
	}
}

func (c *TLSConfig) check() error {
	if (c.Cert == "") != (c.Key == "") || c.CA != "" && c.Cert == "" {
		return errors.New("tls: cert and key must be set together, and ca requires them")
	}
	return nil
}

// Load returns the configurations for accepting and for making connections. Both are nil without TLS.
func (c *TLSConfig) Load() (server, client *tls.Config, err error) {
	if c.Cert == "" {
		return nil, nil, nil
	}
	p := &certificate{cert: c.Cert, key: c.Key}
	if _, err := p.get(); err != nil {
		return nil, nil, fmt.Errorf("tls: %w", err)
	}
	server = &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return p.get() }}
	client = &tls.Config{MinVersion: tls.VersionTLS12, GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return p.get() }}
	if c.CA != "" {
		b, err := usertext.ReadLenient(c.CA)
		if err != nil {
			return nil, nil, fmt.Errorf("tls: %w", err)
		}
		pool := x509.NewCertPool()
		if !pool.AppendCertsFromPEM(b) {
			return nil, nil, fmt.Errorf("tls: %s contains no certificate", c.CA)
		}
		// Clients need no certificate. Regions and gateways do: see requireCluster.
		server.ClientCAs, server.ClientAuth = pool, tls.VerifyClientCertIfGiven
		client.RootCAs = pool
	}
	return server, client, nil
}

// goodToken is the number of characters of a token with 128 random bits, in hexadecimal digits or base64.
const goodToken = 22

// members returns the configuration for connections between regions and gateways, where each is both server and client.
// A CA comes first, then the cluster's token. Without either it does not authenticate them; see package member.
func (c *TLSConfig) members(token, tokenFile string, server, client *tls.Config, log *slog.Logger) (*tls.Config, error) {
	token, err := secretFrom("cluster-token-file", token, tokenFile)
	if err != nil {
		return nil, err
	}
	if c.CA == "" && token != "" {
		if len(token) < goodToken {
			log.Warn("the cluster token is short; whoever can connect to this server can try to guess it. Use one from `openssl rand -hex 32`", "characters", len(token))
		}
		return member.TokenTLS(token)
	}
	return peerTLS(server, client), nil
}

func peerTLS(server, client *tls.Config) *tls.Config {
	if server == nil {
		return nil
	}
	c := server.Clone()
	c.GetClientCertificate, c.RootCAs = client.GetClientCertificate, client.RootCAs
	if c.ClientCAs != nil {
		c.ClientAuth = tls.RequireAndVerifyClientCert
	}
	return c
}

// A certificate is loaded again when its file changes.
type certificate struct {
	cert, key string

	mu       sync.Mutex // guards the fields below
	modified time.Time
	loaded   *tls.Certificate
}

func (p *certificate) get() (*tls.Certificate, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	st, err := os.Stat(p.cert)
	switch {
	case err == nil && p.loaded != nil && st.ModTime().Equal(p.modified):
		return p.loaded, nil
	case err == nil:
		var c tls.Certificate
		if c, err = loadKeyPair(p.cert, p.key); err == nil {
			p.loaded, p.modified = &c, st.ModTime()
			return p.loaded, nil
		}
	}
	if p.loaded != nil {
		return p.loaded, nil // the files are being replaced
	}
	return nil, err
}

// scheme returns the scheme of a server's URL.
func scheme(secure *tls.Config) string {
	if secure == nil {
		return "http://"
	}
	return "https://"
}

// serveOn serves on a listener until the server is shut down.
func serveOn(s *http.Server, ln net.Listener) error {
	serve := s.Serve
	if s.TLSConfig != nil {
		serve = func(ln net.Listener) error { return s.ServeTLS(ln, "", "") }
	}
	if err := serve(ln); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// loadKeyPair is tls.LoadX509KeyPair for files in any encoding of Unicode.
func loadKeyPair(certFile, keyFile string) (tls.Certificate, error) {
	cert, certErr := usertext.ReadLenient(certFile)
	key, keyErr := usertext.ReadLenient(keyFile)
	if err := cmp.Or(certErr, keyErr); err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(cert, key)
}

// clientTLS returns the configuration for connections to another system, or nil if no setting asks for TLS. Errors name the
// settings, which begin with prefix.
func clientTLS(prefix string, enabled bool, ca, cert, key string) (*tls.Config, error) {
	if (cert == "") != (key == "") {
		return nil, fmt.Errorf("%[1]s-cert and %[1]s-key must be set together", prefix)
	}
	if !enabled && ca == "" && cert == "" {
		return nil, nil
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if ca != "" {
		b, err := usertext.ReadLenient(ca)
		if err != nil {
			return nil, fmt.Errorf("%s-ca: %w", prefix, err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(b) {
			return nil, fmt.Errorf("%s-ca: %s contains no certificate", prefix, ca)
		}
	}
	if cert != "" {
		p := &certificate{cert: cert, key: key}
		if _, err := p.get(); err != nil {
			return nil, fmt.Errorf("%s-cert: %w", prefix, err)
		}
		config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return p.get() }
	}
	return config, nil
}
