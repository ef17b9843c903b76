package syntax

import "strings"

// FirstWord returns the word with which a statement begins, in upper case, and the text after it. It skips comments and
// opening parentheses. The word is empty if anything else comes first. Only the start of a long text is read.
func FirstWord(statement string) (word, rest string) {
	d := Lookup("bigquery") // it has all common kinds of comments
	for size := 64; ; size *= 4 {
		l := lexPooled(statement[:min(size, len(statement))], d)
		i := 0
		for l.toks[i].ch == '(' {
			i++
		}
		first, isComplete := l.toks[i], i+2 < len(l.toks) || size >= len(statement)
		l.release()
		if !isComplete {
			continue
		} else if first.kind != tWord {
			return "", statement
		}
		word, _, _ = strings.Cut(statement[first.start:first.end], "${")
		return strings.ToUpper(word), statement[int(first.start)+len(word):]
	}
}
