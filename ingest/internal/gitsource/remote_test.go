package gitsource

import (
	"net/url"
	"strings"
	"testing"

	"github.com/go-git/go-git/v5/plumbing/transport"
)

func TestURLs(t *testing.T) {
	for from, want := range map[string]string{
		"https://ann:pw@host/team/dw.git?branch=a+b&path=/dbt/": "https://host/team/dw.git dw/dbt a+b",
		"git+http://host/dw":               "http://host/dw dw ",
		"git@host:team/dw.git?branch=v1":   "ssh://host/team/dw.git dw v1",
		"git+ssh://git@host:2222/dw":       "ssh://host:2222/dw dw ",
		"https://host/org/data/_git/dw":    "https://host/org/data/_git/dw dw ",
		"git@host:v3/org/data/dw?branch=a": "ssh://host/v3/org/data/dw dw a",
		"git+file:///srv/dw":               "write a git URL",
		"https://host/dw.git#main":         "a git URL takes only",
		"https://host/dw.git?ref=main":     "a git URL takes only",
		"https://host/dw.git?path=a/../..": "the option path",
		"tasks+https://host/dw.git":        "not git",
		"./dw.git":                         "not git",
	} {
		got := "not git"
		if u, _ := url.Parse(URL(from)); u.Scheme != "" {
			if r, err := New(from, *u, ""); err != nil {
				got = err.Error()
			} else {
				got = r.url.String() + " " + r.Name() + " " + r.branch
			}
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s, want %s", from, got, want)
		}
	}
}

func TestServerIsAskedForThePathThatGitAsksFor(t *testing.T) {
	for from, want := range map[string]string{
		"git@host:dw.git?branch=a":     "dw.git",
		"git@host:/srv/dw.git":         "/srv/dw.git",
		"git@host:v3/org/My%20Data/dw": "v3/org/My%20Data/dw",
		"ssh://git@host/dw.git":        "/dw.git",
	} {
		r := must(New(from, *must(url.Parse(URL(from))), ""))
		if got := must(transport.NewEndpoint(r.address)); got.Path != want || got.Host != "host" {
			t.Errorf("%s: asks %s for %s, want %s", from, got.Host, got.Path, want)
		}
	}
}
