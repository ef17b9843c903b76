package inventory

import (
	"path"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

func (q *Query) inNamespace(n graph.Name) bool {
	return len(q.Folder) == 0 || n.Namespace == q.Folder[0]
}

// Lists reports whether the query lists a node. If it counts the node instead, it does so in folders. file is as for
// PlaceOf.
func (q *Query) Lists(n graph.Name, file string, folders map[string]int) bool {
	switch {
	case !q.inNamespace(n):
		return false
	case q.Flat && len(q.Folder) <= 1:
		return true
	case len(q.Folder) == 0:
		folders[n.Namespace]++
		return false
	}
	within := q.Folder[1:]
	switch place, _ := PlaceOf(n, file); {
	case len(place) < len(within) || !slices.Equal(place[:len(within)], within):
		return false
	case len(place) > len(within) && !q.Flat:
		folders[place[len(within)]]++
		return false
	}
	return true
}

// PlaceOf returns the folders from the namespace of a node down to it, and the rest of its name. file is the one that
// defines a process, or empty.
func PlaceOf(n graph.Name, file string) (folders []string, last string) {
	if n.Kind == graph.DataStoreKind {
		folders = view.ContainerPath(n)
		last = n.Name
		for _, folder := range folders {
			_, last, _ = strings.Cut(last, folder)
			last = last[min(1, len(last)):]
		}
		return folders, last
	}

	isSlash := func(r rune) bool { return r == '/' }
	switch dot := strings.LastIndexByte(n.Name, '.'); {
	case file != "":
		folder, _ := path.Split(file)
		return strings.FieldsFunc(folder, isSlash), strings.TrimPrefix(n.Name, folder)
	case strings.ContainsRune(n.Name, ' '): // a title, or the method and the route of an endpoint
		return nil, n.Name
	case strings.Contains(strings.Trim(n.Name, "/"), "/"):
		parts := strings.FieldsFunc(n.Name, isSlash)
		return parts[:len(parts)-1], parts[len(parts)-1]
	case dot > 0 && dot < len(n.Name)-1: // a task of a DAG
		return []string{n.Name[:dot]}, n.Name[dot+1:]
	}
	return nil, n.Name
}
