//go:build unix

// Package dbtest runs real database servers for tests.
package dbtest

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

	_ "github.com/go-sql-driver/mysql"
	_ "github.com/jackc/pgx/v5/stdlib"

	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"
)

// A Server is a database server of a test, on loopback.
type Server struct {
	t         testing.TB
	Dir, Port string
	// account runs its programs. They refuse to run as root.
	account *syscall.Credential
}

func newServer(t testing.TB) *Server {
	dir, err := os.MkdirTemp("", "dbtest") // other users cannot enter t.TempDir
	check(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	s := &Server{t: t, Dir: dir}
	_, s.Port, _ = net.SplitHostPort(freeport.Address(t))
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
func program(t testing.TB, name, debianPackage string) string {
	path, err := exec.LookPath(name)
	for _, pattern := range []string{"/usr/lib/postgresql/*/bin/", "/usr/sbin/"} {
		if found, _ := filepath.Glob(pattern + name); err != nil && len(found) > 0 {
			return found[len(found)-1]
		}
	}
	if err != nil && longtest.Full() {
		t.Fatalf("%s is missing: install %s", name, debianPackage)
	} else if err != nil {
		t.Skipf("%s is missing: install %s", name, debianPackage)
	}
	return path
}

func (s *Server) command(path string, args ...string) *exec.Cmd {
	cmd := exec.Command(path, args...)
	cmd.Dir, cmd.SysProcAttr = s.Dir, &syscall.SysProcAttr{Credential: s.account}
	cmd.Env = append(os.Environ(), "TMPDIR="+s.Dir)
	return cmd
}

func (s *Server) run(path string, args ...string) {
	if out, err := s.command(path, args...).CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v\n%s", path, err, out)
	}
}

// start runs the server until the test ends, and waits until db answers.
func (s *Server) start(db *sql.DB, stop syscall.Signal, path string, args ...string) {
	log, err := os.Create(filepath.Join(s.Dir, "log"))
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
		text, _ := os.ReadFile(log.Name())
		s.t.Fatalf("%s did not start:\n%s", path, text)
	}
}

func (s *Server) open(driver, source string) *sql.DB {
	db, err := sql.Open(driver, source)
	check(s.t, err)
	s.t.Cleanup(func() { db.Close() })
	return db
}

// StartPostgres starts PostgreSQL. Connections by TCP need a password.
func StartPostgres(t testing.TB, flags ...string) *Server {
	initdb, postgres := program(t, "initdb", "postgresql"), program(t, "postgres", "postgresql")
	s := newServer(t)
	s.run(initdb, "-D", "data", "-U", "postgres", "-E", "UTF8", "--locale=C", "--no-sync", "--auth-local=trust", "--auth-host=scram-sha-256")
	flags = append(flags, "-D", "data", "-F", "-k", s.Dir, "-h", "127.0.0.1", "-p", s.Port)
	s.start(s.Postgres("postgres"), syscall.SIGINT, postgres, flags...)
	return s
}

// Postgres connects to a database as the superuser.
func (s *Server) Postgres(database string) *sql.DB {
	return s.open("pgx", "user=postgres host="+s.Dir+" port="+s.Port+" dbname="+database)
}

// StartMariaDB starts MariaDB, and connects as root.
func StartMariaDB(t testing.TB) (*Server, *sql.DB) {
	install, mariadbd := program(t, "mariadb-install-db", "mariadb-server"), program(t, "mariadbd", "mariadb-server")
	s := newServer(t)
	data, socket := "--datadir="+filepath.Join(s.Dir, "data"), filepath.Join(s.Dir, "socket")
	s.run(install, "--no-defaults", data, "--auth-root-authentication-method=normal", "--skip-test-db", "--innodb-log-file-size=4M")
	db := s.open("mysql", "root@unix("+socket+")/?multiStatements=true")
	s.start(db, syscall.SIGTERM, mariadbd, "--no-defaults", data, "--socket="+socket, "--bind-address=127.0.0.1", "--port="+s.Port,
		"--skip-name-resolve", "--innodb-log-file-size=4M", "--character-set-server=utf8mb4")
	return s, db
}

// Execute runs statements that must succeed.
func Execute(t testing.TB, db *sql.DB, statements ...string) {
	t.Helper()
	for _, s := range statements {
		_, err := db.Exec(s)
		check(t, err)
	}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
