package temporary

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"headwater/graph"
)

// ShortName returns the last part of the name of a table or a folder, in lower case.
func ShortName(n graph.Name) string {
	return strings.ToLower(strings.Trim(n.Name[strings.LastIndexAny(n.Name, "./")+1:], `"`))
}

var word = regexp.MustCompile(`[\pL\pN_$#]+`)

// Anonymize replaces the short names of tables in SQL by temporary_1, temporary_2 and so on, so that it is the same in each run.
func Anonymize(text string, shortNames []string) string {
	if len(shortNames) == 0 {
		return text
	}
	var found []string
	return word.ReplaceAllStringFunc(text, func(w string) string {
		lower := strings.ToLower(w)
		if !slices.Contains(shortNames, lower) {
			return w
		}
		if !slices.Contains(found, lower) {
			found = append(found, lower)
		}
		return "temporary_" + strconv.Itoa(slices.Index(found, lower)+1)
	})
}

// varying returns the short names of the temporary tables of a content that may be new in each run, the longest first: they have a
// digit, and no permanent table has them.
func (set tableSet) varying(c *graph.Content) (names []string) {
	for _, t := range set {
		if short := ShortName(t.name); strings.ContainsAny(short, "0123456789") {
			names = append(names, short)
		}
	}
	for _, d := range slices.Concat(c.Reads, c.Writes) {
		if set[d.Name.ID()].treatment == keep {
			names = slices.DeleteFunc(names, func(short string) bool { return short == ShortName(d.Name) })
		}
	}
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) })
	return names
}

// indexOfPart returns where a name has a part that is not within a longer word, or -1.
func indexOfPart(name, part string) int {
	inWord := func(r rune, size int) bool { return size > 0 && (unicode.IsLetter(r) || unicode.IsDigit(r)) }
	for from := 0; part != ""; from++ {
		i := strings.Index(name[from:], part)
		if i < 0 {
			break
		}
		if from += i; !inWord(utf8.DecodeLastRuneInString(name[:from])) && !inWord(utf8.DecodeRuneInString(name[from+len(part):])) {
			return from
		}
	}
	return -1
}

// names reports whether a process is named after one of the tables: its name has the whole name of one, or a varying part.
func (set tableSet) names(process graph.Name, varying []string) bool {
	name := strings.ToLower(process.Name)
	for _, t := range set {
		if indexOfPart(name, strings.ToLower(t.name.Name)) >= 0 {
			return true
		}
	}
	return slices.ContainsFunc(varying, func(short string) bool { return indexOfPart(name, short) >= 0 })
}

// stableName returns the name for a process that is named after temporary tables. These told it from others, so a hash of its
// permanent sources and outputs does that now.
func stableName(name string, varying []string, c *graph.Content) string {
	for _, short := range varying {
		for lower := strings.ToLower(name); indexOfPart(lower, short) >= 0; lower = strings.ToLower(name) {
			if len(lower) != len(name) {
				name = lower
			}
			i := indexOfPart(lower, short)
			name = name[:i] + "{temporary}" + name[i+len(short):]
		}
	}
	var flows []string
	for _, w := range c.Writes {
		w.Lineage.EachSource(func(s *graph.Source) { flows = append(flows, s.Name.DataStore().ID().String()+w.Name.ID().String()) })
		flows = append(flows, w.Name.ID().String())
	}
	slices.Sort(flows)
	return fmt.Sprintf("%s %08x", name, crc32.ChecksumIEEE([]byte(strings.Join(slices.Compact(flows), ""))))
}
