package match

import (
	"hash/maphash"
	"math"
	"math/bits"
	"slices"
	"strings"
	"time"

	"headwater/internal/columntype"
)

const (
	// maxHits limits the hits of all sources of an index, and maxHitsOfValue those of one value.
	maxHits, maxHitsOfValue = 2_000_000, 20_000
	// maxAlike is how many long values with the same beginning are looked up.
	maxAlike = 16
	// nearNow is how far a time must be from the test to prove anything.
	nearNow = 26 * time.Hour
	// recentYears is how far back most times of an application go.
	recentYears = 10
)

// A Quality says how well a value fits the text in which it was found.
type Quality uint8

// The qualities, from the worst to the best.
const (
	// Changed means that only the letters and digits are equal, or that a number or a time has another form.
	Changed Quality = iota
	Contained
	Equal
)

// A Hit is a place where a value was found.
type Hit struct {
	Text Text
	// Start and End are offsets in the folded text.
	Start, End int32
	Quality    Quality
	// IsIdentifier is set if the value could be a name in a program, such as view_basket.
	IsIdentifier bool
	// IsStatus is set if it is a word such as "active". That is only looked for as a whole text.
	IsStatus bool
	// IsPart is set if it is a part of a document.
	IsPart bool
	// IsInstant is set if it is a time that is more precise than a date.
	IsInstant bool
	// Value tells the values of a source apart. It is only a number in order of appearance.
	Value  int32
	weight weight
}

// A Source looks up the values of one column or field.
type Source struct {
	Hits []Hit
	// Values counts all, Filled those that are not empty, and Telling those that are looked up.
	Values, Filled, Telling int
	// Recent counts the times that are too near to the test.
	Recent int
	// IsCut is set if hits were dropped.
	IsCut bool

	index  *Index
	family columntype.Family
	// found has the hashes of the values with hits, and alike counts them by that of their keys.
	found map[uint64]bool
	alike map[uint64]int8
	// hashes estimates the number of different values, and distinct caches that.
	hashes   bitSet
	distinct float64
	folded   foldedText
	// values numbers those with hits.
	values int32
}

// NewSource returns a source for values of a family. It counts any family but Number, Time and Boolean as text.
func (x *Index) NewSource(family columntype.Family) *Source {
	const hashes = 1 << 16 // enough to tell half a million values from fewer
	x.prepare()
	s := &Source{index: x, family: family, hashes: newBitSet(hashes)}
	s.found, s.alike = map[uint64]bool{}, map[uint64]int8{}
	return s
}

// Add looks up one value. parts, unless empty, are looked up in its place: they are the texts in JSON or HTML.
func (s *Source) Add(value string, parts []string) {
	s.Values++
	if value == "" {
		return
	}
	s.Filled++
	s.hashes.set(maphash.String(seed, value))
	isTelling := false
	switch {
	case s.family == columntype.Boolean:
	case s.family == columntype.Number:
		isTelling = s.addNumber(value)
	case s.family == columntype.Time:
		isTelling = s.addTime(value)
	case len(parts) == 0:
		isTelling = s.addText(value, 1)
		s.addNationalNumber(value)
	default:
		// A document has many words that are no data, such as the names of settings.
		const share = 0.6
		isTelling = s.addText(value, 1)
		for _, part := range parts {
			isTelling = s.addText(part, share) || isTelling
		}
	}
	if isTelling {
		s.Telling++
	}
}

// AddAny is Add for a value whose type is unknown, such as that of a field in a form.
func (s *Source) AddAny(value string, parts []string) {
	s.Add(value, parts)
	for _, q := range quantitiesIn(value) {
		digits := bitsOfTime[q.unit]
		if q.unit == number {
			digits = bitsOfDigit * float32(q.significantDigits())
		}
		if q.start == 0 && len(value)-q.end <= len("Z") {
			s.addQuantity(q.quantity, Contained, digits)
		}
	}
}

// Bits returns the evidence of a hit. The source must have all its values.
func (s *Source) Bits(h *Hit) float64 {
	if s.distinct == 0 { // linear counting
		size, empty := float64(64*len(s.hashes)), 1.0
		for _, word := range s.hashes {
			empty += float64(64 - bits.OnesCount64(word))
		}
		s.distinct = max(1, size*math.Log(size/min(empty, size)))
	}

	// A word that few rows share, in its own spelling, is a name. One that many share is a status, or a type.
	const bitsOfRareWord = 8
	isName := h.weight.letters >= bitsOfWord && !h.IsPart && !h.IsStatus
	if isName && h.Quality > Changed && 2*s.distinct > float64(s.Filled) {
		return h.weight.bits(s.distinct) + bitsOfRareWord
	}
	return h.weight.bits(s.distinct)
}

func (s *Source) addText(value string, share float32) (isTelling bool) {
	s.folded.set(value)
	folded := s.folded.bytes
	if s.folded.isCommon(value) {
		return false
	}
	isStatus := statuses()[string(folded)]
	if !s.index.mayHave(folded) {
		return !isStatus
	}
	hash, key := maphash.String(seed, value), maphash.Bytes(seed, folded[:min(len(folded), keyLength)])
	if s.found[hash] || s.alike[key] >= maxAlike {
		return !isStatus
	}

	before, w := len(s.Hits), s.folded.weight()
	w = weight{w.letters * share, w.digits * share}
	s.index.eachSpan(folded, func(at span) {
		quality := Changed
		switch text := s.index.texts[at.text]; {
		case text == value:
			quality = Equal
		case isStatus:
			return
		case strings.Contains(text, value):
			quality = Contained
		case strings.Contains(value, "@") && !strings.Contains(text, "@"): // club@example.org is not club.example.org
			return
		}
		s.addHit(at, quality, w, before)
	})
	if len(s.Hits) > before {
		s.values, s.found[hash] = s.values+1, true
		s.alike[key]++
	}
	for i := before; i < len(s.Hits); i++ {
		s.Hits[i].IsPart, s.Hits[i].IsStatus = share < 1, isStatus
		s.Hits[i].IsIdentifier = s.folded.classes[0] == lower && !strings.ContainsAny(value, " @0123456789")
	}
	return !isStatus
}

// addNationalNumber looks up an international phone number without its country code, which has up to three digits.
func (s *Source) addNationalNumber(value string) {
	const minDigits, maxCode = 10, 3
	if value[0] != '+' || strings.Trim(value, "+0123456789 -().") != "" || len(s.folded.bytes) < minDigits {
		return
	}
	before, hash := len(s.Hits), maphash.String(seed, value[1:])
	for code := 1; code <= maxCode && !s.found[hash]; code++ {
		national := s.folded.bytes[code:]
		w := weight{digits: bitsOfDigit * float32(len(national))}
		for _, form := range [][]byte{national, append([]byte("0"), national...)} {
			if s.index.mayHave(form) {
				s.index.eachSpan(form, func(at span) { s.addHit(at, Changed, w, before) })
			}
		}
	}
	if len(s.Hits) > before {
		s.values, s.found[hash] = s.values+1, true
	}
}

// addHit adds one for the current value, whose hits begin at first.
func (s *Source) addHit(at span, quality Quality, w weight, first int) {
	if len(s.Hits)-first >= maxHitsOfValue || s.index.hits >= maxHits {
		s.IsCut = true
		return
	}
	s.index.hits++
	s.Hits = append(s.Hits,
		Hit{Text: at.text, Start: at.start, End: at.end, Quality: quality, Value: s.values, weight: w})
}

// addQuantity looks up one form of the current value.
func (s *Source) addQuantity(q quantity, quality Quality, digits float32) {
	spans := s.index.quantities[q]
	if len(spans) == 0 {
		return
	}
	hash := maphash.Comparable(seed, [2]any{q, quality})
	if s.found[hash] {
		return
	}
	before := len(s.Hits)
	for _, at := range spans {
		fit := quality
		if isWhole := int(at.end-at.start) == len(s.index.Folded(at.text)); fit == Contained && isWhole {
			fit = Equal
		}
		s.addHit(at, fit, weight{digits: digits}, before)
	}
	s.values, s.found[hash] = s.values+1, true
}

func (s *Source) addNumber(value string) (isTelling bool) {
	whole, decimals, _ := strings.Cut(value, ".")
	q, ok := parseNumber(Fold(whole), decimals) // without the sign, and what PostgreSQL adds to money
	if !ok || q.isCommon() {
		return false
	}
	s.addQuantity(q, Contained, bitsOfDigit*float32(q.significantDigits()))

	// An amount is often rounded, or stored in another unit than it is shown in.
	cents, inCents := q, q
	cents.scale += 2
	inCents.scale = 0
	for range 2 - min(q.scale, 2) {
		inCents.amount *= 10
	}
	others := []quantity{q.rounded(2), q.rounded(1), cents.rounded(2)}
	if q.scale > 0 && q.scale <= 2 {
		others = append(others, inCents)
	}
	for i, other := range others {
		if other != q && !other.isCommon() && !slices.Contains(others[:i], other) {
			s.addQuantity(other, Changed, bitsOfDigit*float32(other.significantDigits()-1))
		}
	}
	return true
}

func (s *Source) addTime(value string) (isTelling bool) {
	t, ok := parseStoredTime(value)
	if !ok {
		return s.addText(value, 1) // a time of day
	}
	now, on, before := s.index.Now, timeIn(day, t), len(s.Hits)
	isRecent := t.After(now[0].Add(-nearNow)) && t.Before(now[1].Add(nearNow))
	isDate := t.Equal(t.Truncate(lengths[day]))
	for u := day; u < units; u++ {
		isTooCoarse, isTooFine := isRecent && u < millisecond, isDate && u > day
		if !s.index.days[u][on.amount] || isTooCoarse || isTooFine {
			continue
		}
		if isRecent { // the test takes only minutes, and many rows are written at once
			const bitsOfRecent = 17
			s.addQuantity(timeIn(u, t), Contained, bitsOfRecent)
			continue
		}
		digits := bitsOfTime[u]
		if t.Year() < now[0].Year()-recentYears { // dates of birth are spread over more years than those of orders
			digits += 2
		}
		s.addQuantity(timeIn(u, t), Contained, digits)
		for i := 0; i < len(zones) && u > day; i++ {
			const bitsOfZone = 5
			if zones[i] != 0 {
				s.addQuantity(timeIn(u, t.Add(zones[i])), Changed, bitsOfTime[u]-bitsOfZone)
			}
		}
	}
	for i := before; i < len(s.Hits); i++ {
		s.Hits[i].IsInstant = !isDate
	}
	if isRecent {
		s.Recent++
	}
	return !isRecent
}
