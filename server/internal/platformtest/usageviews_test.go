package platformtest

import (
	"fmt"
	"strings"
	"testing"
)

func TestReadsThroughTheViewOfAnotherRegionCastADoubt(t *testing.T) {
	t.Parallel()
	p := newPlatform("db")
	s := newSpread(t, 1, p.namespace)
	for i, r := range []request{
		batch(p.sqlTask("names.sql", "create view far.names as select name from app.riders")),
		batch(p.query(p.began(nights-1, 30), "ann", "select name from far.names")),
	} {
		for _, at := range []*site{s.alone, s.regions[i]} {
			at.send(r)
			at.settle()
		}
	}
	s.settle()

	query := fmt.Sprintf(`{ usage(of: %s) { reads doubts { message } } }`, refTo(p.namespace, "ferry.app.riders"))
	for url, want := range map[string]string{
		s.alone.url: `{"doubts":[],"reads":1}`,
		s.url:       "reads through the view ferry.far.names may be missing",
	} {
		if got := encode(ask[object](t, url, query)); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
