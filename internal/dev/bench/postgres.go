package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"
)

// postgres compares the latency of queries for everything within three hops downstream: in PostgreSQL with a recursive
// query, in process, and over HTTP.
func (r *suite) postgres(ctx context.Context) error {
	db, stop, err := r.startPostgres(ctx)
	if err != nil {
		return err
	}
	return errors.Join(r.comparePostgres(ctx, db), db.Close(ctx), stop())
}

const recursive = `WITH RECURSIVE reached(id, hops) AS (
	SELECT $1::int, 0
	UNION
	SELECT e.target, r.hops + 1 FROM reached r JOIN edge e ON e.source = r.id WHERE r.hops < 3
) SELECT id, min(hops) FROM reached GROUP BY id`

func queryPostgres(ctx context.Context, db *pgx.Conn, root int32) (n int, err error) {
	rows, err := db.Query(ctx, recursive, root)
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	for rows.Next() { // the values are not needed
		n++
	}
	return n, rows.Err()
}

// loadEdges creates a table with the edges and an index.
func loadEdges(ctx context.Context, db *pgx.Conn, c *csr) error {
	const create = "DROP TABLE IF EXISTS edge; CREATE TABLE edge (source int NOT NULL, target int NOT NULL)"
	if _, err := db.Exec(ctx, create); err != nil {
		return err
	}
	at, source := 0, 0
	rows := pgx.CopyFromFunc(func() ([]any, error) {
		if at == len(c.targets) {
			return nil, nil
		}
		for uint32(at) >= c.offsets[source+1] {
			source++
		}
		at++
		return []any{int32(source), int32(c.targets[at-1])}, nil
	})
	if _, err := db.CopyFrom(ctx, pgx.Identifier{"edge"}, []string{"source", "target"}, rows); err != nil {
		return err
	}
	for _, sql := range []string{"CREATE INDEX ON edge (source, target)", "VACUUM ANALYZE edge"} {
		if _, err := db.Exec(ctx, sql); err != nil {
			return err
		}
	}
	return nil
}

// startPostgres starts a new PostgreSQL server on loopback and connects to it. stop stops it and deletes its data.
func (r *suite) startPostgres(ctx context.Context) (db *pgx.Conn, stop func() error, err error) {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if len(found) == 0 {
		return nil, nil, errors.New("PostgreSQL is not installed: apt-get install postgresql")
	}
	bin := filepath.Dir(found[len(found)-1])
	dir, err := os.MkdirTemp("", "headwater-postgres-")
	if err != nil {
		return nil, nil, err
	}
	remove := func() error { return os.RemoveAll(dir) }
	as, err := unprivileged(dir)
	if err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	command := func(name string, args ...string) *exec.Cmd {
		c := exec.CommandContext(ctx, filepath.Join(bin, name), args...)
		c.Dir, c.SysProcAttr = dir, as
		return c
	}
	data := filepath.Join(dir, "data")
	initdb := command("initdb", "-D", data, "-U", "headwater", "-A", "trust", "--no-sync")
	if out, err := initdb.CombinedOutput(); err != nil {
		return nil, nil, errors.Join(fmt.Errorf("initdb: %w: %s", err, out), remove())
	}
	port, err := unusedPort()
	if err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	server := command("postgres", "-D", data, "-h", "127.0.0.1", "-p", strconv.Itoa(port), "-k", dir,
		"-c", "shared_buffers=1GB", "-c", "work_mem=256MB", "-c", "fsync=off", "-c", "jit=off")
	if err := server.Start(); err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	stop = func() error {
		_ = server.Process.Signal(os.Interrupt) // a fast shutdown
		_ = server.Wait()
		return remove()
	}
	url := fmt.Sprintf("postgres://headwater@127.0.0.1:%d/postgres?sslmode=disable", port)
	for try := 0; ; try++ {
		if db, err = pgx.Connect(ctx, url); err == nil {
			break
		}
		if try == 100 || ctx.Err() != nil {
			return nil, nil, errors.Join(fmt.Errorf("connect to PostgreSQL: %w", err), stop())
		}
		time.Sleep(100 * time.Millisecond)
	}
	var version string
	if err := db.QueryRow(ctx, "SHOW server_version").Scan(&version); err != nil {
		return nil, nil, errors.Join(err, stop())
	}
	r.report("PostgreSQL %s: 1 GB of buffers, index on (source, target), prepared query over loopback", version)
	return db, stop, nil
}

func unusedPort() (int, error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	return ln.Addr().(*net.TCPAddr).Port, ln.Close()
}

// unprivileged returns attributes to run PostgreSQL, which refuses to run as root, as the user postgres, and makes that
// the owner of dir.
func unprivileged(dir string) (*syscall.SysProcAttr, error) {
	if os.Getuid() != 0 {
		return nil, nil
	}
	u, err := user.Lookup("postgres")
	if err != nil {
		return nil, fmt.Errorf("PostgreSQL must not run as root, and there is no user postgres: %w", err)
	}
	uid, err := strconv.Atoi(u.Uid)
	if err != nil {
		return nil, err
	}
	gid, err := strconv.Atoi(u.Gid)
	if err != nil {
		return nil, err
	}
	as := &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	return &syscall.SysProcAttr{Credential: as}, os.Chown(dir, uid, gid)
}
