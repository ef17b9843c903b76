package clients

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"headwater/internal/testkit/servertest"
)

// runLibraryTests runs the tests of a client library, which is no part of this module, with a real server.
func runLibraryTests(t *testing.T, library string, command ...string) {
	t.Parallel()
	dir := filepath.Join("../../../clients", library)

	// go test repeats a cached test only if a file has changed that the test itself has looked at.
	err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if err == nil {
			_, err = os.Stat(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "HEADWATER_TEST_SERVER="+servertest.Serve(t), "PYTHONPATH=src")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestGoLibrary(t *testing.T) { runLibraryTests(t, "go", "go", "test", "-count=1", "./...") }

func TestPythonLibrary(t *testing.T) {
	if exec.Command("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 11))").Run() != nil {
		t.Skip("no Python 3.11 or later")
	}
	runLibraryTests(t, "python", "python3", "-B", "-m", "unittest", "discover", "tests")
}
