package accept

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/internal/budget"
)

const settingsKey = "accept"

type settings struct {
	Entries []Entry        `yaml:"accept"`
	Others  map[string]any `yaml:",inline"`
}

func decode(text string, into any) error { return yaml.Unmarshal([]byte(budget.QuoteYAML(text)), into) }

// Read returns the entries in the text of a settings file.
func Read(text string) ([]Entry, error) {
	if err := budget.YAML(text); err != nil {
		return nil, err
	}
	var s settings
	if err := decode(text, &s); err != nil {
		return nil, err
	}
	return s.Entries, Check(s.Entries)
}

// An Addition is a new entry, with a comment that names its file.
type Addition struct {
	Entry
	Comment string
}

// Edit returns the text of a settings file without the entries for some IDs, and with new ones. A new entry replaces
// one with the same ID. All lines outside the list stay as they are.
func Edit(text string, remove []string, add []Addition) (string, error) {
	if !strings.Contains(text, "\n") {
		text = strings.ReplaceAll(text, "\r", "\n") // the line endings of classic Mac OS
	}
	var before, after settings
	var document yaml.Node
	if err := cmp.Or(decode(text, &before), decode(text, &document)); err != nil {
		return "", err
	}
	lines := slices.Collect(strings.Lines(text))
	list, from, to := findList(&document, lines)
	if err := editList(list, remove, add); err != nil {
		return "", err
	}

	var block strings.Builder
	if from > 0 && !strings.HasSuffix(lines[from-1], "\n") {
		block.WriteByte('\n')
	}
	if len(list.Content) > 0 {
		encoder := yaml.NewEncoder(&block)
		encoder.SetIndent(2)
		if err := cmp.Or(encoder.Encode(map[string]*yaml.Node{settingsKey: list}), encoder.Close()); err != nil {
			return "", err
		}
	}
	replacement := block.String()
	if strings.Contains(text, "\r\n") {
		replacement = strings.ReplaceAll(replacement, "\n", "\r\n")
	}
	edited := strings.Join(slices.Replace(lines, from, to, replacement), "")

	// Replacing lines fails in unusual layouts, such as a whole file in braces.
	err := decode(edited, &after)
	if err != nil || len(after.Entries) != len(list.Content) || !reflect.DeepEqual(before.Others, after.Others) {
		return "", errors.New("the file cannot be edited safely; start each top-level setting on a line of its own")
	}
	return edited, Check(after.Entries)
}

// findList returns the list of entries and the range of its lines, or an empty list at the end of the file.
func findList(document *yaml.Node, lines []string) (list *yaml.Node, from, to int) {
	list, from, to = &yaml.Node{Kind: yaml.SequenceNode}, len(lines), len(lines)
	if len(document.Content) == 0 {
		return list, from, to
	}
	pairs := document.Content[0].Content
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i].Value != settingsKey {
			continue
		}
		list.Content, from = pairs[i+1].Content, min(pairs[i].Line-1, to)
		if i+2 < len(pairs) {
			to = min(pairs[i+2].Line-1, to)
		}
	}
	for to > from && (strings.TrimSpace(lines[to-1]) == "" || strings.HasPrefix(lines[to-1], "#")) {
		to-- // these belong to the next setting
	}
	return list, from, to
}

func editList(list *yaml.Node, remove []string, add []Addition) error {
	gone := map[string]bool{}
	for _, id := range remove {
		gone[id] = true
	}
	for _, a := range add {
		gone[a.Doubt] = true
	}
	list.Content = slices.DeleteFunc(list.Content, func(item *yaml.Node) bool {
		var e Entry
		return item.Decode(&e) == nil && gone[e.Doubt]
	})
	for _, a := range add {
		item := &yaml.Node{}
		if err := item.Encode(a.Entry); err != nil {
			return err
		}
		item.Content[1].LineComment = strings.Join(strings.Fields(a.Comment), " ")
		list.Content = append(list.Content, item)
	}
	return nil
}
