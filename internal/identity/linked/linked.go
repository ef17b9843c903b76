// Package linked finds the names whose nodes a change of aliases may affect, whatever they resolved to before.
package linked

import (
	"headwater/graph"
	"headwater/graph/view"
)

// Names returns some names, and all that aliases and renames connect with them in either direction. That includes
// aliases which another overrules, and renames that have ended. The caller passes both ends of a withdrawn alias.
func Names(links view.AliasReader, names []graph.ID) ([]graph.ID, error) {
	var all []graph.ID
	seen := map[graph.ID]bool{{}: true}
	add := func(ids ...graph.ID) {
		for _, id := range ids {
			if !seen[id] {
				seen[id], all = true, append(all, id)
			}
		}
	}
	add(names...)
	for i := 0; i < len(all); i++ {
		targets, err := links.AliasTargets(all[i])
		if err != nil {
			return nil, err
		}
		sources, err := links.AliasSources(all[i])
		if err != nil {
			return nil, err
		}
		deletions, err := links.Deletions(all[i])
		if err != nil {
			return nil, err
		}
		add(targets...)
		add(sources...)
		for _, d := range deletions {
			if !d.RenamedTo.IsZero() {
				add(d.RenamedTo.ID())
			}
		}
	}
	return all, nil
}
