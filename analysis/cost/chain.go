package cost

import (
	"context"
	"hash/fnv"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"

	"headwater/internal/keysort"
)

// The cost of a chain counts each ancestor once, which takes a pass over the graph for every 64 chains. Those that the budget
// does not suffice for are estimated.
const (
	// exactBudget is how many components and edges all passes may visit. It is enough for all chains of about 10,000 tasks.
	exactBudget = 40_000_000
	// minPasses are made in any case.
	minPasses = 4
	// An estimate has rounds × lanes samples, and so a standard error of 13%. A pass computes the lanes of one round.
	rounds, lanes = 8, 8
)

// exactChains returns the costs of the chains of up to 64 components. masks is memory with an element for each component.
func (m *Model) exactChains(of []int32, masks []uint64) (chains [64]Amount) {
	clear(masks)
	for i, c := range of {
		masks[c] |= 1 << i
	}
	for c := slices.Min(of); int(c) < len(masks); c++ {
		mask := masks[c]
		for _, next := range m.dag.Next(c) {
			mask |= masks[next]
		}
		if masks[c] = mask; mask == 0 {
			continue
		}
		for spent := m.byComponent[c]; mask != 0 && spent != (Amount{}); mask &= mask - 1 {
			chains[bits.TrailingZeros64(mask)].add(spent)
		}
	}
	return chains
}

// estimateChains estimates one measure of the chain of each component, by Cohen's method: each task draws from an exponential
// distribution whose rate is its cost, so the least draw among the ancestors of a node has their sum as its rate.
func (m *Model) estimateChains(ctx context.Context, measure int) ([]float32, error) {
	// The bits of positive numbers are in the order of the numbers, and quicker to compare.
	none := [lanes]uint32(slices.Repeat([]uint32{math.Float32bits(float32(math.Inf(1)))}, lanes))
	least, sums := slices.Repeat([][lanes]uint32{none}, m.dag.Len()), make([]float32, m.dag.Len())
	tasks := m.drawers(measure)
	var seed rand.PCG
	random := rand.New(&seed)
	for round := range uint64(rounds) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		for _, task := range tasks {
			seed.Seed(task.seed, round)
			draws := &least[task.component]
			for i := range draws {
				draws[i] = min(draws[i], math.Float32bits(float32(random.ExpFloat64()/task.rate)))
			}
		}
		for c := int32(len(least)) - 1; c >= 0; c-- {
			draws, sum := least[c], sums[c]
			for _, next := range m.dag.Next(c) {
				to := &least[next]
				for i := range to {
					to[i] = min(to[i], draws[i])
				}
			}
			for i := range draws {
				sum += math.Float32frombits(draws[i])
			}
			least[c], sums[c] = none, sum
		}
	}
	for c, sum := range sums {
		sums[c] = (rounds*lanes - 1) / sum
	}
	return sums, nil
}

// A drawer is a task with a cost.
type drawer struct {
	component int32
	seed      uint64
	rate      float64
}

// drawers returns the tasks that have a measure of cost, in the order of their components.
func (m *Model) drawers(measure int) []drawer {
	tasks := make([]drawer, 0, m.costed)
	var text []byte
	for n := range m.graph.Processes() {
		if rate := m.spent[n][measure]; rate != 0 {
			// The draws depend on the name alone, so that the estimate is the same on every server.
			name, h := m.graph.Name(n), fnv.New64a()
			text = append(append(append(text[:0], name.Namespace...), ' '), name.Name...)
			_, _ = h.Write(text)
			tasks = append(tasks, drawer{m.dag.Component[n], h.Sum64(), rate})
		}
	}
	keysort.Sort(tasks, func(d drawer) (uint64, uint32) { return 0, uint32(d.component) })
	return tasks
}
