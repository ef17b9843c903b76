package probe

// Pages have texts of their own, which may happen to be in a column too: a button "View basket", and a permission
// view_basket. The other endpoints are the control group. If one has the same text in the same field without loading
// anything that explains it, the text is part of the application.

import (
	"slices"

	"headwater/internal/probe/match"
)

// maxStaticBits is the evidence of a value of three words. No page has a longer one by chance, so an endpoint that
// shows it without loading it has it from a cache.
const maxStaticBits = 38

// A fieldText is one text of the fields with a name.
type fieldText struct {
	field string
	text  match.Text
}

// controls has what isStatic needs.
type controls struct {
	// shownBy has the endpoints for each text with a hit, and loadedBy the columns that each loads.
	shownBy  map[fieldText][]*endpoint
	loadedBy map[*endpoint]map[*match.Source]bool
}

func (r *run) findControls() {
	r.controls = controls{map[fieldText][]*endpoint{}, map[*endpoint]map[*match.Source]bool{}}
	for _, e := range r.recorded() {
		r.loadedBy[e] = map[*match.Source]bool{}
		for _, c := range r.candidates[e] {
			r.loadedBy[e][c.values] = true
		}
		for _, t := range e.fields {
			for text, in := range t.samples {
				if r.hits[text] != nil && len(in.folded) == 0 {
					at := fieldText{t.name, text}
					r.shownBy[at] = append(r.shownBy[at], e)
				}
			}
		}
	}
}

// isStatic reports whether a hit in a target is on a text of the application's own.
func (r *run) isStatic(t *target, h hit) bool {
	// A program has constants that are named like its tables and routes, and stores them in several tables.
	// It also stores documents with its settings.
	if h.IsIdentifier && (t.kind != responseField || h.Quality != match.Equal) {
		words := r.index.Words(h.Hit)
		isRespelled := h.Quality == match.Changed && len(words) > 1 // user_mode, userMode and "User mode"
		isSetting := t.kind != responseField && h.IsPart
		if isRespelled || isSetting || !slices.ContainsFunc(words, r.keys.isPrivate) {
			return true
		}
	}
	if t.kind != responseField || h.of.Bits(h.Hit) > maxStaticBits {
		return false
	}
	return slices.ContainsFunc(r.shownBy[fieldText{t.name, h.Text}], func(e *endpoint) bool {
		return !slices.ContainsFunc(r.hits[h.Text], func(other hit) bool {
			return r.loadedBy[e][other.of] && other.Start < h.End && h.Start < other.End
		})
	})
}
