// Package declared turns what people declare about flows, owners, descriptions and tags into deltas, and reads it from CSV files.
// docs/guides/correct-lineage.md is the manual.
//
// Each declaration is a contribution of its own, so it has a history, and no scan or run replaces it. A declared flow is lineage like
// any other. Declared owners, descriptions and tags have a rank above all reports (view.Node.ApplyDeclared). A removed flow is left out of
// the rows of the contributions that report it (graph.Removal), so that walks, caches and gateways need not know of it.
package declared

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"headwater/graph"
)

// The maximum lengths of texts, in bytes.
const (
	maxOwner = 256
	maxTag   = 200
	maxText  = 16 << 10
)

// A Change is a declaration about nodes that may have several names, in several regions.
type Change struct {
	graph.Declaration
	// OfAliases and FromAliases are the other names of the data stores of Of and From.
	OfAliases, FromAliases []graph.Name
}

// Check returns an error if a declaration is invalid. It begins with the name of the field in GraphQL.
func Check(d *graph.Declaration) error {
	if err := d.Of.Check(); err != nil {
		return fmt.Errorf("of: %w", err)
	}
	isFlow, isOwner := d.Kind == graph.FlowDeclaration, d.Kind == graph.OwnerDeclaration
	switch {
	case d.Kind < graph.FlowDeclaration || d.Kind > graph.JobDeclaration || d.Action > graph.Withdraw:
		return errors.New("kind: the declaration is of a kind that this version does not know")
	case len(d.Why) > maxText || !utf8.ValidString(d.Why):
		return fmt.Errorf("why: must be text of at most %d bytes", maxText)
	case len(d.Value) > maxText || !utf8.ValidString(d.Value):
		return fmt.Errorf("value: must be text of at most %d bytes", maxText)
	case isFlow:
		return checkFlow(d)
	case d.Kind == graph.JobDeclaration:
		return checkJob(d)
	case !d.From.IsZero():
		return errors.New("from: only a flow has one")
	case d.Kind == graph.TagDeclaration && (d.Tag().Name == "" || len(d.Value) > maxTag || strings.ContainsFunc(d.Value, unicode.IsControl)):
		return fmt.Errorf("value: must be a tag, as name or name=value: one line of at most %d bytes", maxTag)
	case d.Kind == graph.TagDeclaration && d.Action == graph.Declare && strings.Contains(d.Tag().Name, ","):
		return errors.New("value: must be one tag; declare each by itself")
	case isOwner && d.Of.Column != "":
		return errors.New("of: a column has the owners of its data store")
	case isOwner && (d.Value == "" || len(d.Value) > maxOwner || strings.ContainsFunc(d.Value, unicode.IsControl)):
		return fmt.Errorf("value: must be an owner: one line of at most %d bytes", maxOwner)
	case !isOwner && d.Action == graph.Declare && d.Value == "":
		return errors.New("value: must be the description; to have none, remove it")
	}
	return nil
}

func checkFlow(d *graph.Declaration) error {
	switch {
	case d.From.IsZero():
		return errors.New("from: must say where the flow begins")
	case d.From.Check() != nil:
		return fmt.Errorf("from: %w", d.From.Check())
	case d.Of.Kind != graph.DataStoreKind || d.From.Kind != graph.DataStoreKind:
		return errors.New("of, from: a flow connects data stores or columns, not processes")
	case d.Value != "":
		return errors.New("value: a flow has none; give the reason as why")
	case d.Action == graph.Declare && d.From.ID() == d.Of.ID():
		return errors.New("from: is where the flow ends")
	}
	return nil
}

func checkJob(d *graph.Declaration) error {
	switch {
	case d.From.IsZero() && d.Action == graph.Declare:
		return errors.New("from: must be the process whose name the job keeps")
	case d.Of.Kind != graph.ProcessKind || !d.From.IsZero() && (d.From.Kind != graph.ProcessKind || d.From.Check() != nil):
		return errors.New("of, from: only processes can be one job")
	case d.Value != "":
		return errors.New("value: a job has none; give the reason as why")
	case d.From == d.Of:
		return errors.New("from: is the same name")
	}
	return nil
}

// flowOrigin begins the origins of declarations about flows.
const flowOrigin = graph.DeclarationOrigin + "flow-"

// IsAboutFlow reports whether an origin is that of a declaration about a flow.
func IsAboutFlow(origin string) bool { return strings.HasPrefix(origin, flowOrigin) }

// Origin returns the origin of a declaration. Two about one node have the same if they are about the same flow, owner, tag or
// description, so that the later replaces the earlier. resolve returns the node of a name.
func Origin(d *graph.Declaration, resolve func(graph.Name) graph.ID) string {
	prefix, about := graph.DeclarationOrigin+"description-", ""
	switch d.Kind {
	case graph.FlowDeclaration:
		prefix, about = flowOrigin, resolve(d.From).String()
	case graph.JobDeclaration: // it is about names, so they are not resolved
		prefix, about = graph.DeclarationOrigin+"job-", d.Of.ID().String()+d.From.ID().String()
	case graph.OwnerDeclaration:
		prefix, about = graph.DeclarationOrigin+"owner-", strings.ToLower(d.Value)
	case graph.TagDeclaration:
		prefix, about = graph.DeclarationOrigin+"tag-", strings.ToLower(d.Tag().Name)
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%x %s", d.Of.ID().ColumnHash(), about))
	return fmt.Sprintf("%s%x", prefix, sum[:8])
}

// Delta returns the delta of a valid declaration that is made at a time.
func Delta(d graph.Declaration, at int64) graph.Delta {
	delta := graph.Delta{Subject: d.Of.DataStore(), Origin: Origin(&d, graph.Name.ID), Time: at}
	switch {
	case d.Action == graph.Withdraw:
		delta.State = graph.Deleting
		return delta
	case d.Action == graph.Remove && d.Kind == graph.DescriptionDeclaration:
		d.Value = ""
	case d.Action == graph.Declare && d.Kind == graph.FlowDeclaration:
		lineage, sources := &graph.Lineage{Complete: true}, []graph.Source{{Name: d.From}}
		if d.Of.Column == "" {
			lineage.Inputs = sources
		} else {
			lineage.Columns = []graph.ColumnLineage{{Column: d.Of.Column, Inputs: sources}}
		}
		delta.Content.Writes = []graph.Dataset{{Name: delta.Subject, Lineage: lineage}}
	}
	delta.Content.Declaration = &d
	return delta
}
