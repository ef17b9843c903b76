package server

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"fmt"
	"strings"
	"time"

	"headwater/ingest"
	"headwater/internal/cluster/undo"
)

// unfinishedPrefix has undo.Result.Unfinished in the state.
const unfinishedPrefix = "sent/unfinished/"

// retract carries out or previews a retraction, while no listing is applied.
func (s *Region) retract(ctx context.Context, q undo.Request, sources undo.Sources) (result undo.Result, err error) {
	selection, scope := *q.Retraction, q.Scopes[s.config.Region]
	if !scope.Until.IsZero() {
		selection.Until = scope.Until
	}
	if q.Apply && len(scope.Shared) > 0 {
		if err := s.storeUnfinished(ctx, scope.Shared); err != nil {
			return result, err
		}
	}
	if err := s.Traces.Pause(ctx, func(traces undo.Summarizer, forget forgetFunc) (err error) {
		result, err = s.Node.Retract(ctx, selection, regionInputs{sources, traces, s, forget}, q.Apply)
		return err
	}); err != nil {
		return result, err
	}
	result.Unfinished, err = s.unfinished()
	return result, err
}

type forgetFunc = func(context.Context, *undo.Retraction, *undo.Outcome) error

// regionInputs implements undo.Inputs.
type regionInputs struct {
	undo.Sources
	undo.Summarizer
	region       *Region
	forgetTraces forgetFunc
}

var _ undo.Inputs = regionInputs{}

func (in regionInputs) Forget(ctx context.Context, q *undo.Retraction, outcome *undo.Outcome) error {
	if err := in.forgetTraces(ctx, q, outcome); err != nil {
		return err
	}
	return in.region.editState(ctx, func(state ingest.State) { in.region.sideStores().Retract(state, outcome) })
}

func (s *Region) editState(ctx context.Context, edit func(ingest.State)) error {
	_, err := s.Node.Update(ctx, func(state ingest.State) (ingest.Delivery, error) {
		edit(state)
		return ingest.Delivery{}, nil
	})
	return err
}

func (s *Region) storeUnfinished(ctx context.Context, writes []undo.Writes) error {
	var value bytes.Buffer
	if err := gob.NewEncoder(&value).Encode(writes); err != nil {
		return err
	}
	key := fmt.Sprintf("%s%s/%d", unfinishedPrefix, s.config.Region, time.Now().UnixNano())
	return s.editState(ctx, func(state ingest.State) { state.Set(key, value.Bytes()) })
}

func (s *Region) unfinished() (all map[string][]undo.Writes, err error) {
	all = map[string][]undo.Writes{}
	state := s.Log.BeginReading()
	state.Scan(unfinishedPrefix, ingest.PrefixEnd(unfinishedPrefix), func(key string, value []byte) bool {
		var writes []undo.Writes
		err = gob.NewDecoder(bytes.NewReader(value)).Decode(&writes)
		all[strings.TrimPrefix(key, unfinishedPrefix)] = writes
		return err == nil
	})
	if err := cmp.Or(err, state.Err()); err != nil {
		return nil, fmt.Errorf("read the unfinished retractions: %w", err)
	}
	return all, nil
}

// finishRetractions implements undo.Finish.
func (s *Region) finishRetractions(ctx context.Context, keys []string) (bool, error) {
	return true, s.editState(ctx, func(state ingest.State) {
		for _, key := range keys {
			state.Set(unfinishedPrefix+key, nil)
		}
	})
}
