package server

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"headwater/broker"
	"headwater/internal/testkit/kafkatest"
)

// kafkaConfig returns the configuration of a gateway with these flags.
func kafkaConfig(t *testing.T, args ...string) (GatewayConfig, error) {
	t.Helper()
	c := DefaultGatewayConfig()
	f := flag.NewFlagSet("gateway", flag.ContinueOnError)
	f.SetOutput(io.Discard)
	read := BindFlags(f, &c)
	if err := f.Parse(args); err != nil {
		return c, err
	}
	return c, read()
}

func TestKafkaConnections(t *testing.T) {
	b := kafkatest.Start(t)
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte(kafkatest.Password+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	issuer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if id, secret, _ := r.BasicAuth(); id != "client" || secret != "s3cret" || r.FormValue("scope") != "read write" {
			http.Error(w, `{"error": "invalid_client"}`, http.StatusUnauthorized)
			return
		}
		_, _ = fmt.Fprintf(w, `{"access_token": %q}`, kafkatest.Token(time.Now().Add(time.Hour)))
	}))
	defer issuer.Close()
	bearer := []string{"--kafka-ca", b.CA, "--kafka-sasl", "oauthbearer"}
	issued := append(bearer, "--kafka-user", "client", "--kafka-token-url", issuer.URL, "--kafka-scopes", "read,write")
	kdc := cmp.Or(b.KDC, &kafkatest.KDC{})
	kerberos := []string{"--kafka-ca", b.CA, "--kafka-sasl", "gssapi", "--kafka-krb5-conf", kdc.Config, "--kafka-user", kafkatest.Principal}
	for name, c := range map[string]struct {
		address, password string
		flags             []string
		want              string
	}{
		"open":              {address: b.Address},
		"SCRAM by default":  {b.SecureAddress, "", []string{"--kafka-ca", b.CA, "--kafka-user", kafkatest.ScramUser, "--kafka-password-file", file}, ""},
		"SCRAM-SHA-256":     {b.SecureAddress, kafkatest.Password, []string{"--kafka-ca", b.CA, "--kafka-user", kafkatest.ScramUser, "--kafka-sasl", "SCRAM-SHA-256"}, ""},
		"PLAIN":             {b.SecureAddress, kafkatest.Password, []string{"--kafka-ca", b.CA, "--kafka-user", kafkatest.PlainUser, "--kafka-sasl", "plain"}, ""},
		"wrong password":    {b.SecureAddress, "guess", []string{"--kafka-ca", b.CA, "--kafka-user", kafkatest.ScramUser}, "SASL"},
		"unknown authority": {b.SecureAddress, kafkatest.Password, []string{"--kafka-tls", "--kafka-user", kafkatest.ScramUser}, "certificate"},

		"OAuth token":             {b.SecureAddress, kafkatest.Token(time.Now().Add(time.Hour)), bearer, ""},
		"OAuth expired token":     {b.SecureAddress, kafkatest.Token(time.Now().Add(-time.Hour)), bearer, "invalid_token"},
		"OAuth client":            {b.SecureAddress, "s3cret", issued, ""},
		"OAuth wrong secret":      {b.SecureAddress, "guess", issued, "request a token"},
		"Kerberos keytab":         {b.SecureAddress, "", append(kerberos, "--kafka-keytab", kdc.Keytab), ""},
		"Kerberos password":       {b.SecureAddress, kafkatest.Password, kerberos, ""},
		"Kerberos wrong password": {b.SecureAddress, "guess", kerberos, "PREAUTH_FAILED"},
		"Kerberos wrong service":  {b.SecureAddress, kafkatest.Password, append(kerberos, "--kafka-service", "hive"), "PRINCIPAL_UNKNOWN"},
	} {
		t.Run(name, func(t *testing.T) {
			if strings.HasPrefix(name, "Kerberos") && b.KDC == nil {
				t.Skip("NOT TESTED with Kerberos, which needs krb5kdc, kdb5_util and kadmin.local")
			}
			t.Setenv("HEADWATER_KAFKA_PASSWORD", c.password)
			config, err := kafkaConfig(t, c.flags...)
			if err != nil {
				t.Fatal(err)
			}
			cluster, err := config.cluster(c.address)
			if err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
			defer cancel()
			err = cluster.EnsureTopic(ctx, broker.Topic{Name: "t", Partitions: 1})
			if c.want == "" && err != nil || c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)) {
				t.Errorf("error %v, want %q", err, c.want)
			}
		})
	}
}

func TestKafkaSettings(t *testing.T) {
	for _, c := range []struct {
		flags []string
		want  string
	}{
		{[]string{"--kafka-password", "secret"}, "not defined"}, // it would be in the list of processes
		{[]string{"--kafka-sasl", "magic"}, "none of plain"},
		{[]string{"--kafka-cert", "c.pem"}, "must be set together"},
		{[]string{"--kafka-password-file", "p"}, "kafka-user: must be set"},
		{[]string{"--kafka-keytab", "k"}, "require kafka-sasl gssapi"},
		{[]string{"--kafka-sasl", "gssapi", "--kafka-keytab", "k"}, "principal"},
		{[]string{"--kafka-sasl", "gssapi", "--kafka-user", "u"}, "either kafka-keytab or a password"},
		{[]string{"--kafka-sasl", "oauthbearer"}, "must have the token"},
		{[]string{"--kafka-scopes", "s"}, "requires kafka-token-url"},
		{strings.Fields("--kafka-sasl oauthbearer --kafka-user u --kafka-password-file p --kafka-token-url http://192.0.2.1"), "https://"},
	} {
		if _, err := kafkaConfig(t, c.flags...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v: error %v, want %q", c.flags, err, c.want)
		}
	}
	for flag, want := range map[string]string{"--kafka-ca": "kafka-ca: ", "--kafka-password-file": "kafka-password-file: "} {
		config, err := kafkaConfig(t, "--kafka-user", "u", flag, filepath.Join(t.TempDir(), "missing"))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := config.cluster("kafka:9092"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s of a missing file: error %v, want %q", flag, err, want)
		}
	}
}
