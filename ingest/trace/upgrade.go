package trace

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/application"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// namesVersion grows when spans lead to other names. Operations and accesses that were last seen under an earlier version are
// outdated. They are renamed where their new name follows from the old one, and otherwise end when traces replace them.
const namesVersion = 1

func (u *usage) outdated() bool { return u.NamesVersion < namesVersion && !u.FirstSeen.IsZero() }

// upgrade renames what is outdated. It runs with the first trace after a restore, so that opening a store changes nothing.
func (f *flows) upgrade() {
	f.needsUpgrade = false
	for _, s := range f.services {
		full := len(s.operations) >= maxOperations
		for _, o := range slices.Collect(maps.Values(s.operations)) {
			switch {
			case !o.outdated():
			case full && len(o.accesses) == 0: // probably the path of a scan
				f.retire(s, o)
			default:
				f.rename(s, o, currentName(o.operation))
			}
		}
		f.joinLanguages(s)
	}
}

func currentName(o application.Operation) application.Operation {
	if o.Kind == application.KindEndpoint {
		o.Name = currentEndpoint(o.Name)
	} else {
		o.Name = withoutSecrets(o.Name)
	}
	return o
}

// rename gives an operation a name, which another may have already, and its accesses and addresses their current names.
func (f *flows) rename(s *serviceFlows, o *operationFlows, name application.Operation) {
	f.release(o)
	accesses, addresses, to := o.accesses, o.addresses, o
	f.accesses -= len(accesses)
	o.accesses, o.addresses = map[access]*accessFlows{}, nil
	if name != o.operation {
		f.retire(s, o)
		to = f.operation(s.service, name)
		to.merge(&o.usage)
		to.news = append(to.news, o.news...)
		addMarks(&to.marks, o.marks)
		to.addProbes(o.probes...)
		if former, ok := o.operation.Store(s.service); ok && withoutSecrets(former.Name) == former.Name {
			to.addAddress(&access{store: former}) // definitions and links may use it
		}
	}
	for _, a := range addresses {
		if !strings.HasPrefix(a.Namespace, graph.ServiceScheme) {
			a.Name = graph.FoldPlaceholders(application.WithoutSlash(currentEndpoint(a.Name)))
		}
		to.addAddress(&access{store: a})
	}
	for a, w := range accesses {
		if a = a.current(); to.accesses[a] != nil {
			to.accesses[a].merge(&w.usage)
			to.accesses[a].mergeOrder(w)
		} else if !isSystemTable(a.store.Namespace, a.store.Name) {
			w.uses, to.accesses[a] = nil, w
			f.accesses++
		}
	}
	to.changed = true
}

func withoutSecrets(path string) string { return redact.Path(path, "{id}") }

func currentEndpoint(name string) string {
	at := strings.IndexByte(name, '/')
	if at < 0 || at > 0 && name[at-1] != ' ' {
		return name // not HTTP
	}
	return name[:at] + withoutSecrets(application.Route(name[at:]))
}

// current returns a stored access with the names that a span would lead to now.
func (a access) current() access {
	switch {
	case a.calls():
		a.store.Name = currentEndpoint(a.store.Name)
		if strings.Contains(a.store.Name, "%20") {
			a.store.Name = foldOperation(a.store.Name)
		}
	case a.statement.SQL != "":
		a.statement.Namespace, _ = naming.Namespace(a.statement.Namespace)
	default:
		a.store = canonical(a.store)
	}
	return a
}

// retire removes an operation. The next report ends it in the store.
func (f *flows) retire(s *serviceFlows, o *operationFlows) {
	f.release(o)
	if own, ok := o.operation.Store(s.service); ok {
		f.former = append(f.former, own)
	}
	delete(s.operations, o.operation)
	f.accesses -= len(o.accesses)
	s.retired = append(s.retired, o)
}

// release adds the names that an operation uses to the former ones.
func (f *flows) release(o *operationFlows) {
	f.former = append(f.former, o.addresses...)
	for a := range o.accesses {
		f.releaseAccess(a)
	}
}

// releaseAccess leaves tables out: they exist whether or not an application uses them.
func (f *flows) releaseAccess(a access) {
	if a.calls() || a.store.Kind == kindKeyValue || a.store.Kind == kindTopic {
		f.former = append(f.former, a.store)
	}
}

// find returns an operation without adding it, or nil.
func (f *flows) find(of application.Service, o application.Operation) *operationFlows {
	if s := f.services[of]; s != nil {
		return s.operations[o]
	}
	return nil
}

// dropOutdated removes the outdated accesses of an operation that match.
func (f *flows) dropOutdated(o *operationFlows, matches func(access) bool) {
	for a, w := range o.accesses {
		if w.outdated() && matches(a) {
			f.releaseAccess(a)
			delete(o.accesses, a)
			f.accesses--
			o.changed = true
		}
	}
}

// replaceOperation ends what earlier versions stored for a span that begins the operation o.
func (f *flows) replaceOperation(o *operationFlows, s *span) {
	if o.outdated() {
		o.changed = true
		f.dropOutdated(o, func(a access) bool { return a.hasUnknownKeys() })
	}
	if s.detail == nil || s.detail.shared == "" {
		return
	}
	name := application.Operation{Kind: o.operation.Kind, Name: s.detail.shared}
	for _, of := range [...]application.Service{s.service.Service, s.service.production} {
		// A request that was refused says nothing against an endpoint that has used data.
		old := f.find(of, name)
		if old != nil && old != o && old.outdated() && (o.operation.Name != otherOperations || len(old.accesses) == 0) {
			f.retire(f.services[of], old)
		}
	}
}

// replaceAccess ends what earlier versions stored for an access that is new to the operation o.
func (f *flows) replaceAccess(o *operationFlows, a access, s *span) {
	replaced := func(old access) bool {
		if a.statement.SQL != "" { // the same with an ORM's parameters, or with another reading of db.namespace
			return withoutParameters(old.statement.SQL) == withoutParameters(a.statement.SQL) &&
				(old.statement.Database == a.statement.Database || strings.HasSuffix(old.statement.Schema, a.statement.Database))
		}
		return s.detail != nil && s.detail.shared != "" && old.store.Name == s.detail.shared && old.store.Writes == a.store.Writes
	}
	f.dropOutdated(o, replaced)
	if mixed := f.find(s.service.production, o.operation); mixed != nil {
		a.store.Namespace = strings.Replace(a.store.Namespace, s.service.environment, "", 1)
		f.dropOutdated(mixed, func(old access) bool {
			return old == a || replaced(old) && old.statement.Namespace == a.statement.Namespace ||
				old.hasUnknownKeys() && old.store.Namespace == a.store.Namespace
		})
	}
}

var numberedParameter = regexp.MustCompile(`\$\d+`)

func withoutParameters(sql string) string { return numberedParameter.ReplaceAllString(sql, "?") }

// leaveProduction removes from production what earlier versions stored there of an operation of another environment.
func (f *flows) leaveProduction(o *operationFlows, of *service) {
	mixed := f.find(of.production, o.operation)
	switch {
	case mixed == nil || !o.changed:
	case mixed.outdated() && len(mixed.accesses) == 0:
		f.retire(f.services[of.production], mixed)
	default:
		before := len(mixed.addresses)
		mixed.addresses = slices.DeleteFunc(mixed.addresses, func(a application.Store) bool { return slices.Contains(o.addresses, a) })
		mixed.changed = mixed.changed || len(mixed.addresses) < before
	}
}
