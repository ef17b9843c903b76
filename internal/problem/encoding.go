package problem

import "encoding/json"

// Structs such as ingest.Problem keep a problem in two fields, because earlier releases know only the first:
//
//	"reason": "the schema of t is not known", "detail": {"code": "SCHEMA_UNKNOWN", "args": ["t"]}
//
// For the same reason, a released list of sentences has a second list of details beside it.

// Limits of an encoded problem. Beyond them, only the sentence beside it counts.
const maxEncoded, maxDepth = 16 << 10, 16

// MarshalJSON writes {"code": …, "args": […]}, or null if there is no code. An argument is a string or such an object.
// The sentence is left out, because every format has a field for it, which earlier releases read.
func (v Value) MarshalJSON() ([]byte, error) {
	if v.code == "" {
		return []byte("null"), nil
	}
	return json.Marshal(v.tree())
}

func (v Value) tree() any {
	if v.code == "" {
		return v.text
	}
	var args []any
	for _, arg := range unpack(v.args) {
		args = append(args, arg.tree())
	}
	return struct {
		Code Code  `json:"code"`
		Args []any `json:"args,omitempty"`
	}{v.code, args}
}

// UnmarshalJSON leaves the zero value for a problem that the table lacks, since a later release may have sent it.
func (v *Value) UnmarshalJSON(b []byte) error {
	*v = Value{}
	if len(b) > maxEncoded {
		return nil
	}
	var tree any
	err := json.Unmarshal(b, &tree)
	if decoded, ok := ofTree(tree, maxDepth); ok && decoded.code != "" {
		*v = decoded
	}
	return err
}

func ofTree(tree any, depth int) (_ Value, ok bool) {
	if text, isText := tree.(string); isText {
		return Text(text), true
	}
	object, _ := tree.(map[string]any)
	code, _ := object["code"].(string)
	list, _ := object["args"].([]any)
	if e := table[Code(code)]; e == nil || e.arity() != len(list) || depth == 0 {
		return Value{}, false
	}
	args := make([]Value, len(list))
	for i := range list {
		if args[i], ok = ofTree(list[i], depth-1); !ok {
			return Value{}, false
		}
	}
	return Code(code).with(args), true
}

// GobEncode is for the child process of a scan.
func (v Value) GobEncode() ([]byte, error) { return v.MarshalJSON() }

// GobDecode is like UnmarshalJSON.
func (v *Value) GobDecode(b []byte) error { return v.UnmarshalJSON(b) }

// Split returns the two fields in which a struct keeps a problem. [Value.Worded] joins them again.
func (v Value) Split() (reason string, detail Value) {
	if v.code == "" {
		return v.text, Value{}
	}
	return v.text, v
}

// Append adds a problem to a list of sentences, and at the same position to a list of details, which may be shorter.
func Append(reasons []string, details []Value, v Value) ([]string, []Value) {
	if v.code != "" {
		for len(details) < len(reasons) {
			details = append(details, Value{})
		}
		details = append(details[:len(reasons)], v)
	}
	return append(reasons, v.text), details
}

// Zip returns the problems in two lists that [Append] has built.
func Zip(reasons []string, details []Value) (problems []Value) {
	for i, reason := range reasons {
		var v Value
		if i < len(details) {
			v = details[i]
		}
		problems = append(problems, v.Worded(reason))
	}
	return problems
}
