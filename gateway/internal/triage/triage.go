// Package triage matches what people have done about incidents with the problems that cause them.
//
// Problems are computed, and their beginnings move: old runs expire, and learnt due times change. So an action belongs
// to a problem of its node and kind that was open when the action was taken. A mute also covers the problem's returns
// until it ends, since a job that fails on and off would otherwise need a new one each time.
package triage

import (
	"cmp"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/graph"
)

// Actions has the actions of a catalog by the ID of each name that they were stored with.
type Actions map[graph.ID][]catalog.IncidentAction

// Load returns the actions of a catalog, which may be nil.
func Load(state *catalog.State) Actions {
	all := Actions{}
	if state == nil {
		return all
	}
	for a := range state.IncidentActions() {
		for _, name := range append([]catalog.Node{a.Cause.Of}, a.Cause.Aliases...) {
			id := name.Graph().ID()
			all[id] = append(all[id], a)
		}
	}
	return all
}

// ofNode returns the actions on a node by any of its names, oldest first.
func (all Actions) ofNode(node graph.ID, names Names) []catalog.IncidentAction {
	actions := slices.Clone(all[node])
	for _, name := range names {
		actions = append(actions, all[name.ID()]...)
	}
	slices.SortFunc(actions, func(a, b catalog.IncidentAction) int { return cmp.Compare(a.Version, b.Version) })
	return slices.CompactFunc(actions, func(a, b catalog.IncidentAction) bool { return a.Version == b.Version })
}

// CauseOf returns what identifies a problem of a node in an action.
func CauseOf(names Names, p *health.Problem) catalog.IncidentCause {
	c := unnamedCause(p)
	c.Of = catalog.NodeOf(names[0])
	for _, alias := range names.StoredAliases() {
		c.Aliases = append(c.Aliases, catalog.NodeOf(alias))
	}
	return c
}

// unnamedCause is CauseOf without the names of the node.
func unnamedCause(p *health.Problem) catalog.IncidentCause {
	return catalog.IncidentCause{Kind: string(p.Kind), Test: p.Test, Column: p.Column, Since: p.Since.UnixNano()}
}

// A Status is what has been done about one incident. The zero value is nothing.
type Status struct {
	// Actions are sorted from old to new.
	Actions []catalog.IncidentAction
	// The actions that are in effect, or nil. A mute may outlast the incident.
	Acknowledged, Assigned, Muted *catalog.IncidentAction
	// Silenced is set if the incident is muted, or was when it ended.
	Silenced bool
}

// Of returns the status of the incident that a problem causes, as it was at a time. names are those of its node.
func (all Actions) Of(p *health.Problem, names Names, at time.Time) (s Status) {
	began, now, end := p.Since.UnixNano(), at.UnixNano(), at.UnixNano()
	if !p.Until.IsZero() {
		end = min(now, p.Until.UnixNano())
	}

	// Mutes and their ends count whichever return of the problem they were made for.
	var mute, muteAtEnd *catalog.IncidentAction
	actions, cause := all.ofNode(p.Node, names), unnamedCause(p)
	for i, a := range actions {
		if a.At > now || !a.Cause.IsLike(cause) {
			continue
		}
		action := &actions[i]
		isOwn := a.Cause.Since == began || began <= a.At && a.At <= end
		if isOwn && len(s.Actions) == 0 && lasts(muteAtEnd, began) {
			s.add(muteAtEnd) // it explains why the incident began in silence
		}
		if isOwn {
			s.add(action)
		}
		switch a.Verb {
		case catalog.Mute:
			mute = action
		case catalog.Unmute:
			mute = nil
		}
		if a.At <= end {
			muteAtEnd = mute
		}
	}
	if len(s.Actions) == 0 && lasts(muteAtEnd, began) {
		s.add(muteAtEnd)
	}
	s.Silenced = lasts(muteAtEnd, end)
	if lasts(mute, now) {
		s.Muted = mute
	}
	return s
}

// lasts reports whether a mute, which may be nil, ends after a time.
func lasts(mute *catalog.IncidentAction, after int64) bool { return mute != nil && mute.Until > after }

func (s *Status) add(a *catalog.IncidentAction) {
	s.Actions = append(s.Actions, *a)
	switch a.Verb {
	case catalog.Acknowledge:
		s.Acknowledged = a
	case catalog.Unacknowledge:
		s.Acknowledged = nil
	case catalog.Assign:
		s.Assigned = a
	case catalog.Unassign:
		s.Assigned = nil
	}
}

// IsChangedBy reports whether an action would have an effect. Undoing what is not in effect has none, and neither has
// repeating what is, unless that adds a note or somebody else takes over.
func (s Status) IsChangedBy(a catalog.IncidentAction) bool {
	switch a.Verb {
	case catalog.Unacknowledge:
		return s.Acknowledged != nil
	case catalog.Unassign:
		return s.Assigned != nil
	case catalog.Unmute:
		return s.Muted != nil
	}
	isRepeated := func(last *catalog.IncidentAction) bool {
		if last == nil || last.Verb != a.Verb || last.Who != a.Who {
			return false
		}
		addsNote := a.Note != "" && a.Note != last.Note
		return !addsNote && a.Assignee == last.Assignee && a.Until == last.Until
	}
	return !slices.ContainsFunc([]*catalog.IncidentAction{s.Acknowledged, s.Assigned, s.Muted}, isRepeated)
}

// Assignee returns whom the incident is assigned to, or an empty string.
func (s Status) Assignee() string {
	if s.Assigned == nil {
		return ""
	}
	return s.Assigned.Assignee
}

// Version returns that of the catalog with the last action, or 0.
func (s Status) Version() uint64 {
	if len(s.Actions) == 0 {
		return 0
	}
	return s.Actions[len(s.Actions)-1].Version
}
