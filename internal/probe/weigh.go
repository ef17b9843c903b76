package probe

import (
	"bytes"
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"headwater/internal/columntype"
	"headwater/internal/probe/match"
	"headwater/internal/traced"
)

// Evidence is in bits; see package match. A flow is seen if chance would give its evidence less than once in 65,000
// times. That takes two different names in one field, or one in a field that is named like its column. A full name, an
// e-mail address or a sentence is enough alone.
const (
	enoughBits = 16
	bitsOfName = 8
	bitsOfWord = 10
	// minBits is the least that a value must prove to count at all. In a column with all numbers up to some limit,
	// each of a thousand hits proves nothing.
	minBits = 4
)

// A source is a column, or a field of a request, within one endpoint.
type source struct {
	traced.Place
	values *match.Source
	// candidate is nil for a field of a request.
	candidate *candidate
}

// A hit is a match.Hit with the values that it is from.
type hit struct {
	*match.Hit
	of *match.Source
}

// A claim is a hit of one of an endpoint's sources, in one sample of a target.
type claim struct {
	*match.Hit
	source *source
	bits   float64
	// rivals are all sources that explain the same part of the sample equally well, its own among them.
	rivals []*source
}

// An evidence is what the samples of one target say about one source.
type evidence struct {
	// bits has the most that each value has proved.
	bits map[int32]float64
	// isChanged is set unless all samples are equal to their values.
	isChanged bool
	// rival is another source that has the same values. isExplained is set if more than its name speaks for it.
	rival       *source
	isExplained bool
	// isBesideRequest is set if a sample also has a value of the request.
	isBesideRequest bool
	// isFresh is set if a sample is from a row that the tests have written.
	isFresh bool
	// These are set if hits were dismissed: the request had the values, the application has them of its own, or they
	// may have been in the written column before.
	isEcho, isStatic, isOld bool
	// isSeen is the result.
	isSeen bool
}

// A weigher finds out which of an endpoint's sources the samples of a target come from.
type weigher struct {
	*run
	endpoint *endpoint
	target   *target
	// sources are those that may feed the target, by their values.
	sources map[*match.Source]*source
	// typed has the samples of a written column that the requests of other endpoints have put there.
	typed map[match.Text]bool
	found map[*source]*evidence
}

// weigh returns the evidence for each source with a hit.
func (w *weigher) weigh() map[*source]*evidence {
	w.found = map[*source]*evidence{}
	var claims []claim
	for _, text := range slices.Sorted(maps.Keys(w.target.samples)) {
		own := w.claimsOn(text)
		hasRequest := slices.ContainsFunc(own, func(c claim) bool { return isRequest(c.source) })
		for _, c := range own {
			if len(c.rivals) == 1 && hasRequest {
				w.evidenceOf(c.source).isBesideRequest = true
			}
		}
		claims = append(claims, own...)
	}

	// A value that several sources have goes to those that also have values of their own in this target.
	hasOwn := map[*source]bool{}
	for _, c := range claims {
		hasOwn[c.source] = hasOwn[c.source] || len(c.rivals) == 1 && c.bits >= minBits
	}
	for _, c := range claims {
		e, owners := w.evidenceOf(c.source), w.owners(c.rivals, hasOwn)
		switch {
		case slices.Contains(owners, c.source):
			e.bits[c.Value], e.isChanged = max(e.bits[c.Value], c.bits), e.isChanged || c.Quality != match.Equal
			e.isFresh = e.isFresh || w.target.samples[c.Text] != oldRow && c.bits >= minBits
		case len(owners) > 0:
			e.rival = owners[0]
			e.isExplained = hasOwn[e.rival] && !areTwins(c.source, e.rival) || isRequest(e.rival)
		default:
			e.rival = c.rivals[slices.IndexFunc(c.rivals, func(s *source) bool { return s != c.source })]
		}
	}
	for s, e := range w.found {
		e.isSeen = w.total(s, e) >= enoughBits
	}
	return w.found
}

func (w *weigher) evidenceOf(s *source) *evidence {
	if w.found[s] == nil {
		w.found[s] = &evidence{bits: map[int32]float64{}}
	}
	return w.found[s]
}

// claimsOn returns the claims on one sample. A hit makes none if a longer or a better one covers it: the first name in
// an e-mail address is no flow of its own.
func (w *weigher) claimsOn(text match.Text) (claims []claim) {
	var all, static []claim
	for _, h := range w.hits[text] { // sorted by compareHits
		switch s := w.sources[h.of]; {
		case s == nil, h.IsStatus && w.likeness(s) < namedAlike:
		case !isRequest(s) && w.target.kind == writtenColumn && w.hasOtherOrigin(h):
			w.evidenceOf(s).isOld = true
		case w.isStatic(w.target, h):
			static = append(static, claim{Hit: h.Hit, source: s})
		default:
			all = append(all, claim{Hit: h.Hit, source: s, rivals: []*source{s}})
		}
	}
	for i, c := range all {
		last := len(claims) - 1
		switch {
		case isConcatenation(all[i:]):
		case last < 0 || c.End > claims[last].End:
			claims = append(claims, c)
		case c.isAsGood(&claims[last]) && !slices.Contains(claims[last].rivals, c.source):
			claims = append(claims, c)
			rivals := append(slices.Clip(claims[last].rivals), c.source)
			for i := len(claims) - len(rivals); i < len(claims); i++ {
				claims[i].rivals = rivals
			}
		case c.Start == claims[last].Start && c.End == claims[last].End && areTwins(c.source, claims[last].source):
			w.evidenceOf(c.source).rival = claims[last].source
		}
	}

	// What is dismissed leaves its source undecided, unless another source explains it.
	for _, s := range static {
		if !slices.ContainsFunc(claims, func(c claim) bool { return c.Start < s.End && s.Start < c.End }) {
			w.evidenceOf(s.source).isStatic = true
		}
	}
	claims = slices.DeleteFunc(claims, func(c claim) bool {
		isEcho := w.isEcho(&c)
		if isEcho {
			w.evidenceOf(c.source).isEcho = true
		}
		return isEcho
	})
	w.addBits(claims, len(w.index.Folded(text)))
	return claims
}

// hasOtherOrigin reports whether the value of a column may be in a written one without having been copied. A user has
// typed it, both have it from the clock or from the program, or a text from before the tests mentions it.
func (w *weigher) hasOtherOrigin(h hit) bool {
	isMention := h.Quality != match.Equal && w.target.samples[h.Text] != freshRow
	isGenerated := h.IsInstant || h.IsStatus
	return w.typed[h.Text] || isGenerated || isMention
}

// areTwins reports whether two sources with the same value are in one table. One may then be computed from the other,
// as HTML is from Markdown, so that a response with either has the values of both.
func areTwins(a, b *source) bool { return a != b && a.Table != "" && a.Table == b.Table }

func (c *claim) isAsGood(other *claim) bool {
	return c.Start == other.Start && c.End == other.End && c.Quality == other.Quality
}

// isConcatenation reports whether the first of some sorted claims fits only loosely, while others fit its parts
// exactly. "Ann Smith" comes from two names, and not from the user name annsmith.
func isConcatenation(claims []claim) bool {
	whole := &claims[0]
	parts, covered, end := 0, int32(0), whole.Start
	for i := 1; whole.Quality == match.Changed && i < len(claims) && claims[i].Start < whole.End; i++ {
		if c := &claims[i]; c.Quality > match.Changed && c.Start >= end && c.End <= whole.End {
			parts, covered, end = parts+1, covered+c.End-c.Start, c.End
		}
	}
	return parts > 1 && 2*covered > whole.End-whole.Start
}

// compareHits orders the hits on one text so that each comes after those that cover it.
func compareHits(a, b hit) int {
	return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(b.End, a.End), cmp.Compare(b.Quality, a.Quality))
}

// isEcho reports whether a response may only repeat, in the place of a hit, what its request has brought.
func (w *weigher) isEcho(h *claim) bool {
	in, part := w.target.samples[h.Text], w.index.Folded(h.Text)[h.Start:h.End]
	if c := h.source.candidate; c != nil && c.writes && w.target.kind != writtenColumn {
		// The request may have generated the value, or have added a little to one that it got.
		isReadBack := c.inserts && c.lastWrite != 0 && c.firstRead > c.lastWrite
		isGenerated := h.Text >= in.firstText && (c.inserts || c.family == columntype.Time)
		if isReadBack || isGenerated {
			return true
		}
		for value := range bytes.SplitSeq(in.folded, []byte{0}) {
			if 2*len(value) > len(part) && bytes.Contains(part, value) {
				return true
			}
		}
	}
	return bytes.Contains(in.folded, part) || slices.ContainsFunc(in.path, func(value string) bool {
		return strings.Contains(w.index.String(h.Text), value) && strings.Contains(match.Fold(value), string(part))
	})
}

// addBits sets the evidence of the claims on a sample of some length. A word proves less in a long text, and more next
// to another column, as a first name next to a last name.
func (w *weigher) addBits(claims []claim, length int) {
	const reach = 4 // of the neighbours in the list, which may be rivals
	for i := range claims {
		c := &claims[i]
		own, neighbour, covered := c.source.values.Bits(c.Hit), 0.0, c.End-c.Start
		if c.IsIdentifier && c.Quality == match.Changed { // the page may have its own word for it
			own /= 2
		}
		for _, other := range claims[max(0, i-reach):min(len(claims), i+reach+1)] {
			isNext := other.Start == c.End || other.End == c.Start
			isRelated := other.source.Table == c.source.Table || min(c.Quality, other.Quality) > match.Changed
			if isNext && isRelated && other.source != c.source {
				neighbour = max(neighbour, min(other.source.values.Bits(other.Hit), own))
				covered += other.End - other.Start
			}
		}
		if c.Quality == match.Changed && own <= bitsOfWord && 2*int(covered) < length { // one word, and not even exact
			continue
		}
		c.bits = own + neighbour - max(0, math.Log2(float64(length)/float64(covered)))
	}
}

// owners returns those of some rivals that get a value, or nil if that cannot be decided.
func (w *weigher) owners(rivals []*source, hasOwn map[*source]bool) []*source {
	// What a user has typed is no copy, even if the database had it before.
	if slices.ContainsFunc(rivals, isRequest) {
		rivals = keep(rivals, isRequest)
	}
	if owners := keep(rivals, func(s *source) bool { return hasOwn[s] || len(rivals) == 1 }); len(owners) > 0 {
		return owners
	}

	// Otherwise the first of these that singles one out decides.
	best := slices.MaxFunc(rivals, func(a, b *source) int { return w.likeness(a) - w.likeness(b) })
	isBestNamed := func(s *source) bool { return w.likeness(s) == w.likeness(best) }
	for _, isPreferred := range []func(*source) bool{
		func(s *source) bool { return isBestNamed(s) && w.likeness(s) >= namedAlike },
		func(s *source) bool { return w.target.kind != writtenColumn && hasOwnInTable(s, hasOwn) },
		// If the others are copies of one column, its values are shown in any case.
		func(s *source) bool { return w.target.kind != writtenColumn && w.isOrigin(s, rivals) },
		isBestNamed,
	} {
		if preferred := keep(rivals, isPreferred); len(preferred) == 1 {
			return preferred
		}
	}
	return nil
}

// hasOwnInTable reports whether the target has values of another column in the table of a source.
func hasOwnInTable(s *source, hasOwn map[*source]bool) bool {
	for other, has := range hasOwn {
		if has && other.Table == s.Table {
			return true
		}
	}
	return false
}

func (w *weigher) isOrigin(s *source, rivals []*source) bool {
	return !slices.ContainsFunc(rivals, func(other *source) bool {
		return other != s && !w.copies[[2]*column{s.candidate.column, other.candidate.column}]
	})
}

func isRequest(s *source) bool { return s.candidate == nil }

func keep(list []*source, f func(*source) bool) []*source {
	return slices.DeleteFunc(slices.Clone(list), func(s *source) bool { return !f(s) })
}

// namedAlike is the least likeness of a source whose column the target is named after.
const namedAlike = 2

// likeness returns how well the names of the target and its endpoint fit a source. Its column counts more than its
// table.
func (w *weigher) likeness(s *source) (n int) {
	words := match.Words(w.target.name)
	column := match.Words(s.Column[strings.LastIndexByte(s.Column, '.')+1:])
	for i := range words {
		if len(column) > 0 && slices.Equal(words[i:min(len(words), i+len(column))], column) {
			n = namedAlike
		}
	}
	words = append(words, match.Words(w.endpoint.Name)...)
	if table := match.Words(s.Table); len(table) > 0 {
		singular := strings.TrimSuffix(table[len(table)-1], "s")
		if slices.Contains(words, singular) || slices.Contains(words, singular+"s") {
			n++
		}
	}
	return n
}

// total returns the evidence of all values of a source. Of many samples some match by chance, so it subtracts the
// number of ways in which the hits could have been picked.
func (w *weigher) total(s *source, e *evidence) (best float64) {
	sum, samples, least := 0.0, len(w.target.samples), float64(minBits)
	if w.likeness(s) >= namedAlike {
		sum = bitsOfName
	}
	// Weak hits add up if hardly any sample lacks one.
	isDate := !isRequest(s) && s.candidate.family == columntype.Time
	if 10*len(e.bits) >= 9*samples && (isDate || sum > 0) {
		least = 1
	}
	for i, bits := range slices.Backward(slices.Sorted(maps.Values(e.bits))) {
		if bits < least {
			break
		}
		sum += bits
		// The other samples of a written column are from other requests.
		if picked := len(e.bits) - i; !isRequest(s) && picked <= samples {
			sum -= math.Log2(float64(samples-picked+1) / float64(picked))
		}
		best = max(best, sum)
	}
	return best
}
