package trace

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/application"
)

// Nearly every request looks up its session and its user. Spans do not say so, so the lookups are recognized by names.
var (
	sessionTable = regexp.MustCompile(`(?i)(^|\.)((django|spring|user|auth)_)?sessions?(_attributes)?$|` +
		`(^|[._])(authtoken_token|(access|auth|api)_?(token|key)s?)$`)
	// onlySessions matches those of them that cannot be anything else, such as the sessions of a conference.
	onlySessions = regexp.MustCompile(`(?i)(django|spring|auth)_session`)
	sessionKey   = regexp.MustCompile(`(?i)[/:.](sess|sessions?)[:._-]`)
	userTable    = regexp.MustCompile(`(?i)(user|account|member)s?$`)
	// loginColumn matches the columns by which a session or a user is looked up.
	loginColumn = regexp.MustCompile(`(?i)^(s?id|uuid|(user|session)_?(id|key|name|token)|email|login|key|token(_hash)?)$`)
	credential  = regexp.MustCompile(`(?i)password|passwd|pw_?hash|salt$|secret|token`)
	// plainSessions matches the tables that may hold other sessions than logins, and loginState the columns that show
	// that they do hold logins.
	plainSessions = regexp.MustCompile(`(?i)(^|\.)sessions?$`)
	loginState    = regexp.MustCompile(`(?i)^(sid|sess|(session_?)?(data|key)|payload|ip(_?address)?|user_?agent)$|` +
		`token|secret|csrf|expir|revoked|valid|last_?(activ|seen|access)`)
	// bookkeeping matches the columns that nearly any table has.
	bookkeeping = regexp.MustCompile(`(?i)^(id|uuid|(created|inserted|updated|modified|deleted)(_?(at|on))?)$`)
	// aboutUsers matches endpoints for which the user's row is data.
	aboutUsers = regexp.MustCompile(`(?i)user|account|member|profile|\bme\b|whoami|log_?in|sign_?in|password`)
)

// looksUp reports whether a statement does nothing but find a session, a user, or both, by a key of a table that matches.
func (u *uses) looksUp(table *regexp.Regexp) bool {
	found := false
	for _, s := range u.reads {
		if !sessionTable.MatchString(s.Name.Name) && !userTable.MatchString(s.Name.Name) {
			return false
		}
		found = found || s.Kinds&graph.Filter != 0 && table.MatchString(s.Name.Name) && loginColumn.MatchString(s.Name.Column)
	}
	return found && len(u.writes) == 0 && !u.readsOtherSessions()
}

// lookupRole returns findsSession or findsUser if an access does nothing else, and otherwise 0.
func (u *uses) lookupRole(a access) role {
	switch {
	case u.looksUp(sessionTable), a.store.Kind == kindKeyValue && sessionKey.MatchString(a.store.Name):
		return findsSession
	case u.looksUp(userTable):
		return findsUser
	}
	return 0
}

// readsOtherSessions reports whether a statement reads content, such as a title, from a table named sessions, and none of
// the columns that are typical of logins.
func (u *uses) readsOtherSessions() bool {
	content := false
	for _, s := range u.reads {
		switch column := s.Name.Column; {
		case column == "" || !plainSessions.MatchString(s.Name.Name):
		case loginState.MatchString(column):
			return false
		case s.Kinds&graph.Identity != 0 && !loginColumn.MatchString(column) && !bookkeeping.MatchString(column):
			content = true
		}
	}
	return content
}

// mayCopy reports whether the operation selects a column and sets one of the same name in another table from a parameter.
func (o *operationFlows) mayCopy(s graph.Source) bool {
	if s.Kinds&graph.Identity == 0 || bookkeeping.MatchString(s.Name.Column) {
		return false
	}
	same := func(c graph.ColumnLineage) bool {
		return len(c.Inputs) == 0 && strings.EqualFold(c.Column, s.Name.Column)
	}
	for _, w := range o.accesses {
		for _, d := range w.uses.writes {
			if d.Name != s.Name.DataStore() && slices.ContainsFunc(d.Lineage.Columns, same) {
				return true
			}
		}
	}
	return false
}

func isCredential(s graph.Source) bool { return credential.MatchString(s.Name.Column) }

// loginLookups returns the accesses with which an endpoint finds out who calls it. An endpoint that uses nothing else has
// none: they are its data.
func (o *operationFlows) loginLookups() map[access]bool {
	if o.operation.Kind != application.KindEndpoint || strings.Contains(o.operation.Name, "session") {
		return nil
	}
	lookups, withoutFlows := map[access]bool{}, 0
	for a, w := range o.accesses {
		if a.calls() && len(w.called(a)) == 0 {
			withoutFlows++
		}
		if w.uses.lookupRole(a) == findsSession {
			lookups[a] = true
		}
	}
	if hasSession := len(lookups) > 0; hasSession && !aboutUsers.MatchString(o.operation.Name) {
		for a, w := range o.accesses {
			if w.uses.lookupRole(a) == findsUser && !w.isNoLogin {
				lookups[a] = true
			}
		}
	}
	if len(lookups)+withoutFlows == len(o.accesses) {
		return nil
	}
	return lookups
}

// loginSources returns what a login lookup contributes to an endpoint: columns that decide whether it answers, and
// values that it may copy. Credentials and the session stores of frameworks contribute nothing.
func (o *operationFlows) loginSources(reads []graph.Source) (sources []graph.Source) {
	for _, s := range reads {
		if !onlySessions.MatchString(s.Name.Name) && !sessionKey.MatchString(s.Name.Name) && !isCredential(s) {
			if !o.mayCopy(s) {
				s.Kinds = graph.Filter
			}
			sources = append(sources, s)
		}
	}
	return sources
}
