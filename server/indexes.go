package server

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"headwater/gateway/feed"
	"headwater/gateway/search"
	"headwater/gateway/tagging"
	"headwater/graph"
	"headwater/internal/service/inventory"
	"headwater/region/standby"
)

// The files of the derived indexes. A region has them in the folder of its graph, so they go whenever that is replaced.
const wordsFile, firstTagsFile, snapshotFile = "derived-words", "derived-tags", "derived-snapshot"

// indexes are those that a region derives from its graph, for itself and for gateways.
type indexes struct {
	words     *search.Tracker
	firstTags *tagging.FirstTags
	names     *inventory.Service
	// outlines reads nodes for the snapshots of gateways.
	outlines *feed.Feed
}

// openIndexes prepares the region's indexes.
func (s *Region) openIndexes() {
	own := func() (*feed.Graph, error) {
		return s.ownGraph(nil), nil // they are of this copy, whether or not another has taken over
	}
	dir := filepath.Join(s.config.Data, "graph")
	x := indexes{
		words:     newWords(own, s.metrics, s.logger),
		firstTags: tagging.NewFirstTags(&feed.Feed{Graph: own}, filepath.Join(dir, firstTagsFile), s.logger),
		names:     inventory.ForRegion(&feed.Feed{Graph: s.feedGraph}),
		outlines:  &feed.Feed{Graph: own},
	}
	x.words.Follow(s.steps)
	x.words.SaveTo(filepath.Join(dir, wordsFile))
	s.metrics.counter("headwater_index_scans_total", "Scans of all nodes to build the search index or the index of directly assigned tags.", func() float64 {
		return float64(x.words.Scans() + x.firstTags.Scans())
	})
	s.indexes, s.senders = x, append(s.senders, x.words.Run, x.firstTags.Run, x.names.Run)
}

// A graphWithIndexes is a graph whose copies have its derived indexes, so that a takeover need not build them.
type graphWithIndexes struct {
	standby.Graph
	dir string
}

// Backup implements standby.Graph. An index that is ahead of the copy resumes once the log has been applied.
func (g graphWithIndexes) Backup(dir string) (graph.Mark, error) {
	mark, err := g.Graph.Backup(dir)
	for _, name := range []string{wordsFile, firstTagsFile} {
		if failed := os.Link(filepath.Join(g.dir, name), filepath.Join(dir, name)); err == nil && !errors.Is(failed, fs.ErrNotExist) {
			err = failed
		}
	}
	return mark, err
}
