package problem

import (
	"strconv"
	"strings"

	"headwater/internal/phrase"
)

// Phrase returns the sentence in a form that clients can translate. A sentence that was shortened, or worded by
// another release, stays plain text.
func (v Value) Phrase() phrase.Phrase { return v.phrase().Or(v.text) }

// phrase builds the phrase from the table. Callers use it only if its English equals the reported text.
func (v Value) phrase() phrase.Phrase {
	if v.code == "" {
		return phrase.Text(v.text)
	}

	// Each verb becomes a numbered placeholder.
	pieces := strings.Split(table[v.code].sentence, "%")
	english := pieces[0]
	var values []any
	for i, arg := range unpack(v.args) {
		if i+1 == len(pieces) {
			break
		}
		verb, rest := pieces[i+1][0], pieces[i+1][1:]
		english += "{" + strconv.Itoa(i) + "}" + rest
		if verb == 'q' {
			arg = Text(strconv.Quote(arg.text))
		}
		values = append(values, arg.phrase())
	}
	return phrase.New(v.code.phraseKind(), english, values...)
}

func (c Code) phraseKind() string { return "PROBLEM_" + string(c) }

// summary returns the sentence without the places that it names.
func (v Value) summary() phrase.Phrase {
	return v.unplaced().phrase().Or(withoutPlace(v.text).String())
}

// unplaced removes line numbers and file names from a problem, so that equal problems share one summary. For example,
// "line 3: the schema of t is not known" becomes "the schema of t is not known".
func (v Value) unplaced() Value {
	args := unpack(v.args)
	switch v.code {
	case "":
		return Text(place.ReplaceAllString(v.text, ""))
	case AtLine:
		return args[1].unplaced()
	case FileToUnknownClient:
		args[0] = Text("SQL") // in place of the name of the file
	}
	for i := range args {
		args[i] = args[i].unplaced()
	}
	return v.code.with(args)
}
