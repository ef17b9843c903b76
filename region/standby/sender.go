package standby

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"headwater/graph"
	"headwater/region/log"
	"headwater/region/term"
)

// A sender serves [LogPath] and [GraphPath] from a data folder: that of the primary for its standbys, or that of a standby
// for another one that takes over.
type sender struct {
	region, dir string
	term        *term.File
	log         func() *log.Log
	// backup is Graph.Backup.
	backup func(dir string) (graph.Mark, error)
	// admit is called with each request whose log is a prefix of this one. An error refuses the request.
	admit   func(*http.Request, *request) error
	logger  *slog.Logger
	copying sync.Mutex // held while a standby copies the graph
}

func (s *sender) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var q request
	if err := gob.NewDecoder(http.MaxBytesReader(w, r.Body, 16<<20)).Decode(&q); err != nil {
		http.Error(w, fmt.Sprintf("read the request: %v", err), http.StatusBadRequest)
		return
	}
	if err := checkRegion(s.region, q.Region); err != nil {
		http.Error(w, err.Error(), http.StatusNotFound)
		return
	}
	err := s.check(r, &q)
	state, _ := json.Marshal(s.term.State()) // it has only numbers and strings
	w.Header().Set(stateHeader, string(state))
	switch {
	case err != nil:
	case r.URL.Path == LogPath:
		err = s.serveLog(w, r, &q)
	case r.URL.Path == GraphPath:
		err = s.serveGraph(w, &q)
	default:
		http.NotFound(w, r)
	}
	if err != nil && r.Context().Err() == nil {
		s.logger.Debug("a standby was refused", "from", r.RemoteAddr, "err", err)
		writeError(w, err)
	}
}

// check returns why a request is refused, or nil.
func (s *sender) check(r *http.Request, q *request) error {
	if err := s.term.Learn(q.From); err != nil {
		return err
	}
	err := s.log().Continues(q.After)
	if err != nil && (r.URL.Path != GraphPath || !errors.Is(err, log.ErrTrimmed)) {
		return err
	}
	return s.admit(r, q)
}

func (s *sender) serveLog(w http.ResponseWriter, r *http.Request, q *request) error {
	ctx, cancel := context.WithTimeout(r.Context(), pollTime)
	defer cancel()
	if own := s.term.State(); own.Standby || q.From.ID != "" && q.From.Roster.Compare(own.Roster) != 0 {
		cancel() // no entry will come, or the new roster should not wait for one
	}
	segment, err := s.log().ReadSegment(ctx, q.After, maxSegment)
	if err != nil {
		return err
	}
	return gob.NewEncoder(w).Encode(segment)
}

// serveGraph sends the files of the graph.
func (s *sender) serveGraph(w http.ResponseWriter, q *request) (err error) {
	if !s.copying.TryLock() {
		return fmt.Errorf("another standby is copying the graph: %w", graph.ErrUnavailable)
	}
	defer s.copying.Unlock()
	dir := filepath.Join(s.dir, backupDir)
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	mark, err := s.backup(dir)
	if err != nil {
		return err
	}
	x := index{Mark: mark, End: max(s.log().End().Offset, s.term.State().GraphEnd)}
	if x.Records, err = s.log().Records(); err != nil {
		return err
	}
	if x.Files, err = listFiles(dir); err != nil {
		return err
	}
	if x.HasState, err = s.log().HasState(); err != nil {
		return err
	}
	if err := s.sendGraph(patientWriter{w, http.NewResponseController(w)}, q, dir, &x); err != nil {
		s.logger.Debug("sending the graph to a standby failed", "err", err)
		panic(http.ErrAbortHandler) // the response has begun, so this is how the standby learns of it
	}
	return nil
}

// A patientWriter gives the standby half a minute for each part of a response.
type patientWriter struct {
	w          io.Writer
	controller *http.ResponseController
}

func (p patientWriter) Write(b []byte) (int, error) {
	if err := p.controller.SetWriteDeadline(time.Now().Add(30 * time.Second)); err != nil {
		return 0, err
	}
	return p.w.Write(b)
}

func (s *sender) sendGraph(w io.Writer, q *request, dir string, x *index) error {
	out := tar.NewWriter(w)
	var head bytes.Buffer
	if err := gob.NewEncoder(&head).Encode(x); err != nil {
		return err
	}
	if err := sendBytes(out, indexName, head.Bytes()); err != nil {
		return err
	}
	if q.State && x.HasState {
		sendChunk := func(chunk []byte) error { return sendBytes(out, stateName, chunk) }
		if err := s.log().CopyState(sendChunk); err != nil {
			return err
		}
		if err := sendChunk(nil); err != nil {
			return err
		}
	}
	for _, f := range x.Files {
		if slices.Contains(q.Files, f) {
			continue
		}
		if err := sendFile(out, dir, f); err != nil {
			return err
		}
	}
	return out.Close()
}

func sendBytes(out *tar.Writer, name string, b []byte) error {
	if err := out.WriteHeader(&tar.Header{Name: name, Size: int64(len(b)), Mode: 0o600}); err != nil {
		return err
	}
	_, err := out.Write(b)
	return err
}

func sendFile(out *tar.Writer, dir string, f file) error {
	if err := out.WriteHeader(&tar.Header{Name: f.Name, Size: f.Size, Mode: 0o600}); err != nil {
		return err
	}
	in, err := os.Open(filepath.Join(dir, f.Name))
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // it was only read
	_, err = io.Copy(out, in)
	return err
}

// listFiles returns the files in a folder.
func listFiles(dir string) (files []file, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		info, err := e.Info()
		if err != nil {
			return nil, err
		}
		if info.Mode().IsRegular() {
			files = append(files, file{e.Name(), info.Size(), info.ModTime().UnixNano()})
		}
	}
	return files, nil
}
