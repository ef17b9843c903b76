package export

import (
	"io"
	"os"
	"strings"
	"testing"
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
