package impact

import (
	"crypto/sha256"
	"slices"
	"strings"
)

// withoutCopiedHistories returns the new revision without the new folders whose migrations are exactly those of a
// folder that both revisions have. They make the same schema, for another client of it, and change nothing.
func withoutCopiedHistories(before, after *Revision) *Revision {
	old, now := migrationsByFolder(before), migrationsByFolder(after)
	isOriginal := map[string]bool{}
	for folder := range old {
		isOriginal[now[folder]] = now[folder] != ""
	}
	rest := *after
	rest.Files = slices.DeleteFunc(slices.Clone(after.Files), func(f File) bool {
		folder := series(f.Path)
		isCopy := old[folder] == "" && isOriginal[now[folder]]
		return isCopy && (f.runsOnce() || f.isRollback())
	})
	return &rest
}

// migrationsByFolder returns the names and the checksums of the numbered migrations in each folder, without rollbacks.
func migrationsByFolder(r *Revision) map[string]string {
	lists := map[string][]string{}
	for i := range r.Files {
		f := &r.Files[i]
		folder := series(f.Path)
		if f.isNumbered() {
			sum := sha256.Sum256([]byte(f.SQL + f.Problem))
			lists[folder] = append(lists[folder], strings.TrimPrefix(f.Path, folder+"/")+string(sum[:]))
		}
	}
	joined := map[string]string{}
	for folder, list := range lists {
		slices.Sort(list)
		joined[folder] = strings.Join(list, "")
	}
	return joined
}
