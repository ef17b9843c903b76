package traced

import "testing"

// Stores have contributions under these origins, so they must never change.
func TestOriginIsStable(t *testing.T) {
	if got, want := Origin(System, "ENDPOINT", "GET /orders"), "trace/fe90dd798b555e55"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestParsable(t *testing.T) {
	got := Parsable("select day from t where day > date ? and name = N? and due = ?")
	if want := "select day from t where day > ? and name = ? and due = ?"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
