package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/x509"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"

	"github.com/opencontainers/go-digest"
	oci "github.com/opencontainers/image-spec/specs-go/v1"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func untar(b []byte) map[string]entry {
	files := map[string]entry{}
	for r := tar.NewReader(bytes.NewReader(b)); ; {
		h, err := r.Next()
		if err != nil {
			return files
		}
		files[h.Name] = entry{mode: h.FileInfo().Mode(), owner: h.Uid, data: must(io.ReadAll(r))}
	}
}

func parsed[T any](b []byte) (v T) {
	err := json.Unmarshal(b, &v)
	return must(v, err)
}

func TestImage(t *testing.T) {
	architectures := []string{"amd64", "arm64"}
	build := func() []byte {
		m, file := image{release: &release{version: "v1.2.3", time: time.Unix(1e9, 0)}}, filepath.Join(t.TempDir(), "a")
		for _, arch := range architectures {
			must(0, m.add(arch, fstest.MapFS{"headwater": {Data: []byte(arch)}, "LICENSE": {}, "THIRD-PARTY.txt": {}}))
		}
		return must(os.ReadFile(must(file, m.write(file))))
	}
	archive := build()
	if !bytes.Equal(archive, build()) {
		t.Error("two builds differ")
	}
	layout := untar(archive)
	blob := func(d oci.Descriptor) []byte { return layout["blobs/sha256/"+d.Digest.Encoded()].data }
	index := parsed[oci.Index](blob(parsed[oci.Index](layout["index.json"].data).Manifests[0]))
	for i, arch := range architectures {
		manifest := parsed[oci.Manifest](blob(index.Manifests[i]))
		config := parsed[oci.Image](blob(manifest.Config))
		layer := must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(blob(manifest.Layers[0]))))))
		root := untar(layer)
		for what, holds := range map[string]bool{
			"platform":     index.Manifests[i].Platform.Architecture == arch && string(root["headwater"].data) == arch,
			"layer":        config.RootFS.DiffIDs[0] == digest.FromBytes(layer),
			"user":         config.Config.User == "65532:65532" && root["data/"].owner == 65532,
			"tmp":          root["tmp/"].mode == os.ModeDir|os.ModeSticky|0o777,
			"certificates": x509.NewCertPool().AppendCertsFromPEM(root["etc/ssl/certs/ca-certificates.crt"].data),
		} {
			if !holds {
				t.Errorf("%s: wrong %s", arch, what)
			}
		}
	}
}
