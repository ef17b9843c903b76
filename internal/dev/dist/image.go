package main

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"

	"github.com/opencontainers/go-digest"
	"github.com/opencontainers/image-spec/specs-go"
	oci "github.com/opencontainers/image-spec/specs-go/v1"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// imageUser is the user and the group of the container. The Dockerfile and the chart have the same.
const imageUser = 65532

// An image is a container image for several architectures. It has no base image: the binary is static, and contains the
// time zones.
type image struct {
	*release
	blobs     []entry
	manifests []oci.Descriptor
}

// add adds an architecture, from the folder that also becomes its archive.
func (m *image) add(arch string, stage fs.FS) error {
	passwd := fmt.Appendf(nil, "headwater:x:%d:%[1]d::/data:/sbin/nologin\n", imageUser)
	files := []entry{
		{name: "data/", mode: 0o755, owner: imageUser},
		{name: "tmp/", mode: 0o1777},
		{name: "licenses/", mode: 0o755},
		{name: "etc/", mode: 0o755},
		{name: "etc/passwd", mode: 0o644, data: passwd},
		{name: "etc/group", mode: 0o644, data: fmt.Appendf(nil, "headwater:x:%d:\n", imageUser)},
		{name: "etc/ssl/", mode: 0o755},
		{name: "etc/ssl/certs/", mode: 0o755},
		{name: "etc/ssl/certs/ca-certificates.crt", mode: 0o644, data: rootCertificates()},
	}
	for _, e := range []entry{
		{name: "headwater", mode: 0o755},
		{name: "licenses/LICENSE", mode: 0o644},
		{name: "licenses/THIRD-PARTY.txt", mode: 0o644},
	} {
		var err error
		if e.data, err = fs.ReadFile(stage, path.Base(e.name)); err != nil {
			return err
		}
		files = append(files, e)
	}
	var layer bytes.Buffer
	unpacked := digest.SHA256.Digester()
	if err := errors.Join(writeTar(&layer, m.dated(files)), writePlainTar(unpacked.Hash(), files)); err != nil {
		return err
	}

	platform := oci.Platform{OS: "linux", Architecture: arch}
	config := oci.Image{
		Created: &m.time, Platform: platform,
		RootFS: oci.RootFS{Type: "layers", DiffIDs: []digest.Digest{unpacked.Digest()}},
		Config: oci.ImageConfig{
			User: fmt.Sprintf("%d:%[1]d", imageUser), WorkingDir: "/data", Env: []string{"PATH=/"},
			Entrypoint: []string{"/headwater"}, Cmd: []string{"serve", "--listen", "0.0.0.0:8080", "--data", "/data"},
			ExposedPorts: map[string]struct{}{"8080/tcp": {}, "8090/tcp": {}},
			Volumes:      map[string]struct{}{"/data": {}},
			Labels: map[string]string{
				oci.AnnotationTitle: "Headwater", oci.AnnotationLicenses: "Apache-2.0",
				oci.AnnotationVersion: m.version, oci.AnnotationRevision: m.commit,
			},
		},
	}
	manifest := m.addBlob(oci.MediaTypeImageManifest, asJSON(oci.Manifest{
		Versioned: specs.Versioned{SchemaVersion: 2}, MediaType: oci.MediaTypeImageManifest,
		Config: m.addBlob(oci.MediaTypeImageConfig, asJSON(config)),
		Layers: []oci.Descriptor{m.addBlob(oci.MediaTypeImageLayerGzip, layer.Bytes())},
	}))
	manifest.Platform = &platform
	m.manifests = append(m.manifests, manifest)
	return nil
}

// write writes the image as an archive with the OCI layout.
func (m *image) write(file string) error {
	all := m.addBlob(oci.MediaTypeImageIndex, indexOf(m.manifests...))
	name := "headwater:" + strings.ReplaceAll(m.version[1:], "+", "-")
	all.Annotations = map[string]string{
		oci.AnnotationRefName: name, "io.containerd.image.name": "docker.io/library/" + name,
	}
	files := append([]entry{
		{name: oci.ImageLayoutFile, mode: 0o644, data: asJSON(oci.ImageLayout{Version: oci.ImageLayoutVersion})},
		{name: oci.ImageIndexFile, mode: 0o644, data: indexOf(all)},
	}, m.blobs...)
	f, err := os.Create(file)
	if err != nil {
		return err
	}
	return errors.Join(writePlainTar(f, m.dated(files)), f.Close())
}

func (m *image) addBlob(mediaType string, data []byte) oci.Descriptor {
	d := oci.Descriptor{MediaType: mediaType, Digest: digest.FromBytes(data), Size: int64(len(data))}
	m.blobs = append(m.blobs, entry{name: "blobs/sha256/" + d.Digest.Encoded(), mode: 0o644, data: data})
	return d
}

// dated gives files the time of the release, and returns them.
func (m *image) dated(files []entry) []entry {
	for i := range files {
		files[i].time = m.time
	}
	return files
}

func indexOf(manifests ...oci.Descriptor) []byte {
	return asJSON(oci.Index{
		Versioned: specs.Versioned{SchemaVersion: 2}, MediaType: oci.MediaTypeImageIndex, Manifests: manifests,
	})
}

func asJSON(v any) []byte {
	b, _ := json.Marshal(v) // the types of the specification always encode
	return b
}

// rootCertificates returns Mozilla's roots in the version that go.mod names. Those of the build machine might include
// its owner's private authorities.
func rootCertificates() (all []byte) {
	for root := range bundle.Roots() {
		if root.Constraint == nil { // a PEM file can't limit trust
			all = append(all, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return all
}
