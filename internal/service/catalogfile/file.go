// Package catalogfile exports the settings in a catalog as YAML, and plans the changes that make a catalog match such a
// file. It does no I/O. Each change is tried on a copy of the catalog, so the catalog's own rules decide what is valid,
// and a file with a mistake is refused before anything has changed.
package catalogfile

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/gateway/core"
	"headwater/graph"
	"headwater/ingest/naming"
)

// A Target is a catalog with the facts about its server that decide what a file means.
type Target struct {
	State *catalog.State
	// Alone is the region of a server without gateways, and otherwise empty.
	Alone string
	// CheckReceiver returns an error unless notifications can be sent to a receiver. Export does not call it.
	CheckReceiver func(name string) error
}

// Most entries of a file are types of package catalog, with the keys of their JSON. The types below take the place of
// those that have numbers for words, or fields that only the server sets.

type node struct {
	// Kind is "job", or else "dataStore" or empty.
	Kind      string `json:"kind"`
	Region    string `json:"region"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

const jobKind = "job"

func exportNode(n catalog.Node) node {
	exported := node{Region: n.Region, Namespace: n.Namespace, Name: n.Name}
	if n.Kind == graph.ProcessKind {
		exported.Kind = jobKind
	}
	return exported
}

// resolve returns the catalog's form of the field "of". The node need not exist, since a new cluster has none.
func (n node) resolve(t Target) (catalog.Node, error) {
	name := graph.Name{Kind: graph.ProcessKind, Region: cmp.Or(n.Region, t.Alone), Namespace: n.Namespace, Name: n.Name}
	if _, ok := t.State.Region(name.Region); !ok {
		return catalog.Node{}, fieldError{"of.region", fmt.Errorf("must name a region, not %.80q", n.Region)}
	}
	switch n.Kind {
	case jobKind:
		return catalog.NodeOf(name), nil
	case "", "dataStore":
		name.Kind = graph.DataStoreKind
		return catalog.NodeOf(naming.Canonical(name)), nil
	}
	return catalog.Node{}, fieldError{"of.kind", fmt.Errorf("must be dataStore or job, not %.80q", n.Kind)}
}

type deadline struct {
	Name     string `json:"name"`
	Of       node   `json:"of"`
	At       string `json:"at"`
	TimeZone string `json:"timeZone"`
	Priority string `json:"priority"`
	Why      string `json:"why"`
}

func exportDeadline(d catalog.Deadline) deadline {
	return deadline{d.Name, exportNode(d.Of), d.At, d.TimeZone, fmt.Sprint("P", d.Priority), d.Why}
}

func (d deadline) set(t Target) (catalog.Change, error) {
	priority, ok := core.ParsePriority(d.Priority)
	if !ok && d.Priority != "" {
		err := fmt.Errorf("must be P0 to P%d, not %.80q", catalog.LowestPriority, d.Priority)
		return nil, fieldError{"priority", err}
	}
	zone := cmp.Or(d.TimeZone, "UTC")
	if _, err := health.LoadZone(zone); err != nil {
		return nil, fieldError{"timeZone", err}
	}
	if _, err := health.ParseSchedule(d.At, zone); err != nil && d.At != "" {
		return nil, fieldError{"at", err}
	}
	of, err := d.Of.resolve(t)
	return catalog.SetDeadline{Deadline: catalog.Deadline{
		Name: d.Name, Of: of, At: d.At, TimeZone: zone, Priority: priority, Why: d.Why,
	}}, err
}

type notification struct {
	Name     string          `json:"name"`
	Of       node            `json:"of"`
	Match    catalog.Pattern `json:"match"`
	Owner    string          `json:"owner"`
	Upstream bool            `json:"upstream"`
	Events   []catalog.Event `json:"events"`
	Receiver string          `json:"receiver"`
}

func exportNotification(r catalog.NotificationRule) notification {
	return notification{r.Name, exportNode(r.Of), r.Match, r.Owner, r.Upstream, r.Events, r.Receiver}
}

func (n notification) set(t Target) (_ catalog.Change, err error) {
	if err := t.CheckReceiver(n.Receiver); err != nil {
		return nil, fieldError{"receiver", err}
	}
	rule := catalog.NotificationRule{
		Name: n.Name, Match: n.Match, Owner: n.Owner, Upstream: n.Upstream, Events: n.Events, Receiver: n.Receiver,
	}
	if n.Events == nil {
		rule.Events = catalog.Events()
	}
	if n.Of != (node{}) {
		rule.Of, err = n.Of.resolve(t)
	}
	return catalog.SetNotificationRule{NotificationRule: rule}, err
}

// A fieldError is a mistake in one field of an entry.
type fieldError struct {
	field string
	error
}

// A place is where a value is in a file. Its line is 0 for an entry that only the catalog has.
type place struct {
	line int
	path string
}

// wrap adds the place to an error.
func (p place) wrap(err error) error {
	if wrong, ok := errors.AsType[fieldError](err); ok {
		p.path += "." + wrong.field
	}
	reason := strings.TrimPrefix(err.Error(), catalog.ErrRefused.Error()+": ")
	if p.line == 0 {
		return fmt.Errorf("%s: %s", p.path, reason)
	}
	return fmt.Errorf("line %d: %s: %s", p.line, p.path, reason)
}
