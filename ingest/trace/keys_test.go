package trace

import (
	"strings"
	"testing"
)

func TestKeyPattern(t *testing.T) {
	for key, want := range map[string]string{
		"book:17":              "book:*",
		"reader:ann":           "reader:*",
		"user:ann:loans":       "user:*:loans",
		"library:book:17":      "library:book:*",
		"cache:v2:shelves:all": "cache:v2:shelves:*",
		":1:book_17":           ":*:book_*",
		"books::17":            "books::*",
		"otp-ann@home.example": "",
		"user_ann":             "user_*",
		"opening_hours":        "opening_hours",
		"bestSellers":          "bestSellers",
		"9f86d081884c7d65":     "",
		"{book:17}:title":      "book:*:title",
		"user:{ann}:loans":     "user:*:loans",
		"{ann}:loans":          "*:loans",
		"?":                    "",
	} {
		if got := keyPattern(key, &service{}); got != want {
			t.Errorf("keyPattern(%q) = %q, want %q", key, got, want)
		}
	}
}

func TestKeysOfMSET(t *testing.T) {
	for args, want := range map[string]string{
		"fee:1 5 due:2 7":          "fee:1 due:2",
		"fee:1 low due:2 soon":     "fee:1 due:2",
		"fee ? due ?":              "fee due",
		"note:1 call ann tomorrow": "note:1",
	} {
		if got := strings.Join(commandKeys("MSET", strings.Fields(args)), " "); got != want {
			t.Errorf("%s: got %q, want %q", args, got, want)
		}
	}
}
