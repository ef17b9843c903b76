package content

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"errors"
	"io"
	"regexp"
	"strings"
)

// maxDepth is the number of keys in the name of a field. Deeper values belong to the field that contains them.
const maxDepth = 8

// startOfJSON matches the beginning of an object or of a list.
var startOfJSON = regexp.MustCompile(`^(\{\s*["}]|\[\s*([\[{"\]]|-?\d[\d.]*\s*[,\]]))`)

func isJSON(text []byte) bool { return startOfJSON.Match(text[:min(len(text), 64)]) }

// readJSON reads one value or several. Their fields are within the field root, unless that is empty.
func readJSON(body []byte, root string, to Sink) Extent {
	in := jsontext.NewDecoder(bytes.NewBuffer(body),
		jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))

	// fields has the field of each open object or list, and last that of the next value.
	fields := []string{root}
	for {
		container, length := in.StackIndex(in.StackDepth())
		token, err := in.ReadToken()
		if errors.Is(err, io.EOF) {
			return Whole
		}
		if err != nil {
			return Partly
		}
		last := len(fields) - 1
		switch kind := token.Kind(); {
		case kind == '{', kind == '[':
			fields = append(fields, fields[last])
		case kind == '}', kind == ']':
			fields = fields[:last]
		case container == '{' && length%2 == 0:
			fields[last] = fields[last-1]
			if strings.Count(fields[last], ".") < maxDepth-1 {
				fields[last] = child(fields[last], token.String(), to)
			}
		case kind == '"', kind == '0':
			readString(token.String(), fields[last], to)
		}
	}
}

// readString passes on a text that may itself be JSON.
func readString(text, field string, to Sink) {
	mayBeJSON := len(text) > 1 && (text[0] == '{' || text[0] == '[')
	if !mayBeJSON || !isJSON([]byte(text)) || readJSON([]byte(text), field, to) != Whole {
		emit(to, cmp.Or(field, Body), text)
	}
}

// stringLiteral matches a string in a script.
var stringLiteral = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'`)

// readScript passes on the data in a script: all of it if it is JSON, and otherwise its strings.
func readScript(script []byte, field string, to Sink) {
	script = bytes.TrimSpace(script)
	if isJSON(script) && readJSON(script, field, to) == Whole {
		return
	}
	for _, literal := range stringLiteral.FindAll(script, -1) {
		inner := strings.ReplaceAll(string(literal[1:len(literal)-1]), `\'`, "'")
		if plain, err := jsontext.AppendUnquote(nil, `"`+inner+`"`); err == nil {
			inner = string(plain)
		}
		readString(inner, field, to)
	}
}
