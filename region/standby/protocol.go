package standby

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"headwater/graph"
	"headwater/region/log"
	"headwater/region/term"
)

// The paths of a [Source]. Requests are POST requests with a gob-encoded request as body.
const (
	// LogPath answers with a gob-encoded log.Segment, once there is a new entry or pollTime has passed. A request for what
	// comes after a position confirms everything up to there.
	LogPath = "/internal/region/v1/standby/log"
	// GraphPath answers with a tar archive: first the gob-encoded index, then those files of it that the standby lacks.
	GraphPath = "/internal/region/v1/standby/graph"
)

// stateHeader has the term.State, in JSON, of the copy that answers a request for the log or the graph.
const stateHeader = "Headwater-Term"

// pollTime is how long a source waits for a new entry.
const pollTime = time.Second

type request struct {
	Region string
	// Standby identifies the standby.
	Standby string
	// From is its state, and Address where it listens. Standbys of a version without terms send neither.
	From    term.State
	Address string
	// After is the newest entry that the standby has durably.
	After graph.LogPosition
	// Files are those of the graph that the standby has.
	Files []file
	// State asks for the state of the log too, because the standby can't get there by the entries.
	State bool
}

// A file is a file of the graph. Files that are equal in all fields have the same content: tables are never modified, and
// their time of modification tells them from those of other stores.
type file struct {
	Name     string
	Size     int64
	Modified int64 // in nanoseconds since 1970
}

// An index describes a copy of the graph.
type index struct {
	// Mark is what the graph contains at least.
	Mark graph.Mark
	// End is the last offset that it may contain.
	End   uint64
	Files []file
	// Records are those of the region's log.
	Records []log.Record
	// HasState is set if the log has a state. If that was asked for, its chunks follow the index, up to an empty one.
	HasState bool
}

// The names in the archive of what is no file of the graph.
const indexName, stateName = "index", "state"

// The folders within the data folder.
const (
	graphDir   = "graph"
	logDir     = "log"
	partialDir = "graph.partial" // a copy of the graph that is not complete
	oldDir     = "graph.old"     // the graph before, while it is replaced
	backupDir  = "graph.copy"    // at the region: the files that are being copied
	asideDir   = "diverged"      // prefix of folders with data that a later term does not continue
	// unconfirmedDir takes the place of asideDir with a Failover. No standby had confirmed what only such a folder has.
	unconfirmedDir = "unconfirmed"
)

// writeError answers a request that failed.
func writeError(w http.ResponseWriter, err error) {
	status := http.StatusServiceUnavailable
	switch {
	case errors.Is(err, log.ErrTrimmed):
		status = http.StatusGone
	case errors.Is(err, log.ErrOtherHistory):
		status = http.StatusConflict
	}
	http.Error(w, err.Error(), status)
}

// responseError returns the error that writeError has sent, or nil.
func responseError(r *http.Response) error {
	if r.StatusCode == http.StatusOK {
		return nil
	}
	defer func() { _ = r.Body.Close() }()
	text, _ := io.ReadAll(io.LimitReader(r.Body, 1<<10)) // the status is enough
	text = bytes.TrimSpace(text)
	switch r.StatusCode {
	case http.StatusGone:
		return fmt.Errorf("%w: %s", log.ErrTrimmed, text)
	case http.StatusConflict:
		return fmt.Errorf("its newest entry %w", log.ErrOtherHistory)
	}
	return fmt.Errorf("%s: %s", r.Status, text)
}

// checkRegion returns an error if a request is meant for another region.
func checkRegion(own, wanted string) error {
	if own != wanted {
		return fmt.Errorf("this is region %q and not %q; is the address right?", own, wanted)
	}
	return nil
}

// serveJSON answers a request of term.Client.Call.
func serveJSON[Q, A any](w http.ResponseWriter, r *http.Request, answer func(Q) (A, error)) {
	var q Q
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(&q); err != nil {
		http.Error(w, fmt.Sprintf("read the request: %v", err), http.StatusBadRequest)
		return
	}
	a, err := answer(q)
	if err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(a) // the client may be gone
}
