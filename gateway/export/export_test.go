package export

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"
)

func TestWriteLeavesNothingOfABrokenExport(t *testing.T) {
	const node = `{"type":"node","node":{"id":"TXk_rEKtJDSt_gdPPTVZAg","name":"orders","columns":[{"path":"id"}]}}` + "\n"
	for name, c := range map[string]struct{ response, want string }{
		"empty":             {"", "ended before the export did"},
		"cut_after_a_line":  {node, "ended before the export did"},
		"cut_within_a_line": {node + `{"type":"end","cur`, "ended before the export did"},
		"server_error":      {node + `{"type":"error","reason":"it is stopping"}` + "\n", "it is stopping"},
		"reset":             {node + `{"type":"reset","reason":"take a new export"}` + "\n", "take a new export"},
		"web_page":          {"<html>sign in</html>", "is it a headwater server?"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			_, err := Write(dir, "", func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(c.response)), nil })
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
			if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
				t.Errorf("files are left: %v, %v", left, err)
			}
		})
	}
}

// The writer handles rows in words of 64 bits, so a single value is tried at each position of one.
func TestMissingValuesAreNull(t *testing.T) {
	var events strings.Builder
	has := func(row int) bool { return row%64 == row/64 }
	for row := range 64 * 64 {
		description := map[bool]string{true: "text"}[has(row)]
		fmt.Fprintf(&events, `{"type":"node","node":{"id":"TXk_rEKtJDSt_gdPPTVZAg","name":"t","description":%q}}`+"\n", description)
	}
	dir := t.TempDir()
	if _, err := Write(dir, "", func() (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(events.String() + `{"type":"end","cursor":"c"}` + "\n")), nil
	}); err != nil {
		t.Fatal(err)
	}
	rows, err := parquet.ReadFile[struct {
		Description *string `parquet:"description"`
	}](filepath.Join(dir, "nodes.parquet"))
	if err != nil || len(rows) != 64*64 {
		t.Fatalf("%d rows, %v", len(rows), err)
	}
	for i, row := range rows {
		if (row.Description != nil) != has(i) {
			t.Fatalf("row %d has a description: %t", i, !has(i))
		}
	}
}
