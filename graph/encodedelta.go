package graph

import (
	"headwater/graph/codec"
)

func codeDelta(c *codec.Coder, d *Delta) {
	subject, state := d.Subject, uint8(d.State)
	if d.ParentRun != "" {
		state |= hasParentRun
	}
	switch d.Task {
	case Expire:
		state = expireState
	case Rederive:
		state = rederiveState
	case Rebind:
		state = rebindState
	case SetRemovals:
		state = removalsState
	case Retire:
		state = retireState
	case SetVariants:
		state = variantsState
		if d.KeepSpans != 0 {
			state = laterSpansState
		}
	case Explain:
		state = explainState
	case SetActivity:
		state = activityState
	case Retract:
		state = retractState
	case Observe:
		state = observeState
	case Unobserve:
		state = unobserveState
	case RederiveUsers:
		subject, state = Name{Kind: DataStoreKind, Column: d.Node.String()}, rederiveState
	case Forget:
		subject, state = Name{Kind: DataStoreKind, Column: d.Node.String()}, forgetState
	}
	CodeName(c, &subject)
	c.String(&d.Origin)
	c.String(&d.Run)
	codec.Small(c, &state)
	if state >= hasParentRun && state < 2*hasParentRun {
		c.String(&d.ParentRun)
		state &^= hasParentRun
	}
	c.Int64(&d.Time)
	if c.Decoding() {
		d.setTask(c, subject, state)
	}
	if d.Task == Rebind {
		CodeBindings(c, &d.Bindings)
	}
	if d.Task == SetRemovals {
		CodeRemovals(c, &d.Removals)
	}
	if d.Task == SetVariants {
		CodeVariation(c, &d.Variation)
	}
	if state == laterSpansState {
		c.Int64(&d.KeepSpans)
		if d.KeepSpans == 0 {
			c.Fail()
		}
	}
	if d.Task == Explain {
		CodeExplanations(c, &d.Explanations)
	}
	if d.Task == Retract {
		codeRetraction(c, &d.Retraction)
	}
	if d.Task == SetActivity {
		codec.Small(c, &d.Activity)
	}
	if !c.Decoding() && d.encoded != nil {
		c.Append(d.encoded[1:]) // sealed: already encoded, behind its format version
	} else {
		codeContent(c, &d.Content)
	}
	codec.List(c, &d.Observed, 1, func(c *codec.Coder, s *Observation) {
		CodeName(c, &s.Name)
		c.Bytes(&s.Facets)
		codec.Strings(c, &s.Partitions)
	})
}

// In the binary form a delta's task is a special value of its state, and the node of RederiveUsers and Forget is the
// column of an otherwise empty subject.
const (
	explainState    = 240
	laterSpansState = 241 // SetVariants with KeepSpans
	unobserveState  = 244
	observeState    = 245
	retractState    = 246

	forgetState   = 248
	activityState = 249
	variantsState = 250
	retireState   = 251
	removalsState = 252
	rebindState   = 253
	rederiveState = 254
	expireState   = 255
)

// hasParentRun is added to the state of a delta with a ParentRun.
const hasParentRun = 64

// setTask restores what codeDelta encodes in the subject and the state.
func (d *Delta) setTask(c *codec.Coder, subject Name, state uint8) {
	d.Subject = subject
	switch {
	case state == expireState:
		d.Task = Expire
	case state == rebindState:
		d.Task = Rebind
	case state == removalsState:
		d.Task = SetRemovals
	case state == retireState:
		d.Task = Retire
	case state == variantsState, state == laterSpansState:
		d.Task = SetVariants
	case state == explainState:
		d.Task = Explain
	case state == retractState:
		d.Task = Retract
	case state == observeState:
		d.Task = Observe
	case state == unobserveState:
		d.Task = Unobserve
	case state == activityState:
		d.Task = SetActivity
	case state != rederiveState && state != forgetState:
		d.State = RunState(state)
	case subject.Kind == ProcessKind:
		d.Task = Rederive
	default:
		id, err := ParseID(subject.Column)
		if err != nil {
			c.Fail()
		}
		d.Task, d.Node, d.Subject = RederiveUsers, id, Name{}
		if state == forgetState {
			d.Task = Forget
		}
	}
}
