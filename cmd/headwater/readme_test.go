package main

import (
	"os"
	"strings"
	"testing"

	"headwater/demo/shop"
)

// TestGuides runs the README's commands.
func TestReadmeHasTheQueryOfTheDemo(t *testing.T) {
	b, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(b), strings.ReplaceAll(shop.Query, "\n", "\n    ")) {
		t.Errorf("README.md does not contain the query shop.Query:\n%s", shop.Query)
	}
}
