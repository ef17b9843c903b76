package main

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"
)

func TestDebianVersion(t *testing.T) {
	for version, want := range map[string]string{
		"v1.2.3": "1.2.3", "v1.2.3-rc.1": "1.2.3~rc.1", "v0.0.0-20260101120000-0123456789ab+dirty": "0.0.0~20260101120000.0123456789ab+dirty",
	} {
		if got := debianVersion(version); got != want {
			t.Errorf("%s: %s, want %s", version, got, want)
		}
	}
}

func TestArchives(t *testing.T) {
	files := fstest.MapFS{"headwater": {Data: []byte("program"), Mode: 0o600}}
	file, at := filepath.Join(t.TempDir(), "archive"), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	t.Run("zip", func(t *testing.T) {
		if err := writeArchive(file, writeZip, files, "v1", at); err != nil {
			t.Fatal(err)
		}
		r, err := zip.OpenReader(file)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		if b, err := fs.ReadFile(r, "v1/headwater"); err != nil || string(b) != "program" {
			t.Errorf("%q, %v", b, err)
		}
	})
	t.Run("tar", func(t *testing.T) {
		if err := writeArchive(file, writeTar, files, "v1", at); err != nil {
			t.Fatal(err)
		}
		f, err := os.Open(file)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		r, err := gzip.NewReader(f)
		if err != nil {
			t.Fatal(err)
		}
		if h, err := tar.NewReader(r).Next(); err != nil || h.Name != "v1/headwater" || h.Mode != 0o755 || !h.ModTime.Equal(at) {
			t.Errorf("%+v, %v", h, err)
		}
	})
}
