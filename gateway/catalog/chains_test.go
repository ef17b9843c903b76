package catalog

import (
	"fmt"
	"strings"
	"testing"
)

// A chain grows at its end, so that only its first alias gets too far from the final name.
func TestAliasesThatLeadToAChangedOneAreChecked(t *testing.T) {
	const hive, trino = "hive://m:9083", "trino://t:8080"
	for _, c := range []struct {
		target Name
		most   int
	}{
		{Name{"eu", hive, "dw.t"}, 30},
		{Name{"eu", hive, "DW.T"}, 30},
		{Name{"us", hive, "dw.t"}, 15},
		{Name{"eu", trino, "hive.dw.t"}, 15},
	} {
		s := New()
		apply := func(change Change) (err error) {
			s, _, err = s.Apply(Command{ID: fmt.Sprint(s.Seq()), Who: "ann", Change: change})
			return err
		}
		for _, change := range []Change{
			SetRegion{Region: Region{Name: "eu", Addresses: []string{"eu:8080"}}},
			SetRegion{Region: Region{Name: "us", Addresses: []string{"us:8080"}}},
			SetNamespaceRule{NamespaceRule: NamespaceRule{Namespace: hive, Region: "eu"}},
			SetNamingRule{NamingRule{Namespace: trino, Prefix: "hive.", ToNamespace: hive}},
		} {
			if err := apply(change); err != nil {
				t.Fatal(err)
			}
		}
		for i := range c.most + 1 {
			to := c.target
			to.Name += fmt.Sprint(i + 1)
			err := apply(SetAlias{Alias{From: Name{"eu", hive, fmt.Sprint("dw.t", i)}, To: to}})
			if isRefused := strings.Contains(fmt.Sprint(err), "in a row"); isRefused != (i == c.most) {
				t.Fatalf("the alias to %s: %v", to, err)
			}
		}
	}
}
