package export

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph/pebble/disk"
	"headwater/ingest/atlas"
)

type object = map[string]any

// The keys of an index.
const (
	// stubPrefix and a GUID have the stub of an entity.
	stubPrefix = "stub/"
	// livePrefix, a type and a qualified name have the stub of the entity with this name that is not deleted.
	livePrefix = "live/"
	// listedPrefix and a GUID mark an entity that the archive says it has.
	listedPrefix = "listed/"
	// childPrefix, the GUID of a process and a number have a record that belongs to the process.
	childPrefix = "child/"
	// recordPrefix, a stage and a number have a record that becomes a message.
	recordPrefix = "record/"
)

// The stages, in the order of their messages.
const (
	deletedStage = iota
	dataStoreStage
	processStage
)

// A record is an entry of an archive.
type record struct {
	Entry    string
	Entity   object
	Referred object
}

// A stub is what a reference to an entity needs.
type stub struct {
	Names   object
	Deleted bool
	Updated float64
}

// An index has the entities of an archive on disk. Its first error stays in err, and makes all that follows do nothing.
type index struct {
	dir      string
	db       *pebble.DB
	entities int
	err      error
}

func openIndex() (*index, error) {
	dir, err := os.MkdirTemp("", "headwater-atlas-")
	if err != nil {
		return nil, err
	}
	db, err := disk.Open(dir, &pebble.Options{DisableWAL: true}, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	return &index{dir: dir, db: db}, nil
}

func (x *index) close() error { return errors.Join(x.db.Close(), os.RemoveAll(x.dir)) }

func (x *index) set(key string, v any) {
	if x.err != nil {
		return
	}
	var value []byte
	if value, x.err = json.Marshal(v, lenient); x.err == nil {
		x.err = x.db.Set([]byte(key), value, pebble.NoSync)
	}
}

func (x *index) get(key string, v any) bool {
	value, closer, err := x.db.Get([]byte(key))
	if errors.Is(err, pebble.ErrNotFound) {
		return false
	}
	if err == nil {
		err = errors.Join(json.Unmarshal(value, v, lenient), closer.Close())
	}
	x.err = cmp.Or(x.err, err)
	return err == nil
}

// each calls f with the values whose keys have a prefix, until either fails.
func each[T any](x *index, prefix string, f func(T) error) error {
	it, err := x.db.NewIter(&pebble.IterOptions{LowerBound: []byte(prefix), UpperBound: []byte(prefix + "\xff")})
	if err != nil {
		return err
	}
	for it.First(); it.Valid() && err == nil && x.err == nil; it.Next() {
		var v T
		if err = json.Unmarshal(it.Value(), &v, lenient); err == nil {
			err = f(v)
		}
	}
	return errors.Join(cmp.Or(err, x.err), it.Close())
}

func (x *index) expect(guid string) { x.set(listedPrefix+guid, guid) }

// missing counts the entities that are expected but not there.
func (x *index) missing() (n int, first string, err error) {
	err = each(x, listedPrefix, func(guid string) error {
		if !x.get(stubPrefix+guid, &stub{}) {
			n, first = n+1, cmp.Or(first, guid)
		}
		return nil
	})
	return n, first, err
}

// mainEntity returns the entity that an entry is about, or nil.
func mainEntity(entry object) object {
	if e := member(entry, "entity"); text(e, "typeName") != "" {
		return e
	}
	if text(entry, "typeName") != "" {
		return entry
	}
	return nil
}

// add adds an entry that has an entity.
func (x *index) add(name string, entry object) {
	r := record{Entry: name, Entity: mainEntity(entry), Referred: member(entry, "referredEntities")}
	e, typeName := r.Entity, text(r.Entity, "typeName")
	x.addStub(e, isDeleted(e))
	for _, referred := range r.Referred {
		referred, _ := referred.(object)
		// Lineage passes through the columns of a deleted table, but a column that was removed from a table is gone.
		x.addStub(referred, isDeleted(referred) && !isDeleted(e))
	}
	x.entities++
	stage := dataStoreStage
	switch process := guidOf(e, "query", "process"); {
	case process != "" && (strings.HasSuffix(typeName, "_column_lineage") || strings.HasSuffix(typeName, "_execution")):
		x.set(fmt.Sprintf("%s%s/%012d", childPrefix, process, x.entities), r)
		return
	case attribute(e, "inputs") != nil || attribute(e, "outputs") != nil:
		stage = processStage
	case isDeleted(e):
		stage = deletedStage
	}
	x.set(fmt.Sprintf("%s%d/%012d", recordPrefix, stage, x.entities), r)
}

// addStub adds the stub of an entity, from which it removes the relationships that are not needed: a table lists all its readers.
func (x *index) addStub(e object, deleted bool) {
	maps.DeleteFunc(member(e, "relationshipAttributes"), func(name string, _ any) bool { return !slices.Contains(references, name) })
	s := stub{Names: object{}, Deleted: deleted}
	s.Updated, _ = e["updateTime"].(float64)
	for _, name := range []string{"qualifiedName", "name", "path", "topic", "temporary"} {
		if v := member(e, "attributes")[name]; v != nil {
			s.Names[name] = v
		}
	}
	x.set(stubPrefix+text(e, "guid"), s)
	if key := liveKey(e); !isDeleted(e) && !strings.HasSuffix(text(e, "typeName"), "_column") {
		x.set(key, s)
	}
}

func liveKey(e object) string {
	return livePrefix + text(e, "typeName") + "/" + text(member(e, "attributes"), "qualifiedName")
}

// references are the attributes with references that package atlas follows.
var references = []string{"inputs", "outputs", "columns", "partitionKeys", "sd", "table", "query", "process", "columnLineages", "hiveDb"}

// messages passes the messages to a receiver. whole is set if nothing is missing from the archive.
func (x *index) messages(ctx context.Context, to Receiver, whole bool) error {
	send := func(r record) error {
		if isDeleted(r.Entity) {
			var live stub
			deleted, _ := r.Entity["updateTime"].(float64)
			if x.get(liveKey(r.Entity), &live) && live.Updated <= deleted {
				return nil // the deletion would hit the table that has the name now
			}
			r.Referred = nil
		}
		if err := cmp.Or(ctx.Err(), x.addChildren(&r)); err != nil {
			return err
		}
		x.resolve(r.Entity, r.Referred)
		for _, e := range r.Referred {
			e, _ := e.(object)
			x.resolve(e, r.Referred)
		}
		entity := object{"entity": r.Entity, "referredEntities": r.Referred}
		body, err := json.Marshal(object{"type": atlas.ImportType, "entity": entity}, lenient, json.Deterministic(true))
		if err = cmp.Or(err, x.err); err != nil {
			return err
		}
		return to.Message(r.Entry, body)
	}
	if err := each(x, recordPrefix, send); err != nil || !whole {
		return err
	}
	// An export that began at a column has the lineage of columns without its process.
	return each(x, childPrefix, func(r record) error {
		if x.get(stubPrefix+guidOf(r.Entity, "query", "process"), &stub{}) {
			return nil
		}
		return send(r)
	})
}

// addChildren adds to the record of a process the lineage of its columns, and its last execution.
func (x *index) addChildren(r *record) error {
	var last object
	add := func(e object) {
		if r.Referred == nil {
			r.Referred = object{}
		}
		r.Referred[text(e, "guid")] = e
	}
	err := each(x, childPrefix+text(r.Entity, "guid")+"/", func(child record) error {
		ended, _ := attribute(child.Entity, "endTime").(float64)
		if before, _ := attribute(last, "endTime").(float64); !strings.HasSuffix(text(child.Entity, "typeName"), "_execution") {
			add(child.Entity)
		} else if ended >= before {
			last = child.Entity
		}
		return nil
	})
	if last != nil {
		add(last)
	}
	return err
}

// resolve adds to the references of an entity what the message does not have: the names, and whether they are deleted.
func (x *index) resolve(e, referred object) {
	for _, attributes := range []object{member(e, "attributes"), member(e, "relationshipAttributes")} {
		for _, name := range references {
			list, ok := attributes[name].([]any)
			if !ok {
				list = []any{attributes[name]}
			}
			for _, ref := range list {
				ref, _ := ref.(object)
				var s stub
				if guid := text(ref, "guid"); guid == "" || referred[guid] != nil || !x.get(stubPrefix+guid, &s) {
					continue
				}
				if ref["entityStatus"] == "DELETED" && !s.Deleted {
					delete(ref, "relationshipStatus")
				}
				ref["uniqueAttributes"], ref["updateTime"], ref["entityStatus"] = s.Names, s.Updated, "ACTIVE"
				if s.Deleted {
					ref["entityStatus"] = "DELETED"
				}
			}
		}
	}
}

func isDeleted(e object) bool { return e["status"] == "DELETED" }

// attribute returns an attribute or a relationship attribute, or nil.
func attribute(e object, name string) any {
	if v := member(e, "attributes")[name]; v != nil {
		return v
	}
	return member(e, "relationshipAttributes")[name]
}

// guidOf returns the GUID that the first of some attributes refers to.
func guidOf(e object, names ...string) string {
	for _, name := range names {
		if ref, ok := attribute(e, name).(object); ok {
			return text(ref, "guid")
		}
	}
	return ""
}

func text(o object, name string) string {
	s, _ := o[name].(string)
	return s
}

func member(o object, name string) object {
	m, _ := o[name].(object)
	return m
}
