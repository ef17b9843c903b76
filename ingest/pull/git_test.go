package pull

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

// A gitServer is git's own HTTP backend behind a password, with the repository dw.git.
type gitServer struct {
	*httptest.Server
	t       *testing.T
	dir     string
	fetches atomic.Int64
}

func newGitServer(t *testing.T) *gitServer {
	program, err := exec.LookPath("git")
	if err != nil {
		t.Skip("git is not installed")
	}
	root := t.TempDir()
	s := &gitServer{t: t, dir: filepath.Join(root, "dw.git")}
	backend := cgi.Handler{
		Path: program, Args: []string{"http-backend"},
		Env: []string{"GIT_PROJECT_ROOT=" + root, "GIT_HTTP_EXPORT_ALL=1"},
	}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != "s3cret" {
			http.Error(w, "wrong: "+password, http.StatusUnauthorized)
			return
		}
		if r.Method == http.MethodPost {
			s.fetches.Add(1)
			body, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			if !bytes.Contains(body, []byte("multi_ack")) { // as Azure DevOps does
				http.Error(w, "clients must support multi-ack", http.StatusBadRequest)
				return
			}
		}
		backend.ServeHTTP(w, r)
	}))
	t.Cleanup(s.Close)
	s.write("sql/a.sql", "insert into a select x from raw")
	s.write("other.sql", "insert into outside select x from raw")
	s.write(".github/CODEOWNERS", "/sql/ @finance")
	s.git("init -b trunk")
	return s
}

func (s *gitServer) write(name, text string) string {
	name = filepath.Join(s.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o600)); err != nil {
		s.t.Fatal(err)
	}
	return name
}

// git runs commands, and returns the output of the last one.
func (s *gitServer) git(commands ...string) (last string) {
	for _, command := range commands {
		cmd := exec.Command("git", strings.Fields("-c user.name=a -c user.email=a@example.com "+command)...)
		cmd.Dir, cmd.Env = s.dir, append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull)
		out, err := cmd.CombinedOutput()
		if err != nil {
			s.t.Fatalf("git %s: %s", command, out)
		}
		last = strings.TrimSpace(string(out))
	}
	return last
}

func TestGitSource(t *testing.T) {
	s := newGitServer(t)
	s.write("Icon\r", "")
	s.write("sql/odd\r/c.sql", "insert into behind_odd_name select x from raw")
	first := s.git("add -A", "commit -m first", "tag -a v1 -m v1", "rev-parse HEAD")
	secret := s.write("../token", "s3cret\r\n")
	open := func(options, checkouts string) *Source {
		source, err := Open(Config{From: s.URL + "/dw.git?" + options, SecretFile: secret, Checkouts: checkouts})
		if err != nil {
			t.Fatal(err)
		}
		return source
	}
	expect := func(source *Source, unwanted string, wanted ...string) {
		t.Helper()
		u := source.Read(t.Context(), "")
		got := fmt.Sprint(u.Err, u.Problems)
		for _, item := range u.Items {
			got += string(item.Body)
		}
		for _, want := range wanted {
			if !strings.Contains(got, want) || strings.Contains(got, unwanted) || strings.Contains(got, "s3cret") {
				t.Errorf("got %s, want %s and no %s", got, want, unwanted)
			}
		}
	}

	polled := open("path=sql", t.TempDir())
	for range 2 {
		expect(polled, "outside", "/dw/blob/"+first+"/sql/a.sql", "finance", `"dw/sql"`, "behind_odd_name")
	}
	if n := s.fetches.Load(); n != 1 {
		t.Errorf("one commit was fetched %d times", n)
	}

	// The history is rewritten.
	second := s.git("mv sql/a.sql sql/b.sql", "update-index --add --cacheinfo 160000,"+first+",sql/lib",
		"commit --amend -m second", "rev-parse HEAD")
	expect(polled, "a.sql", second+"/sql/b.sql", "lib: submodules are not fetched")
	expect(open("branch=v1", ""), second, first+"/sql/a.sql", "outside")
	expect(open("branch=main", ""), "task", `no branch or tag "main"`)
	expect(open("path=other.sql", ""), "task", `trunk has no directory "other.sql"`)
	s.write("../token", "expired")
	expect(polled, "expired", "denied access")
}

func TestGitSourceExplainsSHA256(t *testing.T) {
	s := newGitServer(t)
	if err := os.RemoveAll(filepath.Join(s.dir, ".git")); err != nil {
		t.Fatal(err)
	}
	s.git("init -b trunk --object-format=sha256", "add -A", "commit -m first")
	source, err := Open(Config{From: s.URL + "/dw.git", SecretFile: s.write("../token", "s3cret")})
	if err != nil {
		t.Fatal(err)
	}
	if err := source.Read(t.Context(), "").Err; !strings.Contains(fmt.Sprint(err), "SHA-256 object format") {
		t.Errorf("got %v", err)
	}
}
