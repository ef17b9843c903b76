package rpc

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	pb "headwater/region/rpc/internal/regionpb"
)

// textColumns is how many texts a node has in columns of a message.
const textColumns = 11

// textsOf returns the texts of a node that have a column, and columnsOf their columns, in the same order. field is the
// node's Column, or an empty one.
func textsOf(n *view.Node, field *graph.Field) [textColumns]*string {
	return [textColumns]*string{
		&n.Name.Region, &n.Name.Namespace, &n.Name.Name, &n.Name.Column,
		&n.Facts.Kind, &n.Facts.Platform, &n.Facts.URL, &n.Facts.Display,
		&field.Path, &field.Type, &field.Description,
	}
}

func columnsOf(m *pb.Nodes) [textColumns]*[]uint32 {
	return [textColumns]*[]uint32{
		&m.Region, &m.Namespace, &m.Name, &m.Column,
		&m.Type, &m.Platform, &m.Url, &m.Display,
		&m.ColumnPath, &m.ColumnType, &m.ColumnDescription,
	}
}

// A nodeEncoder builds a message of nodes. The zero value is ready for use.
type nodeEncoder struct {
	message *pb.Nodes // nil while there are none
	texts   map[string]uint32
	columns [textColumns]*[]uint32
	count   uint32
}

func nodesMessage(nodes []view.Node) *pb.Nodes {
	var e nodeEncoder
	for i := range nodes {
		e.add(&nodes[i])
	}
	return e.message
}

// add adds a node. The message may refer to its slices and maps.
func (e *nodeEncoder) add(n *view.Node) {
	if e.message == nil {
		e.message, e.texts = &pb.Nodes{}, map[string]uint32{}
		e.columns = columnsOf(e.message)
	}
	m := e.message
	m.Ids = append(m.Ids, n.ID[:]...)
	m.Kind = append(m.Kind, uint32(n.Name.Kind))
	field := n.Column
	if field == nil {
		field = &graph.Field{}
	}
	for i, text := range textsOf(n, field) {
		var index uint32
		if *text != "" {
			if index = e.texts[*text]; index == 0 {
				m.Texts = append(m.Texts, *text)
				index = uint32(len(m.Texts))
				e.texts[*text] = index
			}
		}
		*e.columns[i] = append(*e.columns[i], index)
	}
	m.ColumnOrdinal = append(m.ColumnOrdinal, int64(field.Ordinal))
	m.InSchema = append(m.InSchema, n.Column != nil)
	m.Updated = append(m.Updated, n.Updated)
	m.Deleted = append(m.Deleted, n.Deleted)
	m.Stamp = append(m.Stamp, n.Stamp)
	if f := &n.Facts; len(f.Description)+len(f.Owners)+len(f.Tags)+len(f.Columns)+len(f.Deleted)+len(n.Fields) > 0 || n.Irregular ||
		len(n.Aliases)+len(n.Observed)+len(n.Partitions)+len(n.Declared)+len(n.Environment) > 0 || n.Reports != nil {
		m.Details = append(m.Details, &pb.NodeDetails{
			Node: e.count, Description: f.Description, Owners: f.Owners, Tags: convert(f.Tags, tagMessage),
			Columns: convert(f.Columns, fieldMessage), DeletedFacts: f.Deleted, Aliases: convert(n.Aliases,
				nameMessage),
			Observed: n.Observed, Partitions: convert(n.Partitions, partitionMessage), Declared: convert(n.Declared, declaredMessage),
			Reports: reportsMessage(n.Reports), Environment: n.Environment, Irregular: n.Irregular, Fields: convert(n.Fields, fieldMessage),
		})
	}
	e.count++
}

func reportsMessage(r *view.Reports) []byte {
	if r == nil {
		return nil
	}
	var b bytes.Buffer
	_ = gob.NewEncoder(&b).Encode(r) // it has only lists, strings and numbers
	return b.Bytes()
}

// parseNodes returns the nodes that a message has. It uses the memory of a slice that is no longer needed.
func parseNodes(m *pb.Nodes, memory []view.Node) ([]view.Node, error) {
	if m == nil {
		return nil, nil
	}
	count := len(m.Ids) / idSize
	nodes := slices.Grow(memory[:0], count)[:count]
	clear(nodes)
	fields := make([]graph.Field, count)
	columns := columnsOf(m)
	for i := range nodes {
		n := &nodes[i]
		n.ID, n.Name.Kind = parseID(m.Ids[i*idSize:]), graph.Kind(at(m.Kind, i))
		n.Updated, n.Deleted, n.Stamp = at(m.Updated, i), at(m.Deleted, i), at(m.Stamp, i)
		for j, text := range textsOf(n, &fields[i]) {
			switch index := at(*columns[j], i); {
			case index > uint32(len(m.Texts)):
				return nil, errIndex
			case index > 0:
				*text = m.Texts[index-1]
			}
		}
		if at(m.InSchema, i) {
			n.Column = &fields[i]
			n.Column.Ordinal = int(at(m.ColumnOrdinal, i))
		}
	}
	for _, d := range m.Details {
		if int(d.Node) >= len(nodes) {
			return nil, errIndex
		}
		n := &nodes[d.Node]
		n.Facts.Description, n.Facts.Owners, n.Facts.Deleted = d.Description, d.Owners, d.DeletedFacts
		n.Facts.Tags, n.Facts.Columns = convert(d.Tags, parseTag), convert(d.Columns, parseField)
		n.Fields = convert(d.Fields, parseField)
		n.Aliases, n.Observed, n.Environment = convert(d.Aliases, parseName), d.Observed, d.Environment
		n.Partitions, n.Declared = convert(d.Partitions, parsePartition), convert(d.Declared, parseDeclared)
		n.Irregular = d.Irregular
		if len(d.Reports) > 0 {
			if err := gob.NewDecoder(bytes.NewReader(d.Reports)).Decode(&n.Reports); err != nil {
				return nil, fmt.Errorf("the reports of %s: %w", n.Name, err)
			}
		}
	}
	return nodes, nil
}
