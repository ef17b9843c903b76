package cost

import (
	"context"
	"hash/fnv"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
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
		for spent := m.spentIn(c); mask != 0 && spent != (Amount{}); mask &= mask - 1 {
			chains[bits.TrailingZeros64(mask)].add(spent)
		}
	}
	return chains
}

// estimateChains estimates one measure of the chain of each component, by Cohen's method: each task draws from an exponential
// distribution whose rate is its cost, so the least draw among the ancestors of a node has their sum as its rate.
func (m *Model) estimateChains(ctx context.Context, measure int) ([]float32, error) {
	none := [lanes]float32(slices.Repeat([]float32{float32(math.Inf(1))}, lanes))
	least, sums := make([][lanes]float32, m.dag.Len()), make([]float32, m.dag.Len())
	var seed rand.PCG
	random := rand.New(&seed)
	for round := range uint64(rounds) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		for c := range least {
			least[c] = none
		}
		for n := range m.graph.Processes() {
			rate := m.spent[n][measure]
			if rate == 0 {
				continue
			}
			// The draws depend on the name alone, so that the estimate is the same on every server.
			name, h := m.graph.Name(n), fnv.New64a()
			_, _ = h.Write([]byte(name.Namespace + " " + name.Name))
			seed.Seed(h.Sum64(), round)
			draws := &least[m.dag.Component[n]]
			for i := range draws {
				draws[i] = min(draws[i], float32(random.ExpFloat64()/rate))
			}
		}
		for c := int32(len(least)) - 1; c >= 0; c-- {
			for i, draw := range least[c] {
				sums[c] += draw
				for _, next := range m.dag.Next(c) {
					least[next][i] = min(least[next][i], draw)
				}
			}
		}
	}
	for c, sum := range sums {
		sums[c] = (rounds*lanes - 1) / sum
	}
	return sums, nil
}
