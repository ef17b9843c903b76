package powerbi

import (
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/task/parser/config"
)

// findBookmarks collects those of both formats. In the older one, a group has its bookmarks as children.
func (r *report) findBookmarks() {
	for _, b := range embedded(r.layout().Value, "config").Get("bookmarks").Items() {
		r.bookmarks = append(append(r.bookmarks, b), b.Get("children").Items()...)
	}
	for _, file := range slices.Sorted(maps.Keys(r.documents)) {
		if strings.HasSuffix(file, ".bookmark.json") {
			r.bookmarks = append(r.bookmarks, r.documents[file].Value)
		}
	}
}

// addBookmarks adds the fields by which bookmarks filter, sort or change a visual, given its name and its page's.
func (c *chartReader) addBookmarks(page, visual string) {
	for _, b := range c.bookmarks {
		if b.Text("options.suppressData") == "true" {
			continue
		}
		state := b.Get("explorationState")
		section := state.Get("sections").Get(page)
		c.addSavedFilters(state)
		c.addSavedFilters(section)
		for _, other := range section.Get("visualContainers").Members() {
			if other.Key != visual { // what is selected in one visual filters or highlights the others
				c.visit(other.Get("highlight"), nil, graph.Filter)
			}
		}
		if b.Text("options.applyOnlyToTargetVisuals") == "true" &&
			!slices.Contains(b.Get("options.targetVisualNames").Strings(), visual) {
			continue
		}

		own := section.Get("visualContainers").Get(visual)
		c.addSavedFilters(own)
		c.visit(own.Get("singleVisual.orderBy"), nil, graph.Sort)
		c.visit(own.Get("singleVisual.objects"), nil, graph.Conditional)
		c.visit(own.Get("singleVisual.projections"), nil, graph.Conditional)
	}
}

// addSavedFilters adds those that a bookmark has for the report, a page or a visual.
func (c *chartReader) addSavedFilters(state *config.Value) {
	for _, group := range state.Get("filters").Members() {
		filters := group.Members()
		if group.IsList() {
			filters = group.Items()
		}
		for _, filter := range filters {
			c.visit(filter.Get("filter"), nil, graph.Filter)
		}
	}
}
