// Package scrub removes the secrets that earlier releases have stored from a data folder, once.
//
// A database keeps overwritten values in its files for an unknown time, so the graph and the log are copied without the secrets
// and then replaced. A crash at any point leaves either the old folder or a complete copy:
//
//  1. [Folder.Copy] writes both to scrubbing/, and renames that to scrubbed/.
//  2. [Install] moves each of them into place, and removes scrubbed/. It runs at every start.
//
// A folder without secrets is only read, and marked as clean.
package scrub

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/ingest/redact"
	"headwater/region/bus"
	"headwater/region/log"
)

const (
	// versionKey is the key under which the log has the redact.Version that all of the folder has passed.
	versionKey = "redacted"
	// remoteSecrets is stored there instead if the graph has secrets and is in NebulaGraph, so that it is not read at each start.
	remoteSecrets = "found by " + redact.Version

	partialDir, completeDir = "scrubbing", "scrubbed"
	graphDir, logDir        = "graph", "log"
	probeFile               = "scrub-probe"

	// batch is how many entries or dead letters are read at a time.
	batch = 1000
)

// Needed reports whether a log, and so its graph, may have secrets. It marks a new log as clean.
func Needed(l *log.Log) (bool, error) {
	if _, last := l.Bounds(); last == 0 {
		return false, markClean(l)
	}
	version, err := l.Meta(versionKey)
	return string(version) != redact.Version, err
}

func markClean(l *log.Log) error { return l.SetMeta(versionKey, []byte(redact.Version)) }

// A Folder is a data folder that is open, and that nothing else uses yet.
type Folder struct {
	Dir, Region string
	Store       *pebble.Store
	Log         *log.Log
	// Remote is set if the graph is in NebulaGraph.
	Remote bool
	Logger *slog.Logger
	// State, unless nil, returns a value of the log's state without its secrets, or nil if it has none.
	State func(key string, value []byte) ([]byte, error)
}

var (
	errPending = errors.New("events with secrets have not been applied yet; the next start removes them")
	errNoLog   = errors.New("the log has been lost; the next start removes the secrets")
	errRemote  = errors.New("the graph is in NebulaGraph, where it is not rewritten; docs/operations/upgrade-from-b410165.md says what to do")
)

// Copy makes a copy without secrets, if the folder has any. The caller then closes the folder and calls Install. After an error the
// folder can be used, and Needed stays true.
func (f Folder) Copy(ctx context.Context) (copied bool, err error) {
	if version, _ := f.Log.Meta(versionKey); f.Remote && string(version) == remoteSecrets { // Needed reports the error
		return false, errRemote
	}
	mark, err := f.Store.Applied(ctx)
	if err != nil {
		return false, err
	}
	// A log that has only lost its end still records whether the folder is clean. Without any log, the graph has to be searched.
	_, last := f.Log.Bounds()
	lost := mark.Position > last
	if lost && last > 0 {
		return false, nil
	}
	if !lost {
		if needed, err := Needed(f.Log); err != nil || !needed {
			return false, err
		}
	}
	if err := f.checkPending(ctx, mark.Position); err != nil {
		return false, err
	}

	f.Logger.Info("searching the folder of an earlier release for secrets; this happens once")
	dump, err := f.Store.Dump()
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, dump.Close()) }()
	restart, err := f.restartEntry(ctx, mark)
	if err != nil {
		return false, err
	}
	chunks, inGraph, err := dump.Rewritten(ctx, pebble.Rewrite{Delta: redact.Delta, Facet: redact.JSON, Stream: restart})
	if err != nil {
		return false, err
	}
	inState, err := f.stateHasSecrets()
	if err != nil {
		return false, err
	}
	letters, err := f.lettersWithSecrets()
	switch {
	case err != nil:
		return false, err
	case !inGraph && !inState && len(letters) == 0:
		return false, markClean(f.Log)
	case lost:
		return false, errNoLog
	case f.Remote:
		return false, errors.Join(errRemote, f.Log.SetMeta(versionKey, []byte(remoteSecrets)))
	}

	if err := checkMovable(f.Dir); err != nil {
		return false, err
	}
	partial := filepath.Join(f.Dir, partialDir)
	if err := os.RemoveAll(partial); err != nil { // an earlier attempt may have crashed
		return false, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(partial)) }()
	store, err := pebble.Open(filepath.Join(partial, graphDir), pebble.Options{Region: f.Region, Import: true, Log: f.Logger})
	if err != nil {
		return false, err
	}
	if err := errors.Join(store.Import(ctx, partialDir, mark, chunks), store.Close()); err != nil {
		return false, err
	}
	if err := f.copyLog(filepath.Join(partial, logDir), mark.Position, letters); err != nil {
		return false, err
	}
	if err := syncDir(partial); err != nil {
		return false, err
	}
	if err := os.Rename(partial, filepath.Join(f.Dir, completeDir)); err != nil {
		return false, err
	}
	f.Logger.Warn("removed secrets that an earlier release had stored; they remain in older backups, so change them")
	return true, nil
}

// restartEntry returns the only entry of the copy's change stream, which is zero if the folder has none.
//
// Names may change, so followers have to read the graph again. They do if they have missed an entry, so one number is left out. The
// epoch stays, or gateways would refuse the region as one with other data.
func (f Folder) restartEntry(ctx context.Context, mark graph.Mark) (plan.StreamEntry, error) {
	last, err := bus.LastCursor(ctx, f.Store)
	if err != nil || last.Sequence == 0 {
		return plan.StreamEntry{}, err
	}
	last.Sequence++
	_, entry := bus.NewEntry(last, mark, time.Now().UnixNano(), nil)
	return entry, nil
}

// checkMovable returns an error if the graph or the log is on another file system than its copy would be.
func checkMovable(dir string) error {
	for _, name := range []string{graphDir, logDir} {
		sub := filepath.Join(dir, name)
		if info, err := os.Lstat(sub); err != nil || !info.IsDir() {
			return errors.Join(err, fmt.Errorf("%s is a link, which a copy cannot replace", sub))
		}
		probe, moved := filepath.Join(dir, probeFile), filepath.Join(sub, probeFile)
		if err := os.WriteFile(probe, nil, 0o644); err != nil {
			return err
		}
		if err := os.Rename(probe, moved); err != nil {
			return errors.Join(fmt.Errorf("a copy cannot replace %s: %w", sub, err), os.Remove(probe))
		}
		if err := os.Remove(moved); err != nil {
			return err
		}
	}
	return nil
}

// checkPending returns errPending if an entry after an offset has secrets, which it would bring into the graph.
func (f Folder) checkPending(ctx context.Context, applied uint64) error {
	for _, last := f.Log.Bounds(); applied < last; {
		entries, err := f.Log.Read(ctx, applied+1, batch, 4<<20)
		if err != nil {
			return err
		}
		for _, e := range entries {
			for _, d := range e.Deltas {
				if hasSecrets(d) {
					return errPending
				}
			}
			applied = e.Offset
		}
	}
	return nil
}

func hasSecrets(d graph.Delta) bool {
	clean := redact.Delta(d)
	return !bytes.Equal(graph.AppendDelta(nil, &d), graph.AppendDelta(nil, &clean))
}

func (f Folder) stateHasSecrets() (found bool, err error) {
	if f.State == nil {
		return false, nil
	}
	state := f.Log.BeginReading()
	state.Scan("", "\xff", func(key string, value []byte) bool {
		value, err = f.State(key, value)
		found = value != nil
		return !found && err == nil
	})
	return found, errors.Join(err, state.Err())
}

// lettersWithSecrets returns the dead letters that have secrets, without these.
func (f Folder) lettersWithSecrets() (cleaned []log.DeadLetter, err error) {
	for after := ""; ; {
		letters, err := f.Log.DeadLetters(after, batch)
		if err != nil || len(letters) == 0 {
			return cleaned, err
		}
		for _, d := range letters {
			clean := d
			clean.Reason, clean.Body, clean.Delta = redact.Text(d.Reason), redact.Message(d.Body), redact.Delta(d.Delta)
			if clean.Reason != d.Reason || !bytes.Equal(clean.Body, d.Body) || hasSecrets(d.Delta) {
				cleaned = append(cleaned, clean)
			}
			after = d.ID
		}
	}
}

// copyLog copies the log without the entries that have been applied, and marks the copy as clean. letters replace dead letters.
func (f Folder) copyLog(dir string, applied uint64, letters []log.DeadLetter) error {
	for _, d := range letters {
		if err := f.Log.AddDeadLetter(d); err != nil {
			return err
		}
	}
	dump, err := f.Log.Dump(applied)
	if err != nil {
		return err
	}
	options := log.Options{Log: f.Logger}
	if err := errors.Join(log.Import(dir, options, dump.Rewritten(f.State)), dump.Close()); err != nil {
		return err
	}
	l, err := log.Open(dir, options)
	if err != nil {
		return err
	}
	return errors.Join(markClean(l), l.Close())
}

// Install replaces the graph and the log of a closed folder by their copies, if these are complete.
func Install(dir string) error {
	complete := filepath.Join(dir, completeDir)
	if _, err := os.Stat(complete); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := syncDir(dir); err != nil { // the copy is durable before anything is removed
		return err
	}
	for _, name := range []string{graphDir, logDir} {
		from, to := filepath.Join(complete, name), filepath.Join(dir, name)
		if _, err := os.Stat(from); errors.Is(err, fs.ErrNotExist) {
			continue // it was moved before a crash
		}
		// A folder that is a link or a mount point cannot be replaced; Copy has checked that.
		if err := os.RemoveAll(to); err != nil {
			return err
		}
		if err := os.Rename(from, to); err != nil {
			return err
		}
	}
	return errors.Join(syncDir(dir), os.Remove(complete))
}

func syncDir(dir string) error {
	d, err := vfs.Default.OpenDir(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
