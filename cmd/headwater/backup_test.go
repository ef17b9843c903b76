package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"headwater/graph"
	"headwater/internal/testkit/nebulatest"
	"headwater/region/log"
	"headwater/server"
)

// A runningRegion is a server in this process.
type runningRegion struct {
	*server.Region
	url  string
	stop func() error
}

func regionConfig(data, store string) server.RegionConfig {
	c := server.DefaultRegionConfig()
	c.Listen, c.Data, c.MinFree, c.Cache, c.Store, c.Init = "127.0.0.1:0", data, -1, 8<<20, store, store != ""
	return c
}

func openRegion(t *testing.T, c server.RegionConfig) runningRegion {
	t.Helper()
	s, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	url, stop, err := started(s.Run)
	if err != nil {
		t.Fatal(err)
	}
	stop = sync.OnceValue(stop)
	t.Cleanup(func() { _ = stop() })
	return runningRegion{s, url, stop}
}

// fill gives a region one of each thing that it keeps.
func (r runningRegion) fill(t *testing.T) {
	t.Helper()
	post(t, r.url, "["+copyEvent("load", "raw.old", "dm.c")+"]")
	post(t, r.url, "["+strings.NewReplacer("2026-03-01", "2026-04-01", `"runId": "load"`, `"runId": "2"`).Replace(copyEvent("load", "raw.new", "dm.c"))+"]")
	state := r.Log.Begin()
	state.Set("test/key", []byte("kept"))
	if _, err := r.Log.AppendDelivery(t.Context(), log.Delivery{
		Events: [][]graph.Delta{nil}, Positions: map[string]int64{"topic/0": 42}, State: state,
		Undecoded: map[int]log.DeadLetter{0: {Source: "topic/0", Reason: "no JSON", Body: []byte("{")}},
	}); err != nil {
		t.Fatal(err)
	}
	output(t, r.url, "admin notice set late --name dm.* --text delayed --owner ann")
	eventually(t, "the store has all", func() bool { return !r.Log.NeedsEntry() })
	post(t, r.url, "[]")
}

// wantFilled checks that a region has what fill adds, and takes events.
func (r runningRegion) wantFilled(t *testing.T) {
	t.Helper()
	post(t, r.url, "["+copyEvent("next", "dm.c", "dm.d")+"]")
	now := output(t, r.url, "lineage hive://m dm.c")
	before := postQuery(t, r.url, `{ lineage(of: {namespace: "hive://m", name: "dm.c"}, asOf: "2026-03-15T00:00:00Z", direction: UPSTREAM) { nodes { node { name } } } }`)
	for _, c := range [][2]string{
		{now, "raw.new"}, {now, "dm.d"}, {now, "delayed"}, {before, "raw.old"}, {output(t, r.url, "dead list"), "no JSON"},
		{string(r.Log.BeginReading().Get("test/key")), "kept"}, {fmt.Sprint(r.Log.Positions()), "topic/0:42"},
	} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("%q is missing in %s", c[1], c[0])
		}
	}
}

// succeeds runs a command that must succeed.
func succeeds(t *testing.T, args ...string) {
	t.Helper()
	if code, out, log := runCommand(args...); code != 0 {
		t.Fatalf("%s: exit code %d: %s%s", args, code, out, log)
	}
}

// fails runs a command that must fail with a message.
func fails(t *testing.T, message string, args ...string) {
	t.Helper()
	if code, out, log := runCommand(args...); code == 0 || !strings.Contains(log, message) {
		t.Fatalf("%s: want %q, got exit code %d: %s%s", args, message, code, out, log)
	}
}

func TestRegionMovesToNebulaGraphAndBack(t *testing.T) {
	t.Parallel()
	r := openRegion(t, regionConfig(t.TempDir(), ""))
	r.fill(t)
	for _, store := range []string{spaceForTest(t), ""} {
		archive, data := filepath.Join(t.TempDir(), "archive"), filepath.Join(t.TempDir(), "new")
		succeeds(t, "backup", "--server", r.url, archive)
		succeeds(t, "restore", "--verify", archive)
		succeeds(t, "restore", archive, "--data", data, "--store", store, fmt.Sprint("--init=", store != ""))
		r = openRegion(t, regionConfig(data, store))
		r.wantFilled(t)
	}
}

func filledArchive(t *testing.T) string {
	t.Helper()
	r, archive := openRegion(t, regionConfig(t.TempDir(), "")), filepath.Join(t.TempDir(), "archive")
	r.fill(t)
	succeeds(t, "backup", "--server", r.url, archive)
	return archive
}

func TestRefusedRestoreChangesNothing(t *testing.T) {
	t.Parallel()
	archive, nebula, data := filledArchive(t), startNebula(t), filepath.Join(t.TempDir(), "new")
	store := "nebula://" + nebula.Addr() + "/space"
	whole, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(archive+".cut", whole[:len(whole)-1], 0o600); err != nil {
		t.Fatal(err)
	}
	fails(t, "cut or damaged", "restore", archive+".cut", "--data", data, "--store", store, "--init")
	if _, err := os.Stat(data); err == nil || nebula.Statements() > 0 {
		t.Errorf("a cut archive made a folder (%v), or sent %d statements", err, nebula.Statements())
	}
	fails(t, "is not empty", "restore", archive, "--data", filepath.Dir(archive))

	live := openRegion(t, regionConfig(t.TempDir(), store))
	live.fill(t)
	fails(t, "the space has a graph", "restore", archive, "--data", data, "--store", store, "--init")
	live.wantFilled(t)
	succeeds(t, "restore", archive, "--data", data)
}

func TestInterruptedRestoreContinues(t *testing.T) {
	t.Parallel()
	archive, nebula, data := filledArchive(t), startNebula(t), filepath.Join(t.TempDir(), "new")
	store := "nebula://" + nebula.Addr() + "/space"
	args := []string{"restore", archive, "--data", data, "--store", store, "--init"}
	interrupted := func(after uint64) bool {
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		before := nebula.Statements()
		nebula.SetFaults(func(uint64, string) nebulatest.Fault {
			if nebula.Statements() > before+after {
				interrupt()
			}
			return nebulatest.Fault{}
		})
		return run(ctx, args, io.Discard, io.Discard) != 0
	}
	if !interrupted(1) {
		t.Fatal("the restore was not interrupted")
	}
	if _, err := server.OpenRegion(t.Context(), regionConfig(data, store), slog.New(slog.DiscardHandler)); err == nil ||
		!strings.Contains(err.Error(), "is not complete") {
		t.Fatalf("a server on the folder: %v", err)
	}
	fails(t, "a part of another archive", "restore", filledArchive(t), "--data", data, "--store", store)
	for after := uint64(2); interrupted(after); after += 3 {
		if after > 500 {
			_, _, log := runCommand(args...)
			t.Fatalf("the restore never ends: %s", log)
		}
	}
	openRegion(t, regionConfig(data, store)).wantFilled(t)
}

func TestFailedBackupKeepsTheLastOne(t *testing.T) {
	t.Parallel()
	nebula := startNebula(t)
	r, archive := openRegion(t, regionConfig(t.TempDir(), "nebula://"+nebula.Addr()+"/space")), filepath.Join(t.TempDir(), "archive")
	r.fill(t)
	succeeds(t, "backup", "--server", r.url, archive)
	nebula.Stop()
	fails(t, "NebulaGraph", "backup", "--server", r.url, archive)
	succeeds(t, "restore", "--verify", archive)
	if files, err := os.ReadDir(filepath.Dir(archive)); err != nil || len(files) != 1 {
		t.Errorf("files %v, %v", files, err)
	}
}

func TestCatalogOfGatewaysIsRestored(t *testing.T) {
	t.Parallel()
	url, _ := gatewayForTest(t)
	eventually(t, "a leader", func() bool {
		code, _, _ := runCommand("admin", "--server", url, "notice", "set", "late", "--name", "dm.*", "--text", "delayed", "--owner", "ann")
		return code == 0
	})
	archive, data := filepath.Join(t.TempDir(), "archive"), filepath.Join(t.TempDir(), "new")
	succeeds(t, "backup", "--server", url, archive)
	succeeds(t, "restore", archive, "--data", data)
	url, _ = gatewayForTest(t, func(c *server.GatewayConfig) { c.Data = data })
	eventually(t, "the restored catalog can be changed", func() bool {
		code, _, _ := runCommand("admin", "--server", url, "region", "set", "eu", "127.0.0.1:1")
		return code == 0
	})
	if got := runAdmin(t, url, "notice", "list"); !strings.Contains(got, "delayed") {
		t.Errorf("notices: %s", got)
	}
}
