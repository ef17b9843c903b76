package audit

import "testing"

func TestACatalogOutlastsLaterSchemas(t *testing.T) {
	for _, choice := range []string{"SET CATALOG sea", "use catalog 'sea'", "USE CATALOG `sea`"} {
		var s session
		for _, text := range []string{choice, "USE a", "USE b", "USE c", "USE d", "USE e"} {
			s.obey(&statement{setsContext: true, text: text}, "spark")
		}
		if len(s.Context) != maxContext || s.Context[0] != choice || s.Context[maxContext-1] != "USE e" {
			t.Errorf("after %s, the context is %q", choice, s.Context)
		}
	}
}
