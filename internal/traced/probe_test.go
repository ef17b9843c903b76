package traced

import (
	"slices"
	"testing"
)

func TestVerdictIsInTheOrigin(t *testing.T) {
	for _, v := range []Verdict{Unprobed, Seen, Undecided, NotSeen} {
		if got := VerdictOf(v.Origin("ENDPOINT", "GET /not-seen") + "/coarse"); got != v {
			t.Errorf("got %d, want %d", got, v)
		}
	}
	if got := VerdictOf("task/not-seen"); got != Unprobed {
		t.Errorf("another system has the verdict %d", got)
	}
}

func TestNearest(t *testing.T) {
	tables := []string{"crm.public.users", "shop.public.Users", "shop.old.users", "shop.public.orders"}
	for name, want := range map[string][]string{
		"shop.public.users": tables[1:2], "test.public.users": tables[:2], "users": tables[:3], "shop.public.ers": nil,
	} {
		if got := Nearest(name, tables, func(s string) string { return s }); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}
