package scan

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// doubtFileSystems adds a doubt where the SQL of a program uses a path without a scheme that is also known in HDFS.
// The cluster's configuration decides whether the two are the same.
func (s *scanner) doubtFileSystems() {
	inHDFS := map[string][]string{} // the names of the data stores at each path
	add := func(location, store graph.Name) {
		if strings.HasPrefix(location.Namespace, "hdfs:") {
			path := "/" + strings.Trim(location.Name, "/")
			inHDFS[path] = append(inHDFS[path], store.Name)
		}
	}
	for n := range s.tables() {
		add(n, n)
	}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, x := range c.changes {
				if x.location != "" {
					add(nameOf(metadata.At(x.location)), x.table)
				}
			}
		}
	}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, n := range slices.Concat(c.reads, c.writes) {
				if j.program == "" || n.Namespace != "file" || inHDFS[n.Name] == nil {
					continue
				}
				u := ingest.Unread{Where: j.program, Extent: ingest.UnreadInPart}
				u = u.Because(problem.FileSystemUnknown.New(n.Name))
				for _, name := range append(slices.Sorted(slices.Values(inHDFS[n.Name])), n.Name) {
					u.Mentions.Add(mention.Named(name, mention.Reads|mention.Writes))
				}
				s.listing.Unread = append(s.listing.Unread, u)
				delete(inHDFS, n.Name)
			}
		}
	}
}
