package eval

import (
	"cmp"
	"regexp"
)

// addingVerb matches the names of functions that put something into their arguments.
var addingVerb = regexp.MustCompile(`^_*(append|extend|fill|populate|collect|gather|discover)($|[_A-Z])`)

// fillArguments adds an unknown item to the lists that a function of an unknown library may fill. The program ignores
// the result of the call, so it passes an empty list for no other reason.
func (m *Machine) fillArguments(call *Unknown) {
	name := cmp.Or(call.Callee.Member, call.Callee.Name)
	if call.Callee.Path == "" {
		return
	}
	for _, v := range call.Args.Values() {
		list, ok := v.(*List)
		if !ok || list.Tuple {
			continue
		}
		if len(list.Items) == 0 || addingVerb.MatchString(name) {
			list.Items, list.vague = append(list.Items, foreign(m.Derived(call.Callee))), true
		}
	}
}
