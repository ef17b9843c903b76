package index

import (
	"encoding/json"
	"fmt"

	"headwater/graph"
)

// checkpointKey is the name under which the log has the checkpoint, as JSON.
const checkpointKey = "indexes"

// maxSavedBytes limits the state of one index in the log, which is meant for small values. A larger one is rebuilt.
const maxSavedBytes = 4 << 20

// A checkpoint has the indexes that were complete when the region stopped, and says which store they describe.
type checkpoint struct {
	Applied   uint64                `json:"applied"`
	Timeline  uint32                `json:"timeline"`
	Redaction string                `json:"redaction"`
	Indexes   map[string]savedIndex `json:"indexes"`
}

type savedIndex struct {
	Version int             `json:"version"`
	State   json.RawMessage `json:"state"`
}

// readCheckpoint reads the saved indexes. A checkpoint that is damaged or describes another store only costs a scan.
func (r *Runner) readCheckpoint() error {
	o := &r.options
	stored, err := o.Log.Meta(checkpointKey)
	if err != nil {
		return fmt.Errorf("read the saved indexes: %w", err)
	}
	var c checkpoint
	if json.Unmarshal(stored, &c) != nil {
		return nil
	}
	isSameHistory := o.Log.Check(graph.LogPosition{Offset: c.Applied, Timeline: c.Timeline}) == nil
	if isSameHistory && c.Applied == o.Applied && c.Redaction == o.Redaction {
		r.saved = c.Indexes
	}
	return nil
}

// Save stores the complete indexes for the next start. It is called after the last batch.
func (r *Runner) Save() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := checkpoint{
		Applied: r.applied, Timeline: r.options.Log.Position(r.applied).Timeline, Redaction: r.options.Redaction,
		Indexes: map[string]savedIndex{},
	}
	for name, index := range r.indexes {
		if !index.built.done.Load() {
			continue
		}
		state, err := index.Save()
		if err != nil {
			return fmt.Errorf("save the index %q: %w", name, err)
		}
		if len(state) <= maxSavedBytes {
			c.Indexes[name] = savedIndex{index.version, state}
		}
	}
	encoded, err := json.Marshal(c)
	if err != nil {
		return fmt.Errorf("save the indexes: %w", err)
	}
	return r.options.Log.SetMeta(checkpointKey, encoded)
}
