package columntype

import "testing"

func TestFamilyOf(t *testing.T) {
	for typ, want := range map[string]Family{
		"character varying(30)": Text, "TEXT": Text, "text[]": Unknown, "jsonb": Unknown, "": Unknown,
		"timestamp(6) with time zone": Time, "date": Time, "tinyint(1)": Boolean, "tinyint(4)": Number,
		"double precision": Number, "int unsigned": Number, "interval": Unknown,
	} {
		if got := FamilyOf(typ); got != want {
			t.Errorf("FamilyOf(%q) = %d, want %d", typ, got, want)
		}
	}
}
