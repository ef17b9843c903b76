package variants

import (
	"encoding/binary"
	"hash/fnv"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

type featureKind uint8

// An input ends with its output, and a shape with any of its inputs.
const (
	outputFeature featureKind = iota
	inputFeature
	shapeFeature
)

// A featureKey identifies a feature. The output is zero for a run that only reads.
type featureKey struct {
	kind          featureKind
	output, input graph.ID
	shape         uint64
}

// A feature is something that some runs of a job have.
type feature struct {
	featureKey
	// hash identifies it in a stored conclusion. store is its input or its output.
	hash      uint64
	store     Store
	sightings []sighting
	// needs are the features with which it ends.
	needs []*feature
	// chances are the turns that could have had it.
	chances *chances
	// experience is that at the last sighting that has been judged. life has the times of the sightings that are final.
	experience experience
	life       []interval

	// The rest describes its last sighting. period is the longest recent time between two, or 0 unless it has returned.
	period int64
	// isBrief is set if it was seen on one occasion, and mayReturn if it has only ended because a run lacked it.
	isBrief, mayReturn bool
	// isOpen is set unless its next chance has replaced it, which makes the sighting final.
	isOpen bool
}

// A sighting is a turn with a feature.
type sighting struct {
	turn int
	run  *plan.Run
	// until is the time of the next sighting, or that at which the feature has ended before it.
	until int64
	ends  bool
}

// chances has sorted indexes of turns: all that report on a kind of feature, and those that have brought a new one.
type chances struct {
	kind             featureKind
	turns, newcomers []int
}

// after returns the part of a sorted list that is above a value.
func after(turns []int, turn int) []int {
	i, _ := slices.BinarySearch(turns, turn+1)
	return turns[i:]
}

func appendOnce(turns []int, turn int) []int {
	if len(turns) > 0 && turns[len(turns)-1] == turn {
		return turns
	}
	return append(turns, turn)
}

func (f *feature) last() *sighting { return &f.sightings[len(f.sightings)-1] }

// nextChance returns the first turn after one that could have had the feature. There must be such a turn.
func (f *feature) nextChance(turn int) int { return after(f.chances.turns, turn)[0] }

func (f *feature) isAlive() bool { return f.last().until == plan.Forever }

func (h *history) lastSeen(f *feature) int64 { return f.last().run.Start }

// endBetween returns the first end of the feature after a turn in which it was seen, and before another turn.
func (f *feature) endBetween(from, to int) int64 {
	i, _ := slices.BinarySearchFunc(f.sightings, from, func(s sighting, turn int) int { return s.turn - turn })
	for ; i < len(f.sightings) && f.sightings[i].turn < to; i++ {
		if f.sightings[i].ends {
			return f.sightings[i].until
		}
	}
	return plan.Forever
}

// outputs returns those of a shape. One that only reads has a zero one.
func (s *Shape) outputs() []Store {
	if len(s.Writes) == 0 && len(s.Reads) > 0 {
		return []Store{{}}
	}
	return s.Writes
}

// A trace is what each run of a shape adds to a history.
type trace struct {
	features []*feature
	chances  []*chances
	// runs counts these runs, and first is the start of the first one. need is that of their final sightings.
	runs  int
	first int64
	need  need
	// end is when the last of these sightings ends.
	end int64
}

// findFeatures records the sightings and the chances of the turns from an index on.
func (h *history) findFeatures(first int) {
	for i := first; i < len(h.turns); i++ {
		for _, run := range h.turns[i].runs {
			t := h.traces[run.Shape]
			if t == nil {
				t = h.traceOf(run.Shape)
				h.traces[run.Shape], t.first = t, run.Start
			}
			t.runs, t.first = t.runs+1, min(t.first, run.Start)
			for _, c := range t.chances {
				c.turns = appendOnce(c.turns, i)
			}
			for _, f := range t.features {
				if !f.isOpen {
					h.open, f.isOpen = append(h.open, f), true
				}
				if len(f.sightings) == 0 && f.chances.kind == f.kind {
					f.chances.newcomers = appendOnce(f.chances.newcomers, i)
				}
				if len(f.sightings) == 0 || f.last().turn != i {
					f.sightings = append(f.sightings, sighting{turn: i, run: run})
				}
			}
		}
	}
}

// traceOf creates the features of a shape.
func (h *history) traceOf(hash uint64) *trace {
	t, shape, all := &trace{}, h.Shapes[hash], h.chances
	chance := func(kind featureKind, output graph.ID) *chances {
		key := featureKey{kind: kind, output: output}
		if all[key] == nil {
			all[key] = &chances{kind: kind}
		}
		t.chances = append(t.chances, all[key])
		return all[key]
	}
	add := func(key featureKey, store Store, c *chances, needs ...*feature) *feature {
		if h.features[key] == nil {
			h.features[key] = &feature{featureKey: key, hash: key.sum(), store: store, chances: c, needs: needs}
			h.hashes[h.features[key].hash] = true
		}
		t.features = append(t.features, h.features[key])
		return h.features[key]
	}

	anyTurn := chance(outputFeature, graph.ID{})
	for _, out := range shape.outputs() {
		needs := []*feature{add(featureKey{output: out.Node}, out, anyTurn)}

		// A run that names no source says nothing about inputs, and one that names only tables nothing about columns.
		if !shape.Detailed && !slices.ContainsFunc(shape.Reads, func(in Store) bool { return in.Node != out.Node }) {
			continue
		}
		withInputs := chance(inputFeature, out.Node)
		for i := 0; i < len(shape.Reads) && !shape.isTooWide(); i++ {
			key := featureKey{kind: inputFeature, output: out.Node, input: shape.Reads[i].Node}
			needs = append(needs, add(key, shape.Reads[i], withInputs, needs[0]))
		}
		key := featureKey{kind: shapeFeature, output: out.Node, shape: hash}
		if shape.Detailed {
			add(key, out, chance(shapeFeature, out.Node), needs...)
		} else {
			add(key, out, withInputs, needs...)
		}
	}
	return t
}

func (s *Shape) isTooWide() bool { return len(s.Reads)*len(s.Writes) > maxPairs }

func (k featureKey) sum() uint64 {
	h := fnv.New64a()
	_, _ = h.Write(binary.BigEndian.AppendUint64(slices.Concat(k.output[:], k.input[:]), k.shape))
	return h.Sum64()
}
