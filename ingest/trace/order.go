package trace

// The flows of an operation are a sum over its requests. Two facts can only be seen within a single request: in which
// order it reads and writes, and whether it looks up a user for a login.

import (
	"cmp"
	"math"
	"slices"

	"headwater/graph"
)

// A requestUse is one access in one request.
type requestUse struct {
	// request is the index of the span that begins it, and start is when the access began, or 0 if that is unknown.
	request   int32
	start     uint64
	operation *operationFlows
	flows     *accessFlows
}

// A role is what an access means for the others of its request.
type role uint8

const (
	// classified is set once the other bits are known.
	classified role = 1 << iota
	writesTables
	findsSession
	findsUser
)

// unordered is the step of a write whose start is unknown. It may follow every read.
const unordered = math.MaxUint16

// noteUse records that a request to an endpoint has an access.
func (e *evaluator) noteUse(o *operationFlows, a *access, w *accessFlows, request int32, s *span) {
	if w.role == 0 {
		u := w.uses
		if u == nil {
			u = e.analyze(*a, s.service.Service, w.isAtLimit)
		}
		if len(u.schemas) == 0 { // the next report would find the same
			w.uses = u
		}
		w.role = classified | u.lookupRole(*a)
		if a.statement.SQL != "" && len(u.writes) > 0 {
			w.role |= writesTables
		}
	}
	e.uses = append(e.uses, requestUse{request, s.detail.start, o, w})
}

// followRequests draws the conclusions from the uses of a trace.
func (e *evaluator) followRequests() {
	// A read that begins at the same time as a write may have come first.
	slices.SortFunc(e.uses, func(a, b requestUse) int {
		return cmp.Or(cmp.Compare(a.request, b.request), cmp.Compare(a.start, b.start),
			cmp.Compare(a.flows.role&writesTables, b.flows.role&writesTables))
	})
	for rest := e.uses; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].request == rest[0].request {
			n++
		}
		e.numberSteps(rest[:n])
		ruleOutLogins(rest[:n])
		rest = rest[n:]
	}
	e.uses = e.uses[:0]
}

// numberSteps updates the steps of the accesses of one request, which are in order. Only different statements count
// as further writes, so that the length of a loop changes nothing.
func (e *evaluator) numberSteps(request []requestUse) {
	e.written = e.written[:0]
	for _, u := range request {
		w, step := u.flows, uint16(len(e.written)+1)
		read, write := min(cmp.Or(w.readStep, step), step), w.writeStep
		switch {
		case w.role&writesTables == 0:
		case u.start == 0:
			write = unordered
		default:
			write = max(write, step)
			if !slices.Contains(e.written, w) {
				e.written = append(e.written, w)
			}
		}
		u.operation.changed = u.operation.changed || read != w.readStep || write != w.writeStep
		w.readStep, w.writeStep = read, write
	}
}

// ruleOutLogins marks the lookups of users that one request runs without a session, or more often than a login takes.
func ruleOutLogins(request []requestUse) {
	for i, u := range request {
		if w := u.flows; w.role&findsUser == 0 || w.isNoLogin {
			continue
		}
		hasSession := slices.ContainsFunc(request, func(u requestUse) bool { return u.flows.role&findsSession != 0 })
		isRepeated := slices.ContainsFunc(request[:i], func(before requestUse) bool { return before.flows == u.flows })
		if !hasSession || isRepeated {
			u.flows.isNoLogin, u.operation.changed = true, true
		}
	}
}

// A stepper gives sources their graph.Source.Step. It leaves out the steps that rule nothing out.
type stepper struct{ lastRead, firstWrite uint16 }

func newStepper(o *operationFlows) stepper {
	s := stepper{firstWrite: unordered}
	for _, w := range o.accesses {
		if len(w.uses.reads) > 0 {
			s.lastRead = max(s.lastRead, w.readStep)
		}
		s.firstWrite = min(s.firstWrite, cmp.Or(w.writeStep, unordered))
	}
	return s
}

// ofReads sets the step of the sources that an access reads.
func (s stepper) ofReads(w *accessFlows, reads []graph.Source) {
	for i := 0; i < len(reads) && w.readStep > s.firstWrite; i++ {
		reads[i].Step = w.readStep
	}
}

// ofWrite returns the step of the values that the accesses with a step write.
func (s stepper) ofWrite(step uint16) uint16 {
	if step < s.lastRead {
		return step
	}
	return 0
}

// mergeOrder adds what the requests of another operation have shown about the same access.
func (w *accessFlows) mergeOrder(other *accessFlows) {
	w.readStep, w.writeStep = min(w.readStep, other.readStep), max(w.writeStep, other.writeStep)
	w.isNoLogin = w.isNoLogin || other.isNoLogin
}
