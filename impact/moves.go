package impact

import (
	"path"
	"slices"
)

// followMoves returns the old revision with the paths that its files have at the new one. Temporary tables and queries are named
// after their file, and a fault counts as old only in the same file, so a move would otherwise be a change.
//
// A file has moved if it is the only one that is gone, and another the only new one, with the same SQL, or else the same name.
func followMoves(before, after *Revision) *Revision {
	gone, added := sqlByPath(before), sqlByPath(after)
	for file := range gone {
		if _, stays := added[file]; stays {
			delete(gone, file)
			delete(added, file)
		}
	}
	moves := map[string]string{}
	for _, identity := range []func(file, text string) string{
		func(file, text string) string { return path.Base(file) + "\x00" + text },
		func(file, text string) string {
			if series(file) != "" { // the name of a migration says when it runs
				return ""
			}
			return text
		},
		func(file, _ string) string { return path.Base(file) },
	} {
		from, to := groupFiles(gone, identity), groupFiles(added, identity)
		for id, files := range from {
			if id != "" && len(files) == 1 && len(to[id]) == 1 {
				moves[files[0]] = to[id][0]
				delete(gone, files[0])
				delete(added, to[id][0])
			}
		}
	}

	moved := *before
	moved.Files = slices.Clone(before.Files)
	for i := range moved.Files {
		if to, ok := moves[moved.Files[i].Path]; ok {
			moved.Files[i].Path = to
		}
	}
	return &moved
}

// sqlByPath returns all SQL of each file. A file of dbt may have several models and tests.
func sqlByPath(r *Revision) map[string]string {
	texts := map[string]string{}
	for i := range r.Files {
		texts[r.Files[i].Path] += r.Files[i].SQL
	}
	return texts
}

func groupFiles(texts map[string]string, identity func(file, text string) string) map[string][]string {
	groups := map[string][]string{}
	for file, text := range texts {
		id := identity(file, text)
		groups[id] = append(groups[id], file)
	}
	return groups
}
