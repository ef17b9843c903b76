package accept

import (
	"strings"
	"testing"
)

func TestEditChangesOnlyTheList(t *testing.T) {
	const (
		id    = "d-00000000000a"
		entry = "  - doubt: " + id + " # a b.rb\n    checksum: \"000000000012\"\n    reason: 'seen: fine'\n"
		other = "  - doubt: d-00000000000b # c.rb\n    reason: old\n"
		rest  = "\n# Our database.\nschema:   shop\n"
	)
	add := []Addition{{Entry{Doubt: id, Checksum: "000000000012", Reason: "seen: fine"}, "a\nb.rb"}}
	for before, want := range map[string]string{
		"":                         "accept:\n" + entry,
		"accept: []\rname: x\r":    "accept:\n" + entry + "name: x\n",
		"# nothing yet":            "# nothing yet\naccept:\n" + entry,
		"accept: []\n" + rest:      "accept:\n" + entry + rest,
		"accept:\n" + other + rest: "accept:\n" + other + entry + rest,
		"name: x\r\n":              strings.ReplaceAll("name: x\naccept:\n"+entry, "\n", "\r\n"),

		"accept:\n- {doubt: " + id + ", reason: outdated}\n": "accept:\n" + entry,
	} {
		if got, err := Edit(before, nil, add); got != want || err != nil {
			t.Errorf("Edit(%q) = %q, %v; want %q", before, got, err, want)
		}
	}
	if got, err := Edit("accept:\n"+entry+rest, []string{id}, nil); got != rest || err != nil {
		t.Errorf("without the last entry: %q, %v", got, err)
	}
	if got, err := Edit("{name: x, accept: []}", nil, add); err == nil {
		t.Errorf("a file in braces became %q", got)
	}
}

func TestReadRejectsIncompleteEntries(t *testing.T) {
	for entry, want := range map[string]string{
		"{doubt: a.rb, reason: x}":                        "not the ID",
		"{doubt: d-00000000000a}":                         "needs a reason",
		"{doubt: d-00000000000a, checksum: 1, reason: x}": "12 hexadecimal",
	} {
		if _, err := Read("accept: [" + entry + "]"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", entry, err, want)
		}
	}
}

func TestChecksumIgnoresHowAFileWasSaved(t *testing.T) {
	const want = "7e18f737311b" // printf 'a\nb' | sha256sum
	for _, text := range []string{"a\nb", "\xef\xbb\xbfa\r\nb\r\n", "\xff\xfea\x00\n\x00b\x00"} {
		if got := Checksum([]byte(text)); got != want {
			t.Errorf("Checksum(%q) = %s, want %s", text, got, want)
		}
	}
}
