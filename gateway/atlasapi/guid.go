package atlasapi

import (
	"encoding/hex"
	"fmt"
	"strings"

	"headwater/graph"
)

// A key identifies an entity: a node, or a step.
//
// In Atlas a process stands between any two data sets. A step is such an entity for flows that no process of the graph can stand
// for: those into a column, since a process would connect all its columns with each other, and those that a data store reports itself.
type key struct {
	node graph.ID
	// by is zero, or the subject that reports a step into node.
	by graph.ID
}

func (k key) isStep() bool { return !k.by.IsZero() }

// isProcess reports whether Atlas takes the entity for a process.
func (k key) isProcess() bool { return k.isStep() || k.node.Kind() == graph.ProcessKind }

// guid returns the GUID of an entity: the bytes of the node's ID in the form of a UUID. Those of columns and steps are longer.
func (k key) guid() string {
	id := k.node
	s := fmt.Sprintf("%x-%x-%x-%x-%x", id[:4], id[4:6], id[6:8], id[8:10], id[10:16])
	if id.IsColumn() || k.isStep() {
		s += fmt.Sprintf("-%x", id[16:])
	}
	if k.isStep() {
		s += fmt.Sprintf("-%x", k.by[:16])
	}
	return s
}

func parseGUID(guid string) (k key, ok bool) {
	b, err := hex.DecodeString(strings.ReplaceAll(guid, "-", ""))
	copy(k.by[:16], b[copy(k.node[:], b):])
	valid := func(id graph.ID) bool { return id.Kind() == graph.DataStoreKind || id.Kind() == graph.ProcessKind }
	return k, err == nil && valid(k.node) && (!k.isStep() || valid(k.by)) && strings.EqualFold(k.guid(), guid)
}
