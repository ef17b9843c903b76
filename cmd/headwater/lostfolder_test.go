//go:build unix

package main

import (
	"crypto/tls"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"headwater/graph/nebula"
	"headwater/internal/testkit/nebulatest"
	"headwater/server"
)

func TestEmptyFolderTakesOverTheSpace(t *testing.T) {
	t.Parallel()
	store := spaceForTest(t)
	former := openRegion(t, regionConfig(t.TempDir(), store))
	former.fill(t)
	c := regionConfig(t.TempDir(), store)
	if _, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler)); err == nil || !strings.Contains(err.Error(), "--take-over") {
		t.Fatalf("without the flag: %v", err)
	}
	post(t, former.url, "[]")
	c.TakeOver = true
	openRegion(t, c).wantFilled(t)
	eventually(t, "the former writer stops", func() bool {
		res, err := http.Get(former.url + "/healthz")
		return err != nil || res.Body.Close() != nil
	})
	if err := former.stop(); !errors.Is(err, nebula.ErrFenced) {
		t.Errorf("the former writer ended with %v", err)
	}
}

func TestTLSToNebulaGraph(t *testing.T) {
	t.Parallel()
	files := certificates(t)
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	graphd, err := nebulatest.Start(nebulatest.Options{TLS: &tls.Config{Certificates: []tls.Certificate{pair}, ClientAuth: tls.RequireAnyClientCert}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(graphd.Close)
	c := regionConfig(t.TempDir(), "nebula://"+graphd.Addr()+"/space")
	c.StoreCA, c.StoreCert, c.StoreKey = certificates(t).CA, files.Cert, files.Key
	if _, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler)); err == nil || !strings.Contains(err.Error(), "unknown authority") {
		t.Fatalf("with another CA: %v", err)
	}
	c.StoreCA = files.CA
	post(t, openRegion(t, c).url, "["+copyEvent("load", "raw.a", "dm.c")+"]")
}
