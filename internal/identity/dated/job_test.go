package dated

import "testing"

func TestOfJob(t *testing.T) {
	for name, want := range map[string]string{
		"export_2026-03-01":           "export_{date}",
		"export_2026-03-01T07:15:00Z": "export_{date}",
		"export_1772323200":           "export_{date}",
		"export_20260301_123":         "export_{date}_123",
		"export_2026-03":              "export_2026-03",
		"export_920260301":            "export_920260301",
	} {
		if got := OfJob(name); got != want {
			t.Errorf("%s gives %s, want %s", name, got, want)
		}
	}
}
