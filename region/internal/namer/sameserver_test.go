package namer

import "testing"

func TestServerOf(t *testing.T) {
	var n Namer
	n.rules.all.Store(&Rules{Naming: []NamingRule{{Namespace: "mysql://10.0.0.7", ToNamespace: "mysql://db"}}})
	for pair, want := range map[[2]string]bool{
		{"mysql://10.0.0.7:3306", "mysql://db:3306"}:         true,
		{"mysql://127.0.0.1:3306", "mysql://localhost:3306"}: true,
		{"mysql://127.0.0.1:3307", "mysql://localhost:3306"}: false,
	} {
		if got := n.ServerOf(pair[0]) == n.ServerOf(pair[1]); got != want {
			t.Errorf("%v are one server: %t", pair, got)
		}
	}
}
