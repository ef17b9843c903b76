package catalogfile

import (
	"crypto/rand"
	"errors"
	"fmt"
	"iter"
	"reflect"
	"slices"
	"strings"

	"headwater/analysis/layers"
	"headwater/gateway/catalog"
)

// A section is a key at the top of a file. Its functions take and return values of entryType.
type section struct {
	name      string
	entryType reflect.Type
	// single is set if the section is one entry and not a list.
	single bool
	// needsGateways is set if a server that runs alone has no such entries.
	needsGateways bool
	read          func(*catalog.State) []any
}

// sections are ordered so that entries refer only to earlier ones.
var sections = []section{
	ofCluster(list("regions", (*catalog.State).Regions)),
	ofCluster(list("namespaces", (*catalog.State).NamespaceRules)),
	list("naming", (*catalog.State).NamingRules),
	list("aliases", (*catalog.State).Aliases),
	ofCluster(list("globalTables", declaredTables)),
	list("filters", (*catalog.State).Filters),
	single("layers", (*catalog.State).Layering),
	single("securityLevels", func(s *catalog.State) (levels, bool) { return s.SecurityLevels(), s.GovernsTags() }),
	list("tags", (*catalog.State).TagDefinitions),
	list("tagRules", (*catalog.State).TagRules),
	list("policies", (*catalog.State).Policies),
	converted("deadlines", (*catalog.State).Deadlines, exportDeadline),
	converted("notifications", (*catalog.State).NotificationRules, exportNotification),
}

// Types returns the type of each section's value. Its fields have the keys of their JSON.
func Types() map[string]reflect.Type {
	types := map[string]reflect.Type{}
	for _, s := range sections {
		types[s.name] = s.entryType
		if !s.single {
			types[s.name] = reflect.SliceOf(s.entryType)
		}
	}
	return types
}

// levels is the scale of security levels.
type levels []string

func converted[S, T any](name string, all func(*catalog.State) iter.Seq[S], export func(S) T) section {
	return section{name: name, entryType: reflect.TypeFor[T](), read: func(s *catalog.State) (entries []any) {
		for stored := range all(s) {
			entries = append(entries, export(stored))
		}
		return entries
	}}
}

func list[T any](name string, all func(*catalog.State) iter.Seq[T]) section {
	return converted(name, all, func(entry T) T { return entry })
}

func single[T any](name string, get func(*catalog.State) (T, bool)) section {
	return section{name: name, entryType: reflect.TypeFor[T](), single: true, read: func(s *catalog.State) []any {
		if entry, ok := get(s); ok {
			return []any{entry}
		}
		return nil
	}}
}

func ofCluster(s section) section {
	s.needsGateways = true
	return s
}

// declaredTables returns the global tables without what data catalogs have fed.
func declaredTables(s *catalog.State) iter.Seq[catalog.DeclareTable] {
	return func(yield func(catalog.DeclareTable) bool) {
		for t := range s.Tables() {
			declared := catalog.DeclareTable{Name: t.Name, Kind: t.Kind}
			for _, m := range t.Members {
				if slices.Contains(m.Sources, catalog.Declared) {
					declared.Members = append(declared.Members, m.Name)
				}
			}
			if (t.Declared || declared.Members != nil) && !yield(declared) {
				return
			}
		}
	}
}

// identify returns the name of an entry, which is equal for entries that replace each other, and the change that
// removes it. The change is nil for security levels, which can only be replaced.
func identify(entry any) (name string, remove catalog.Change) {
	switch e := entry.(type) {
	case catalog.Region:
		return e.Name, catalog.RemoveRegion{Name: e.Name}
	case catalog.NamespaceRule:
		return folded(catalog.Name{Namespace: e.Namespace}), catalog.RemoveNamespaceRule{Namespace: e.Namespace}
	case catalog.NamingRule:
		from := catalog.Name{Region: e.Region, Namespace: e.Namespace, Name: e.Prefix + "*"}
		return folded(from), catalog.RemoveNamingRule{Region: e.Region, Namespace: e.Namespace, Prefix: e.Prefix}
	case catalog.Alias:
		return folded(e.From), catalog.RemoveAlias{From: e.From}
	case catalog.DeclareTable:
		return e.Name, catalog.RemoveTable{Name: e.Name}
	case catalog.Filter:
		return e.Name, catalog.RemoveFilter{Name: e.Name}
	case catalog.Layering:
		return "", catalog.SetLayers{}
	case catalog.TagDefinition:
		return strings.ToLower(e.Name), catalog.RemoveTagDefinition{Name: e.Name}
	case catalog.TagRule:
		return e.Name, catalog.RemoveTagRule{Name: e.Name}
	case catalog.Policy:
		return strings.ToLower(e.Tag), catalog.RemovePolicy{Tag: e.Tag}
	case deadline:
		return e.Name, catalog.RemoveDeadline{Name: e.Name}
	case notification:
		return e.Name, catalog.RemoveNotificationRule{Name: e.Name}
	}
	return "", nil
}

// folded returns a name without the differences that its system ignores.
func folded(n catalog.Name) string {
	namespace, name := n.Graph().Folded()
	return strings.TrimSpace(n.Region + " " + namespace + " " + name)
}

// set returns the change that adds an entry, or that replaces old unless that is nil.
func set(entry, old any, t Target) (catalog.Change, error) {
	switch e := entry.(type) {
	case catalog.Region:
		return catalog.SetRegion{Region: e}, nil
	case catalog.NamespaceRule:
		was, _ := old.(catalog.NamespaceRule)
		return catalog.SetNamespaceRule{NamespaceRule: e, Was: was.Region}, nil
	case catalog.NamingRule:
		return catalog.SetNamingRule{NamingRule: e}, nil
	case catalog.Alias:
		return catalog.SetAlias{Alias: e}, nil
	case catalog.DeclareTable:
		return e, nil
	case catalog.Filter:
		return catalog.SetFilter{Filter: e}, nil
	case catalog.Layering:
		if _, ok := layers.Preset(e.Preset); !ok && (e.Preset != "" || len(e.Layers) == 0) {
			return nil, fieldError{"preset", fmt.Errorf("must be %s", strings.Join(layers.PresetNames(), " or "))}
		}
		return catalog.SetLayers{Layering: e}, nil
	case levels:
		return catalog.SetSecurityLevels{Levels: e}, nil
	case catalog.TagDefinition:
		return catalog.SetTagDefinition{TagDefinition: e}, nil
	case catalog.TagRule:
		// The catalog would define the tag, and would then have an entry that the file lacks.
		if _, ok := t.State.TagDefinition(e.Tag); !ok {
			return nil, fieldError{"tag", errors.New("is not defined; add it to the section tags")}
		}
		return catalog.SetTagRules{Rules: []catalog.TagRule{e}}, nil
	case catalog.Policy:
		return catalog.SetPolicy{Policy: e, Key: rand.Text()}, nil
	case deadline:
		return e.set(t)
	default:
		return e.(notification).set(t)
	}
}
