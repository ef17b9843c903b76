package rpc

import (
	"errors"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	pb "headwater/region/rpc/internal/regionpb"
)

// flowsMessage returns everything of a partial walk but its nodes and gaps.
func flowsMessage(w *walk.PartialWalk) *pb.WalkedFlows {
	hops := 0
	for i := range w.Lists {
		hops += len(w.Lists[i].Hops)
	}
	m := &pb.WalkedFlows{
		Ids: idsBytes(w.IDs), Resolved: idsBytes(w.Resolved), WithoutFlows: idsBytes(w.WithoutFlows),
		Pending: w.Pending, Nested: idsBytes(w.Nested),
		Names: convert(w.Names, func(n view.NodeNames) *pb.NodeNames {
			return &pb.NodeNames{Node: n.Node[:], Names: idsBytes(n.Names), Deleted: n.Deleted}
		}),
		HopFrom: make([]int32, 0, hops), HopTo: make([]int32, 0, hops), HopKey: make([]int32, 0, hops),
		HopKinds: make([]uint32, 0, hops), HopCoarse: make([]bool, 0, hops),
	}
	for i := range w.Keys {
		m.KeySubjects = append(m.KeySubjects, w.Keys[i].Subject[:]...)
		m.KeyOrigins = append(m.KeyOrigins, w.Keys[i].Origin)
	}
	var last walk.ListHop
	for i := range w.Lists {
		l := &w.Lists[i]
		m.ListNode = append(m.ListNode, l.Node)
		m.ListLayer = append(m.ListLayer, uint32(l.Layer))
		m.ListDirection = append(m.ListDirection, uint32(l.Dir))
		m.ListIncludeColumns = append(m.ListIncludeColumns, l.IncludeColumns)
		m.ListCoarseOnly = append(m.ListCoarseOnly, l.CoarseOnly)
		m.ListHops = append(m.ListHops, uint32(len(l.Hops)))
		for _, h := range l.Hops {
			m.HopFrom = append(m.HopFrom, int32(h.From-l.Node))
			m.HopTo = append(m.HopTo, int32(h.To-last.To))
			m.HopKey = append(m.HopKey, int32(h.Contribution-last.Contribution))
			if h.Kinds&graph.FieldsKept != 0 {
				m.FieldsKept = append(m.FieldsKept, uint32(len(m.HopKinds)))
			}
			m.HopKinds = append(m.HopKinds, uint32(h.Kinds&^graph.FieldsKept))
			m.HopCoarse = append(m.HopCoarse, h.Coarse)
			last = h
		}
	}
	return m
}

// errIndex is returned for a message that refers to something that it does not have.
var errIndex = errors.New("malformed response: index out of range")

// parseFlows returns the partial walk that a message has. Its indexes are valid, whatever the message is.
func parseFlows(m *pb.WalkedFlows) (*walk.PartialWalk, error) {
	w := &walk.PartialWalk{
		IDs: parseIDs(m.GetIds()), Resolved: parseIDs(m.GetResolved()), WithoutFlows: parseIDs(m.GetWithoutFlows()),
		Pending: m.GetPending(), Nested: parseIDs(m.GetNested()),
		Names: convert(m.GetNames(), func(n *pb.NodeNames) view.NodeNames {
			return view.NodeNames{Node: parseID(n.Node), Names: parseIDs(n.Names), Deleted: n.Deleted}
		}),
	}
	nodes := uint32(len(w.IDs))
	for _, at := range w.Pending {
		if at >= nodes {
			return nil, errIndex
		}
	}
	subjects := parseIDs(m.GetKeySubjects())
	if len(subjects) > 0 {
		w.Keys = make([]graph.Key, len(subjects))
	}
	for i := range w.Keys {
		w.Keys[i] = graph.Key{Subject: subjects[i], Origin: at(m.KeyOrigins, i)}
	}
	keys := uint32(len(w.Keys))
	hops := make([]walk.ListHop, len(m.GetHopTo()))
	if len(m.GetListNode()) > 0 {
		w.Lists = make([]walk.FlowList, len(m.ListNode))
	}
	var last walk.ListHop
	next := 0 // index of the list's first hop
	for i := range w.Lists {
		l := &w.Lists[i]
		*l = walk.FlowList{
			Node: m.ListNode[i], Layer: graph.Layer(at(m.ListLayer, i)), Dir: graph.Direction(at(m.ListDirection, i)),
			IncludeColumns: at(m.ListIncludeColumns, i), CoarseOnly: at(m.ListCoarseOnly, i),
		}
		count := int(at(m.ListHops, i))
		if l.Node >= nodes || count > len(hops)-next || checkList(l.Layer, l.Dir) != nil {
			return nil, errIndex
		}
		if count == 0 {
			continue
		}
		l.Hops = hops[next : next+count : next+count]
		for j := range l.Hops {
			h := &l.Hops[j]
			*h = walk.ListHop{
				From: l.Node + uint32(at(m.HopFrom, next)), To: last.To + uint32(m.HopTo[next]),
				Contribution: last.Contribution + uint32(at(m.HopKey, next)),
				Kinds:        graph.Kinds(at(m.HopKinds, next)), Coarse: at(m.HopCoarse, next),
			}
			if h.From >= nodes || h.To >= nodes || h.Contribution >= keys {
				return nil, errIndex
			}
			last = *h
			next++
		}
	}
	for _, i := range m.GetFieldsKept() {
		if i >= uint32(len(hops)) {
			return nil, errIndex
		}
		hops[i].Kinds |= graph.FieldsKept
	}
	return w, nil
}

// at returns a value of a column, or zero if the sender does not have the column.
func at[T any](column []T, i int) (v T) {
	if i < len(column) {
		v = column[i]
	}
	return v
}
