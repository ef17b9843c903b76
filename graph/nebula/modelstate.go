package nebula

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
)

// modelVersion is the version of the rules by which the model is written. Raising it rebuilds the model of every
// space once. Version 1 had no modelState.
const modelVersion = 2

// A modelState is what the directory knows about the model, besides the queue and the redo log.
type modelState struct {
	Version int
	// Queued is the revision up to which changes have been added to the queue, and Complete the one up to which they
	// have all left it. Both are 0 when a rebuild begins.
	Queued, Complete uint64
	// Distrust is set while a rebuild may find any rows in the space; see modelUpdate.
	Distrust bool
	// Step is the ordinal of the last entry of the redo log, and StepNodes are the nodes that it updates.
	Step      uint64
	StepNodes []graph.ID
	// Unsettled are the nodes of interrupted steps, sorted. A statement of such a step can still arrive and undo a
	// later one, so they are updated again when that is no longer possible.
	Unsettled []graph.ID
	// UnsettledAfter was Complete when the first of these steps was interrupted.
	UnsettledAfter uint64
	// Inherited are the changes that a former writer may have been writing; see modelinherit.go.
	Inherited revisions
}

// revisions are a range of them. The zero value is empty.
type revisions struct{ After, Through uint64 }

// safeRevision returns the revision up to which the model has all changes, and no late statement can undo one.
func (s *modelState) safeRevision() uint64 {
	safe := s.Complete
	if len(s.Unsettled) > 0 {
		safe = min(safe, s.UnsettledAfter)
	}
	if s.Inherited.Through > 0 {
		safe = min(safe, s.Inherited.After)
	}
	return safe
}

// saveModelState durably replaces the state, atomically with other private entries.
func (e *engine) saveModelState(state modelState, entries ...pebble.LocalEntry) error {
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).Encode(state); err != nil {
		return err
	}
	entries = append(entries, pebble.LocalEntry{Key: []byte(privateModelState), Value: encoded.Bytes()})
	if err := e.dir.SetPrivate(entries); err != nil {
		return err
	}
	e.model.state = state
	return nil
}

// loadModelState reads the state and the redo log from the directory, unless that has been done.
func (e *engine) loadModelState() error {
	m := &e.model
	if m.state.Version == modelVersion {
		return nil
	}
	if err := m.redo.load(e.dir, privateModelRedo); err != nil {
		return err
	}
	var state modelState
	for entry, err := range e.dir.Private([]byte(privateModelState), nil) {
		if err != nil {
			return err
		}
		if err := gob.NewDecoder(bytes.NewReader(entry.Value)).Decode(&state); err != nil {
			return fmt.Errorf("state of the model: %w: %w", err, graph.ErrFormat)
		}
	}
	m.state = state
	return nil
}

// recoverModel makes sure that the space has all steps that the directory has logged. If the directory can't account
// for what the space has, it begins a rebuild.
func (e *engine) recoverModel(ctx context.Context, s *pebble.Store) error {
	m := &e.model
	if err := e.loadModelState(); err != nil {
		return err
	}
	stored, lastStep, err := e.readModelProgress(ctx)
	if err != nil {
		return err
	}
	switch inherited, err := e.inheritModel(ctx, s, stored.revision, lastStep); {
	case err != nil:
		return err
	case inherited:
		m.revision.Store(stored.revision)
		return e.writeModelProgress(ctx, true)
	}
	canReplay := false
	for _, b := range m.redo.batches {
		lastStep = max(lastStep, b.ordinal)
		canReplay = canReplay || b.ordinal == stored.redo+1
	}

	// Another release or another directory may have written to the space, also after the state was saved.
	state := m.state
	foreign := state.Version != modelVersion || lastStep > state.Step || stored.revision > state.Queued
	behind := stored.redo < state.Step
	switch {
	case foreign || behind && !canReplay:
		state = modelState{Version: modelVersion, Step: lastStep, Unsettled: state.Unsettled}
		state.Distrust = stored != modelProgress{}
		if state.Distrust {
			e.opts.Log.Info("rebuilding the tags and edges for users in the background", "region", e.opts.Region)
		}
	case behind:
		if len(state.Unsettled) == 0 {
			state.UnsettledAfter = state.Complete
		}
		state.Unsettled = graph.SortedSet(slices.Concat(state.Unsettled, state.StepNodes))
	default:
		m.revision.Store(state.Complete)
		return nil
	}

	m.revision.Store(min(stored.revision, state.Complete))
	if err := e.saveModelState(state); err != nil {
		return err
	}
	if err := e.replay(ctx, privateModelRedo, stored.redo+1); err != nil {
		return err
	}
	return e.writeModelProgress(ctx, true)
}

// writeStep moves nodes from the queue to the redo log, with the statements that update them, and sends these.
func (e *engine) writeStep(ctx context.Context, ids []graph.ID, statements []statement) error {
	m := &e.model
	state := m.state
	state.Step, state.StepNodes = state.Step+1, ids
	redo, entries, err := m.redo.with(state.Step, statements, time.Now(), e.opts)
	if err != nil {
		return err
	}
	for _, id := range ids {
		entries = append(entries, pebble.LocalEntry{Key: privateKey(privateModelQueue, id)})
	}
	if err := e.saveModelState(state, entries...); err != nil {
		return err
	}
	m.redo = redo
	if err := e.pool.sendOnce(ctx, statements...); err != nil {
		return err
	}
	return e.writeModelProgress(ctx, true)
}

// A modelProgress is a row of the last of modelTables.
type modelProgress struct {
	revision, redo uint64
	begun          bool
}

// readModelProgress returns what all partitions have, and the last step that any has. A round counts as begun if they
// differ.
func (e *engine) readModelProgress(ctx context.Context) (least modelProgress, lastStep uint64, err error) {
	rs, err := e.read(ctx, modelTables[modelProgressEdge].probe(e.pool.anchors), nil)
	if err != nil {
		return least, 0, err
	}
	all := make([]modelProgress, len(e.pool.anchors)) // the zero value stays for a partition without a row
	for i, row := range rs.GetRows()[:min(len(all), len(rs.GetRows()))] {
		v := row.Values
		all[i] = modelProgress{uint64(v[3].GetIVal()), uint64(v[4].GetIVal()), v[5].GetBVal()}
	}
	least = all[0]
	for _, p := range all {
		least = modelProgress{min(least.revision, p.revision), min(least.redo, p.redo), least.begun || p != all[0]}
		lastStep = max(lastStep, p.redo)
	}
	return least, lastStep, nil
}

// errRoundInDoubt ends a round during which any statement of the pool has failed.
var errRoundInDoubt = errors.New("storaged may have restarted and lost a step")

// writeModelProgress records in each partition that it has all steps, or returns errRoundInDoubt.
func (e *engine) writeModelProgress(ctx context.Context, begun bool) error {
	m := &e.model
	if e.pool.failures.Load() != m.failures {
		return errRoundInDoubt
	}
	var w statementWriter
	for _, anchor := range e.pool.anchors {
		w.row(modelInsertHeads[modelProgressEdge], edgeText(anchor, anchor, 0),
			number(int64(m.state.safeRevision())), number(int64(m.state.Step)), boolean(begun))
	}
	return e.pool.sendOnce(ctx, w.statements()...)
}
