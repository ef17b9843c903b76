package repository

import "testing"

func TestUnchangedStatements(t *testing.T) { runEdits(t, "testdata/unchanged.txt") }
