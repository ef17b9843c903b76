package sql

import (
	"encoding/json"
	"os/exec"
	"testing"
)

// sqliteProgram answers each line of JSON with one. It is the SQLite of Python's library, since that for Go takes 40 s
// to compile. Floats are rounded, because the order of summation may differ.
const sqliteProgram = `
import json, sqlite3, sys
db = sqlite3.connect(":memory:")
for line in sys.stdin:
    request = json.loads(line)
    try:
        rows = db.execute(request["sql"], request["values"] or [])
        answer = {"rows": [["%.6g" % v if isinstance(v, float) else str(v) for v in row] for row in rows]}
    except sqlite3.Error as error:
        answer = {"error": str(error)}
    print(json.dumps(answer), flush=True)
`

// A sqlite is a database in the memory of a child process.
type sqlite struct {
	t        *testing.T
	requests *json.Encoder
	answers  *json.Decoder
}

// startSQLite returns an empty database that lasts until the test ends. It skips the test without Python.
func startSQLite(t *testing.T) *sqlite {
	t.Helper()
	if err := exec.Command("python3", "-c", "import sqlite3").Run(); err != nil {
		t.Skipf("skipped: python3 with sqlite3 is not installed: %v", err)
	}
	cmd := exec.Command("python3", "-c", sqliteProgram)
	cmd.Stderr = t.Output()
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = in.Close() // this ends the program
		if err := cmd.Wait(); err != nil {
			t.Errorf("SQLite has ended: %v", err)
		}
	})
	return &sqlite{t, json.NewEncoder(in), json.NewDecoder(out)}
}

// run runs a statement with the values of its parameters, and returns its rows as text.
func (db *sqlite) run(statement string, values ...any) [][]string {
	db.t.Helper()
	if err := db.requests.Encode(map[string]any{"sql": statement, "values": values}); err != nil {
		db.t.Fatal(err)
	}
	var answer struct {
		Rows  [][]string
		Error string
	}
	if err := db.answers.Decode(&answer); err != nil || answer.Error != "" {
		db.t.Fatalf("%s %v\n%s", answer.Error, err, statement)
	}
	return answer.Rows
}
