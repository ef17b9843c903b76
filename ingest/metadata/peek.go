package metadata

import (
	"bytes"
	"strings"
)

// Peek returns the data store that a message describes, without decoding the rest. It relies on the layout that
// DataStore.Message writes. For other messages, and for names with escaped characters, it returns false.
func Peek(message []byte) (Ref, bool) {
	rest, isTable := bytes.CutPrefix(message, []byte(`{"`+Member+`":{"namespace":"`))
	namespace, rest, _ := bytes.Cut(rest, []byte(`"`))
	rest, hasName := bytes.CutPrefix(rest, []byte(`,"name":"`))
	if !isTable || !hasName {
		return Ref{}, false
	}
	name, _, isClosed := bytes.Cut(rest, []byte(`"`))
	ref := Ref{Namespace: string(namespace), Name: string(name)}
	return ref, isClosed && !strings.Contains(ref.Namespace, `\`) && !strings.Contains(ref.Name, `\`)
}
