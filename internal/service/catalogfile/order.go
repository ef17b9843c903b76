package catalogfile

import (
	"slices"

	"headwater/gateway/catalog"
)

// protectFirst orders the steps for tag rules and policies so that data which is hidden before and after a file is not
// shown in between: restrictions come first, then new rules, then changed rules, and last what grants access.
func protectFirst(steps []step) {
	const other, restricts, addsRule, changesRule, grants = 0, 1, 2, 3, 4
	rank := func(s step) int {
		switch wanted := s.wanted.(type) {
		case catalog.TagRule:
			if s.old == nil {
				return addsRule
			}
			return changesRule
		case catalog.Policy:
			old, exists := s.old.(catalog.Policy)
			hasMoreReaders := exceeds(wanted.Groups, old.Groups) || exceeds(wanted.Identities, old.Identities)
			hidesLess := wanted.TrustProbes && !old.TrustProbes
			if exists && (hasMoreReaders || hidesLess) {
				return grants
			}
			return restricts
		}
		return other
	}

	// The two sections follow each other.
	for len(steps) > 0 && rank(steps[0]) == other {
		steps = steps[1:]
	}
	for len(steps) > 0 && rank(steps[len(steps)-1]) == other {
		steps = steps[:len(steps)-1]
	}
	slices.SortStableFunc(steps, func(a, b step) int { return rank(a) - rank(b) })
}

func exceeds(list, other []string) bool {
	return slices.ContainsFunc(list, func(name string) bool { return !slices.Contains(other, name) })
}

// Next returns the first change of a plan that is not empty, and how many differences it ends. Changed tag rules take
// effect together, since columns may move from one to another.
func Next(plan []Difference) (catalog.Change, int) {
	var all catalog.SetTagRules
	for _, d := range plan {
		c, ok := d.Change.(catalog.SetTagRules)
		if !ok || d.Before == "" {
			break
		}
		all.Rules = append(all.Rules, c.Rules...)
	}
	if len(all.Rules) == 0 {
		return plan[0].Change, 1
	}
	return all, len(all.Rules)
}
