package atlasapi

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// parameters are those of a request's URL that have not been read yet.
type parameters struct {
	unread url.Values
	// invalid is the error for the first one with a wrong value.
	invalid error
}

func parseParameters(query string) (parameters, error) {
	values, err := url.ParseQuery(query)
	if err != nil {
		return parameters{}, badRequest("the parameters are not valid: %v", err)
	}
	delete(values, "_") // jQuery adds it to bypass caches
	return parameters{unread: values}, nil
}

func (p *parameters) all(name string) []string {
	defer delete(p.unread, name)
	return p.unread[name]
}

func (p *parameters) text(name string) string {
	values := p.all(name)
	if len(values) > 1 {
		p.invalid = cmp.Or(p.invalid, badRequest("%s: must not be repeated", name))
	}
	return strings.Join(values, "")
}

func (p *parameters) boolean(name string) bool {
	s := strings.ToLower(p.text(name))
	if s != "" && s != "true" && s != "false" {
		p.invalid = cmp.Or(p.invalid, badRequest("%s: must be true or false, not %.40q", name, s))
	}
	return s == "true"
}

func (p *parameters) number(name string, otherwise int) int {
	s := p.text(name)
	n, err := strconv.ParseInt(cmp.Or(s, strconv.Itoa(otherwise)), 10, 32)
	if err != nil {
		p.invalid = cmp.Or(p.invalid, badRequest("%s: must be a whole number, not %.40q", name, s))
	}
	return int(n)
}

// done returns an error if a parameter is invalid, or has a value and has not been read.
func (p *parameters) done() error {
	for _, name := range slices.Sorted(maps.Keys(p.unread)) {
		if strings.Join(p.unread[name], "") != "" {
			return cmp.Or(p.invalid, badRequest("the parameter %.80q is not implemented", name))
		}
	}
	return p.invalid
}
