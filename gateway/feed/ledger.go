package feed

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
)

// A ledger has the flows of all regions between the names that were reported, as the change stream edits them. Aliases,
// rules and global tables do not change it: they are applied when it connects the nodes of a snapshot.
type ledger struct {
	names nameTable
	flows map[regionLayer][]ledgerFlow
	seed  maphash.Seed
}

type regionLayer struct {
	region string
	layer  graph.Layer
}

// A ledgerFlow refers to names by their numbers.
type ledgerFlow struct {
	from, to, by uint32
	// origin is a hash that tells apart the few contributions of one subject. Its lowest bit is coarseBit.
	origin uint32
}

const coarseBit = 1

func (f ledgerFlow) identity() ledgerFlow {
	f.origin &^= coarseBit
	return f
}

func newLedger() *ledger {
	return &ledger{flows: map[regionLayer][]ledgerFlow{}, seed: maphash.MakeSeed()}
}

func (l *ledger) convert(f *plan.EditedFlow) ledgerFlow {
	origin := uint32(maphash.String(l.seed, f.Contribution.Origin)) &^ coarseBit
	if f.To.Coarse {
		origin |= coarseBit
	}
	number := func(id graph.ID) uint32 { return l.names.number(keyOf(id)) }
	return ledgerFlow{number(f.From), number(f.To.ID), number(f.Contribution.Subject), origin}
}

// add adds flows that the ledger does not have yet.
func (l *ledger) add(region string, flows []plan.EditedFlow) {
	for len(flows) > 0 {
		at := regionLayer{region, flows[0].Layer}
		list := l.flows[at]
		for ; len(flows) > 0 && flows[0].Layer == at.layer; flows = flows[1:] {
			list = append(list, l.convert(&flows[0]))
		}
		l.flows[at] = list
	}
}

// edit applies the edits of one layer. The last edit of a flow decides, so they may begin before the ledger's state.
func (l *ledger) edit(at regionLayer, edits []plan.EditedFlow) {
	edited := map[ledgerFlow]bool{}
	var added []ledgerFlow
	for i := len(edits) - 1; i >= 0; i-- {
		if edits[i].Layer != at.layer {
			continue
		}
		f := l.convert(&edits[i])
		if !edited[f.identity()] && !edits[i].Removed {
			added = append(added, f)
		}
		edited[f.identity()] = true
	}
	if len(edited) == 0 {
		return
	}
	hasEdits := make([]bool, len(l.names.keys))
	for f := range edited {
		hasEdits[f.by] = true
	}
	isEdited := func(f ledgerFlow) bool { return hasEdits[f.by] && edited[f.identity()] }
	l.flows[at] = append(slices.DeleteFunc(l.flows[at], isEdited), added...)
}

// compact drops the names that no flow refers to.
func (l *ledger) compact() {
	old := l.names.keys
	l.names = nameTable{}
	for _, flows := range l.flows {
		for i := range flows {
			f := &flows[i]
			f.from, f.to, f.by = l.names.number(old[f.from]), l.names.number(old[f.to]), l.names.number(old[f.by])
		}
	}
}

// connect returns a snapshot of some nodes with the flows. r needs only the names that the nodes do not list.
func (l *ledger) connect(nodes *snapshot.Nodes, r *resolver) (*snapshot.Snapshot, error) {
	nodeOf, hubs := l.resolveNames(nodes, r)

	type selector = func(*border.Table, string) []border.Member

	// ends returns the node of a name, or some of the members if it is a global table.
	ends := func(name uint32, region string, members selector) (all []snapshot.Node) {
		t := r.table(l.names.keys[name].id())
		if t == nil && nodeOf[name] != snapshot.None {
			return nodeOf[name : name+1]
		}
		if t != nil {
			for _, m := range members(t, region) {
				all = append(all, nodes.Find(r.resolve(m.ID)))
			}
		}
		return slices.DeleteFunc(all, func(n snapshot.Node) bool { return n == snapshot.None })
	}
	count := func(layer graph.Layer) (n int) {
		for at, flows := range l.flows {
			if at.layer == layer {
				n += len(flows)
			}
		}
		return n
	}
	return nodes.Connect(hubs, count, func(layer graph.Layer, add func(from, to, by snapshot.Node, coarse bool)) {
		for at, flows := range l.flows {
			for i := 0; i < len(flows) && at.layer == layer; i++ {
				f := flows[i]
				from, to, by, coarse := nodeOf[f.from], nodeOf[f.to], nodeOf[f.by], f.origin&coarseBit != 0
				if from != snapshot.None && to != snapshot.None {
					add(from, to, by, coarse)
					continue
				}
				for _, from := range ends(f.from, at.region, (*border.Table).ReadBy) {
					for _, to := range ends(f.to, at.region, (*border.Table).WrittenBy) {
						add(from, to, by, coarse)
					}
				}
			}
		}
	})
}

// resolveNames returns the node of each name, and the number of hubs, which follow the nodes.
func (l *ledger) resolveNames(nodes *snapshot.Nodes, r *resolver) ([]snapshot.Node, int) {
	keys := l.names.keys
	nodeOf := make([]snapshot.Node, len(keys))
	var hubs []int
	for i, key := range keys {
		if key.isHub() {
			hubs = append(hubs, i)
		} else {
			nodeOf[i] = nodes.Find(r.resolve(key.id()))
		}
	}
	slices.SortFunc(hubs, func(a, b int) int { return bytes.Compare(keys[a][:], keys[b][:]) })
	for position, name := range hubs {
		nodeOf[name] = snapshot.Node(nodes.Len() + position)
	}
	return nodeOf, len(hubs)
}

// A nameKey is the ID of a data store or process, or a hash of the ID of a hub with hubBits in place of its kind.
type nameKey [16]byte

const hubBits = 3 << 6

func keyOf(id graph.ID) nameKey {
	key := nameKey(id[:16])
	if id.IsHub() {
		key[0] |= hubBits
		binary.BigEndian.PutUint64(key[8:], key.hash()^id.ColumnHash())
	}
	return key
}

func (k nameKey) isHub() bool  { return k[0]&hubBits == hubBits }
func (k nameKey) hash() uint64 { return binary.BigEndian.Uint64(k[8:]) }

func (k nameKey) id() (id graph.ID) {
	copy(id[:], k[:])
	return id
}

// A nameTable numbers names. It is a hash table with linear probing, which unlike a map stores each key only once.
type nameTable struct {
	keys  []nameKey
	slots []uint32 // numbers plus 1; the length is a power of two
}

// slot returns the slot that has a key, or the empty one where it belongs.
func (t *nameTable) slot(key nameKey) *uint32 {
	for i := key.hash(); ; i++ {
		if slot := &t.slots[i&uint64(len(t.slots)-1)]; *slot == 0 || t.keys[*slot-1] == key {
			return slot
		}
	}
}

func (t *nameTable) has(key nameKey) bool { return len(t.slots) > 0 && *t.slot(key) != 0 }

// number returns the number of a name, which it adds if it is new.
func (t *nameTable) number(key nameKey) uint32 {
	if 3*len(t.keys) >= 2*len(t.slots) {
		t.slots = make([]uint32, max(16, 2*len(t.slots)))
		for i, k := range t.keys {
			*t.slot(k) = uint32(i + 1)
		}
	}
	slot := t.slot(key)
	if *slot == 0 {
		t.keys = append(t.keys, key)
		*slot = uint32(len(t.keys))
	}
	return *slot - 1
}
