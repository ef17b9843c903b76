//go:build unix

package dbcatalog

import (
	"database/sql"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"
)

// A server is a database server of a test, on loopback.
type server struct {
	t         *testing.T
	dir, port string
	// account runs its programs. They refuse to run as root.
	account *syscall.Credential
}

func newServer(t *testing.T) *server {
	dir, err := os.MkdirTemp("", "dbcatalog") // other users cannot enter t.TempDir
	check(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	s := &server{t: t, dir: dir}
	_, s.port, _ = net.SplitHostPort(freeport.Address(t))
	if os.Geteuid() == 0 {
		nobody, err := user.Lookup("nobody")
		check(t, err)
		uid, _ := strconv.Atoi(nobody.Uid)
		gid, _ := strconv.Atoi(nobody.Gid)
		s.account = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		check(t, os.Chown(dir, uid, gid))
	}
	return s
}

// program returns the path of a program. It skips the test if there is none, unless tests are long.
func program(t *testing.T, name, debianPackage string) string {
	for _, pattern := range []string{"/usr/lib/postgresql/*/bin/", "/usr/sbin/"} {
		if found, _ := filepath.Glob(pattern + name); len(found) > 0 {
			return found[len(found)-1]
		}
	}
	path, err := exec.LookPath(name)
	if err != nil && longtest.Full() {
		t.Fatalf("%s is missing: install %s", name, debianPackage)
	} else if err != nil {
		t.Skipf("%s is missing: install %s", name, debianPackage)
	}
	return path
}

func (s *server) command(path string, args ...string) *exec.Cmd {
	cmd := exec.Command(path, args...)
	cmd.Dir, cmd.SysProcAttr = s.dir, &syscall.SysProcAttr{Credential: s.account}
	cmd.Env = append(os.Environ(), "TMPDIR="+s.dir)
	return cmd
}

func (s *server) run(path string, args ...string) {
	if out, err := s.command(path, args...).CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v\n%s", path, err, out)
	}
}

// start runs the server until the test ends, and waits until db answers.
func (s *server) start(db *sql.DB, stop syscall.Signal, path string, args ...string) {
	log, err := os.Create(filepath.Join(s.dir, "log"))
	check(s.t, err)
	defer log.Close()
	cmd := s.command(path, args...)
	cmd.Stdout, cmd.Stderr = log, log
	check(s.t, cmd.Start())
	ended := make(chan struct{})
	go func() { cmd.Wait(); close(ended) }()
	s.t.Cleanup(func() { cmd.Process.Signal(stop); <-ended })
	deadline, retry := time.After(time.Minute), time.Tick(20*time.Millisecond)
	for db.Ping() != nil {
		select {
		case <-retry:
			continue
		case <-ended:
		case <-deadline:
		}
		s.t.Fatalf("%s did not start:\n%s", path, readFile(s.t, log.Name()))
	}
}

func (s *server) open(driver, source string) *sql.DB {
	db, err := sql.Open(driver, source)
	check(s.t, err)
	s.t.Cleanup(func() { db.Close() })
	return db
}

// startPostgres starts PostgreSQL. Connections by TCP need a password.
func startPostgres(t *testing.T) *server {
	initdb, postgres := program(t, "initdb", "postgresql"), program(t, "postgres", "postgresql")
	s := newServer(t)
	s.run(initdb, "-D", "data", "-U", "postgres", "-E", "UTF8", "--locale=C", "--no-sync", "--auth-local=trust", "--auth-host=scram-sha-256")
	s.start(s.postgres("postgres"), syscall.SIGINT, postgres, "-D", "data", "-F", "-k", s.dir, "-h", "127.0.0.1", "-p", s.port)
	return s
}

// postgres connects to a database as the superuser.
func (s *server) postgres(database string) *sql.DB {
	return s.open("pgx", "user=postgres host="+s.dir+" port="+s.port+" dbname="+database)
}

// startMariaDB starts MariaDB, and connects as root.
func startMariaDB(t *testing.T) (*server, *sql.DB) {
	install, mariadbd := program(t, "mariadb-install-db", "mariadb-server"), program(t, "mariadbd", "mariadb-server")
	s := newServer(t)
	data, socket := "--datadir="+filepath.Join(s.dir, "data"), filepath.Join(s.dir, "socket")
	s.run(install, "--no-defaults", data, "--auth-root-authentication-method=normal", "--skip-test-db", "--innodb-log-file-size=4M")
	db := s.open("mysql", "root@unix("+socket+")/?multiStatements=true")
	s.start(db, syscall.SIGTERM, mariadbd, "--no-defaults", data, "--socket="+socket, "--bind-address=127.0.0.1", "--port="+s.port,
		"--skip-name-resolve", "--innodb-log-file-size=4M", "--character-set-server=utf8mb4")
	return s, db
}

func execute(t *testing.T, db *sql.DB, statements ...string) {
	t.Helper()
	for _, s := range statements {
		_, err := db.Exec(s)
		check(t, err)
	}
}
