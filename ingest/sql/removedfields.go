package sql

import (
	"slices"
	"strings"

	"headwater/internal/fieldpath"
)

const (
	// maxRemovedPaths is the number of bits of dep.without that stand for a path.
	maxRemovedPaths = 31
	// otherPaths is the bit for all further paths.
	otherPaths = 1 << maxRemovedPaths
)

// RemovedFields returns the fields of a source that do not reach its output, because the script removes or replaces
// them. Their paths are in lower case, and relative to the source's column.
func (s *Source) RemovedFields() []string {
	return strings.FieldsFunc(s.Removed, func(r rune) bool { return r == '\n' })
}

// removedFrom is Source.RemovedFields for a dependency.
func (r *resolver) removedFrom(d dep) (paths []string) {
	b, without := &r.baseColumns[d.base], d.without
	for i := 0; without&^otherPaths>>i != 0; i++ {
		if rest, ok := strings.CutPrefix(r.removedPaths[i], lower(b.fieldPrefix())); ok && without&(1<<i) != 0 {
			paths = append(paths, rest)
		}
	}
	return paths
}

// isRemoved reports whether the base column of d lies within a field that its value lacks.
func (r *resolver) isRemoved(d dep) bool {
	for i := 0; d.without&^otherPaths>>i != 0; i++ {
		if d.without&(1<<i) != 0 && fieldpath.Within(r.baseColumns[d.base].path, r.removedPaths[i]) {
			return true
		}
	}
	return false
}

// depsWithout returns the dependencies of a value from which the field at a path is removed.
func (r *resolver) depsWithout(s depSet, path string) (kept depSet) {
	r.steps += len(s)
	for _, d := range s {
		// Skip the segments that the place and the path have in common.
		at, rest := d.at, path
		for at > 0 && rest != "" {
			name, deeper, _ := strings.Cut(rest, ".")
			if !strings.EqualFold(r.places[at-1].name, name) {
				break
			}
			at, rest = r.places[at-1].rest, deeper
		}
		switch {
		case rest == "":
		case at == 0 && !d.opaque:
			kept = append(kept, r.withoutBaseField(d, rest))
		default:
			kept = append(kept, d)
		}
	}
	return kept
}

// withoutBaseField returns d without a field of its base column. Beyond maxRemovedPaths it only records that some
// fields are left out.
func (r *resolver) withoutBaseField(d dep, field string) dep {
	path := lower(r.baseColumns[d.base].fieldPrefix() + field)
	i := slices.Index(r.removedPaths, path)
	if i < 0 && len(r.removedPaths) < maxRemovedPaths {
		i, r.removedPaths = len(r.removedPaths), append(r.removedPaths, path)
	}
	if i < 0 {
		d.without |= otherPaths
	} else {
		d.without |= 1 << i
	}
	return d
}
