package standby

import (
	"archive/tar"
	"context"
	"crypto/rand"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/graph"
	"headwater/region/term"
)

// copyGraph replaces the standby's graph by a copy of the region's. The caller holds s.copying. withState is set if
// the log is not being followed meanwhile, and may have to skip entries: their changes of the state are then missing.
func (s *Standby) copyGraph(ctx context.Context, from upstream, withState bool) error {
	began := time.Now()
	current := filepath.Join(s.o.Dir, graphDir)
	files, err := listFiles(current)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("%w: %w", errDisk, err)
	}
	body, sender, err := s.call(ctx, from, GraphPath, request{Files: files, State: withState})
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }() // it has been read
	in := tar.NewReader(body)
	if h, err := in.Next(); err != nil || h.Name != indexName {
		return fmt.Errorf("copy the region's graph: unexpected response: %w", err)
	}
	var x index
	if err := gob.NewDecoder(in).Decode(&x); err != nil {
		return fmt.Errorf("copy the region's graph: %w", err)
	}
	if withState {
		if err := s.receiveState(in, &x, from, sender); err != nil {
			return fmt.Errorf("copy the state of the region's log: %w", err)
		}
	}
	partial := filepath.Join(s.o.Dir, partialDir)
	bytes, err := receive(in, x.Files, files, current, partial)
	if err != nil {
		return fmt.Errorf("copy the region's graph: %w", err)
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.checkSender(from, sender); err != nil {
		return err
	}
	switch first, last := s.log.Load().Bounds(); {
	case x.Mark.Position+1 < first:
		return fmt.Errorf("the region's graph is at %d, behind the copy at %d", x.Mark.Position, first-1)
	case x.HasState && !withState && last < x.Mark.Position:
		return fmt.Errorf("the copy of the log is at %d, and has to reach the graph at %d first", last, x.Mark.Position)
	}
	if err := s.replaceGraph(&x, sender); err != nil {
		return fmt.Errorf("%w: %w", errDisk, err)
	}
	s.o.Log.Info("copied the region's graph", "region", s.o.Region, "position", x.Mark.Position, "bytes", bytes, "took", time.Since(began).Round(time.Millisecond))
	return nil
}

// receiveState replaces the state of the standby's log by the one in an archive. That may be ahead of the graph; the entries in
// between change nothing when they arrive.
func (s *Standby) receiveState(in *tar.Reader, x *index, from upstream, sender term.State) error {
	for x.HasState {
		if h, err := in.Next(); err != nil || h.Name != stateName {
			return fmt.Errorf("unexpected response: %w", err)
		}
		chunk, err := io.ReadAll(in)
		if err != nil || len(chunk) == 0 {
			return err
		}
		s.writing.Lock()
		if err = s.checkSender(from, sender); err == nil {
			err = s.log.Load().ApplyState(chunk)
		}
		s.writing.Unlock()
		if err != nil {
			return err
		}
	}
	return nil
}

// receive creates a folder with all files. Those that are in the current one already are linked, the others are in the
// archive. It returns how many bytes it has received.
func receive(in *tar.Reader, all, have []file, current, dir string) (received int64, err error) {
	if err := os.RemoveAll(dir); err != nil {
		return 0, err
	}
	if err := os.Mkdir(dir, 0o755); err != nil {
		return 0, err
	}
	for _, f := range all {
		if !filepath.IsLocal(f.Name) || filepath.Base(f.Name) != f.Name {
			return received, fmt.Errorf("the file name %q is not allowed", f.Name)
		}
		to := filepath.Join(dir, f.Name)
		if slices.Contains(have, f) {
			if err := os.Link(filepath.Join(current, f.Name), to); err != nil {
				return received, err
			}
			continue
		}
		h, err := in.Next()
		if err != nil || h.Name != f.Name {
			return received, fmt.Errorf("%s is missing: %w", f.Name, err)
		}
		if err := writeFile(in, to, f); err != nil {
			return received, err
		}
		received += f.Size
	}
	if _, err := in.Next(); !errors.Is(err, io.EOF) {
		return received, fmt.Errorf("the archive has no end: %w", err)
	}
	return received, syncDir(dir)
}

func writeFile(in io.Reader, name string, f file) error {
	out, err := os.Create(name)
	if err != nil {
		return err
	}
	n, err := io.Copy(out, in)
	if err == nil {
		err = out.Sync()
	}
	if err = errors.Join(err, out.Close()); err != nil {
		return err
	}
	if n != f.Size {
		return fmt.Errorf("%s has %d bytes, not %d", f.Name, n, f.Size)
	}
	modified := time.Unix(0, f.Modified)
	return os.Chtimes(name, modified, modified)
}

// replaceGraph makes a complete copy the standby's graph, and trims the log.
func (s *Standby) replaceGraph(x *index, sender term.State) error {
	// After a crash either graph may be in place.
	if err := s.term.Update(func(t *term.State) { t.GraphEnd = max(t.GraphEnd, x.End) }); err != nil {
		return err
	}
	l := s.log.Load()
	current, old := filepath.Join(s.o.Dir, graphDir), filepath.Join(s.o.Dir, oldDir)
	if err := os.Rename(current, old); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := os.Rename(filepath.Join(s.o.Dir, partialDir), current); err != nil {
		return err
	}
	if err := syncDir(s.o.Dir); err != nil {
		return err
	}
	if err := s.term.Update(func(t *term.State) { adopt(t, sender); t.GraphEnd = x.End }); err != nil {
		return err
	}
	if err := l.SetRecords(x.Records); err != nil {
		return err
	}
	position := x.Mark.Position
	// If the log ends before the graph, as at first, it continues after the graph.
	if err := l.Advance(position); err != nil {
		return err
	}
	if err := l.SetMeta(basePosition, strconv.AppendUint(nil, position, 10)); err != nil {
		return err
	}
	if err := l.Trim(position); err != nil {
		return err
	}
	s.mu.Lock()
	s.base, s.hasBase, s.copiedAt = x.Mark, true, time.Now()
	s.mu.Unlock()
	return os.RemoveAll(old)
}

// linkGraph is Graph.Backup for a standby, whose graph is never modified.
func (s *Standby) linkGraph(dir string) (graph.Mark, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	current := filepath.Join(s.o.Dir, graphDir)
	files, err := listFiles(current)
	if err == nil {
		_, err = receive(tar.NewReader(http.NoBody), files, files, current, dir)
	}
	return graph.Mark{Position: s.Status().Graph}, err
}

// setAside moves the graph and the log to a folder of their own, and begins an empty copy.
func (s *Standby) setAside() (err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("%w: %w", errDisk, err)
		}
	}()
	s.copying.Lock()
	defer s.copying.Unlock()
	s.writing.Lock()
	defer s.writing.Unlock()
	end := s.log.Load().End()
	prefix := asideDir
	if s.election != nil {
		// Nobody watches these takeovers, so copies of the whole graph must not pile up.
		prefix = unconfirmedDir
		if err := removeWithPrefix(s.o.Dir, prefix+"-term-"); err != nil {
			return err
		}
	}
	aside, err := os.MkdirTemp(s.o.Dir, fmt.Sprintf("%s-term-%d-", prefix, s.term.State().LogTerm))
	if err != nil {
		return err
	}
	// The empty copy must not be taken for this one.
	if err := errors.Join(s.term.Update(func(t *term.State) { t.ID = rand.Text() }), s.Close()); err != nil {
		return err
	}
	for _, name := range []string{graphDir, logDir} {
		if err := os.Rename(filepath.Join(s.o.Dir, name), filepath.Join(aside, name)); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	if err := errors.Join(syncDir(aside), syncDir(s.o.Dir)); err != nil {
		return err
	}
	l, err := s.o.openLog()
	if err != nil {
		return err
	}
	s.log.Store(l)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.base, s.hasBase = graph.Mark{}, false
	s.o.Log.Warn(errLeftBehind.Error()+"; it is kept, and `headwater serve --data` opens it. Copying the region again",
		"region", s.o.Region, "position", end.String(), "kept", aside)
	return nil
}

// removeWithPrefix removes the entries of a folder whose names have a prefix.
func removeWithPrefix(dir, prefix string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), prefix) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
		}
	}
	return err
}

// Recover completes the replacement of a graph that a crash has interrupted. It must be called before a region is started
// on the folder of a standby.
func Recover(dir string) error {
	current, old := filepath.Join(dir, graphDir), filepath.Join(dir, oldDir)
	if _, err := os.Stat(old); err != nil {
		return nil // none was being replaced
	}
	if _, err := os.Stat(current); errors.Is(err, os.ErrNotExist) {
		return os.Rename(old, current)
	}
	return os.RemoveAll(old)
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
