package affected

import (
	"cmp"
	"strings"

	"headwater/internal/phrase"
)

// inputName stands in a reason for the name of the node before, which may not be loaded yet. It must be in the first
// value of the reason.
const inputName = "%t"

var input = phrase.Name(inputName)

func inputColumn(path string) phrase.Phrase { return phrase.Column(inputName, path) }

// generalReasons has the wording of each cause, for steps without a reason of their own.
var generalReasons = [...]phrase.Phrase{
	InputGone:   phrase.New("READS_GONE", "reads {0}, which will no longer exist", input),
	InputBreaks: phrase.New("READS_BROKEN", "reads {0}, which will break", input),
	Stale:       phrase.New("READS_STALE", "reads {0}, which will stop receiving new data", input),
	Values:      phrase.New("HAS_VALUES", "derives its values from {0}", input),
	Rows:        phrase.New("HAS_ROWS", "has rows that depend on {0}", input),
}

// generalTexts has generalReasons in English. Nearly all entries of a large answer have one of these.
var generalTexts = func() (texts [len(generalReasons)]string) {
	for cause, reason := range generalReasons {
		texts[cause] = reason.String()
	}
	return texts
}()

var (
	noLongerWritten = phrase.New("NO_LONGER_WRITTEN", "is no longer written by {0}", inputName)
	writesGone      = phrase.New("WRITES_GONE", "writes {0}, which will no longer exist", input)
	ofOtherTable    = phrase.New("OTHER_TABLE", "the name may refer to a column of another table")
)

func mayRead(a alteration) phrase.Phrase {
	return phrase.New("MAY_READ", "may read {0}", inputColumn(a.column))
}

func namesColumn(a alteration) phrase.Phrase {
	return phrase.New("NAMES", "names {0}", inputColumn(a.column))
}

func dependsOnColumn(path string) phrase.Phrase {
	return phrase.New("DEPENDS_ON", "depends on {0}", inputColumn(path))
}

func writesColumn(a alteration) phrase.Phrase {
	return phrase.New("WRITES", "writes {0}", inputColumn(a.column))
}

// Reason returns the cause in words.
func (e *Entry) Reason() string {
	if e.step.reason == "" && len(e.held) == 0 {
		return strings.Replace(generalTexts[e.step.cause], inputName, e.step.prev.node.label(), 1)
	}
	return e.ReasonPhrase().String()
}

// ReasonPhrase returns Reason for translation.
func (e *Entry) ReasonPhrase() phrase.Phrase {
	reason, name := cmp.Or(e.step.reason, generalReasons[e.step.cause]), phrase.Text(e.step.prev.node.label())
	if e.step.quote != nil {
		reason = e.step.quote.addTo(reason)
	}
	return e.withHeldValues(phrase.Phrase(strings.Replace(string(reason), inputName, string(name), 1)))
}

// Doubt returns why the effect is not certain, or "" if it is.
func (e *Entry) Doubt() string { return e.DoubtPhrase().String() }

// DoubtPhrase returns Doubt for translation.
func (e *Entry) DoubtPhrase() phrase.Phrase {
	if s := e.step; s.doubt != "" && s.doubted != s.node {
		return phrase.New("DOUBT_AT", "this result depends on {0}, where {1}", phrase.Name(s.doubted.label()), s.doubt)
	}
	return e.step.doubt
}
