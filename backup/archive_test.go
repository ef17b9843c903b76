package backup

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
)

var testHeader = Header{Created: time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC), Region: "eu", Format: 3, Last: 7}

// testArchive returns an archive with some chunks, which end completes.
func testArchive(t *testing.T, end func(*Writer) error) []byte {
	t.Helper()
	var b bytes.Buffer
	w, err := NewWriter(&b, testHeader)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.Add(Graph, []byte("one")), w.Add(Log, []byte("two")), w.Add(Graph, nil), w.Add(Graph, []byte("three")), end(w)); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestArchiveIsReadBack(t *testing.T) {
	archive := bytes.NewReader(testArchive(t, (*Writer).Close))
	if h, id, err := Verify(archive); err != nil || h != testHeader || len(id) != 64 {
		t.Fatalf("got %+v, %q, %v", h, id, err)
	}
	for section, want := range map[Section][]string{Graph: {"one", "", "three"}, Log: {"two"}, Catalog: nil} {
		var got []string
		for chunk, err := range Chunks(archive, section) {
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, string(chunk))
		}
		if !slices.Equal(got, want) {
			t.Errorf("section %c has %q, want %q", section, got, want)
		}
	}
}

func TestEveryCutAndFlippedBitIsRefused(t *testing.T) {
	whole := testArchive(t, (*Writer).Close)
	for i := range whole {
		if _, _, err := Verify(bytes.NewReader(whole[:i])); !errors.Is(err, ErrDamaged) {
			t.Errorf("cut after %d bytes: %v", i, err)
		}
		for bit := range 8 {
			damaged := bytes.Clone(whole)
			damaged[i] ^= 1 << bit
			if _, _, err := Verify(bytes.NewReader(damaged)); err == nil {
				t.Errorf("bit %d of byte %d may change", bit, i)
			}
		}
	}
}

func TestRefusalsNameTheCause(t *testing.T) {
	whole := testArchive(t, (*Writer).Close)
	for want, file := range map[string][]byte{
		"something follows its end": append(bytes.Clone(whole), '\n'),
		"copied as text":            bytes.ReplaceAll(whole, []byte("\n"), []byte("\r\n")),
		"unpack it first":           {0x1f, 0x8b, 8, 0},
		"this is no archive":        []byte("<html><body>Sign in</body></html>"),
		"a later version":           bytes.Replace(whole, []byte("backup 1"), []byte("backup 2"), 1),
		"could not complete the archive: NebulaGraph is down": testArchive(t, func(w *Writer) error {
			return w.Fail(errors.New("NebulaGraph is down"))
		}),
	} {
		if _, _, err := Verify(bytes.NewReader(file)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
