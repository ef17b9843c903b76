package trace

// Frameworks that translate a site report each language as a route of its own: /en-gb/basket/ and /de/basket/. One
// prefix may be an ordinary word, so routes are only joined once a service has the same one under two languages.

import (
	"maps"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"headwater/ingest/application"
)

// anyLanguage replaces the language in a route.
const anyLanguage = "/{lang}"

// maxLanguages is the number of addresses of an endpoint with anyLanguage.
const maxLanguages = 100

// ordinaryWords are codes of languages that routes use more often for something else.
var ordinaryWords = wordSet(`am an as ba be br ce co cr cv ha hi ho hr id ie ii io is it ki la li ln lo mi ml mr ms my
	na no nr oc om or os pa pi ps qu rm rn sa sc sd se sg sm so ss st su tn to ts tt ty ve wa`)

// A translatedRoute is the name of an endpoint whose path begins with the code of a language.
type translatedRoute struct {
	// name has anyLanguage in its place.
	name string
	// isClear is set unless the code is one of ordinaryWords.
	isClear bool
}

// translatedRouteOf returns the route for an operation, or false if its path has no such prefix.
func translatedRouteOf(o application.Operation) (translatedRoute, bool) {
	method, path, _ := strings.Cut(o.Name, " /")
	prefix, _, _ := strings.Cut(path, "/")
	code, region, hasRegion := strings.Cut(strings.Replace(prefix, "_", "-", 1), "-")
	if o.Kind != application.KindEndpoint || len(code) != 2 || code != strings.ToLower(code) {
		return translatedRoute{}, false
	}
	if _, err := language.ParseBase(code); err != nil || hasRegion && !isRegionOrScript(region) {
		return translatedRoute{}, false
	}
	return translatedRoute{method + " " + anyLanguage + path[len(prefix):], hasRegion || !ordinaryWords[code]}, true
}

func isRegionOrScript(s string) bool {
	if len(s) == len("Hans") {
		_, err := language.ParseScript(s)
		return err == nil
	}
	_, err := language.ParseRegion(s)
	return err == nil && (len(s) == len("GB") || s == "419")
}

func isTranslated(o application.Operation) bool { return strings.Contains(o.Name, " "+anyLanguage) }

// inAnyLanguage returns the name under which a service counts an operation that it does not have yet.
func (s *serviceFlows) inAnyLanguage(o application.Operation) application.Operation {
	route, ok := translatedRouteOf(o)
	joined := application.Operation{Kind: o.Kind, Name: route.name}
	isJoined := s.operations[joined] != nil || s.hasLanguages && route.isClear
	if ok && isJoined {
		return joined
	}
	s.mayHaveLanguages = s.mayHaveLanguages || ok
	return o
}

// joinLanguages joins the endpoints of a service that differ only in their language.
func (f *flows) joinLanguages(s *serviceFlows) {
	s.mayHaveLanguages = false
	count, isClear := map[string]int{}, map[string]bool{}
	for o := range s.operations {
		if route, ok := translatedRouteOf(o); ok {
			count[route.name]++
			isClear[route.name] = isClear[route.name] || route.isClear
			s.hasLanguages = s.hasLanguages || count[route.name] > 1 && isClear[route.name]
		}
	}
	if !s.hasLanguages {
		return
	}
	byName := func(a, b application.Operation) int { return strings.Compare(a.Name, b.Name) }
	for _, o := range slices.SortedFunc(maps.Keys(s.operations), byName) {
		if route, ok := translatedRouteOf(o); ok && isClear[route.name] {
			f.rename(s, s.operations[o], application.Operation{Kind: o.Kind, Name: route.name})
		}
	}
}
