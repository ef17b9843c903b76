package scanprocess

import (
	"io/fs"
	"math"
	"path"
	"strconv"
	"strings"
)

// A container is the control group of the process, in version 2. When that runs out of memory, Kubernetes has the
// kernel kill all of its processes, so a scan must give up before the server is killed with it. Version 1 kills only
// the scan.
type container struct {
	root fs.FS
	dir  string
	// allowed is how many bytes its processes may have together, or 0 if it has no limit.
	allowed int64
}

// containerPercent is how much of the container's limit may be used. The rest is for what the scan and the server
// allocate between two checks.
const containerPercent = 90

// findContainer returns the container of the process, from the files below the root directory.
func findContainer(root fs.FS) container {
	groups, _ := fs.ReadFile(root, "proc/self/cgroup") // other systems have none
	for line := range strings.Lines(string(groups)) {
		if group, found := strings.CutPrefix(strings.TrimSpace(line), "0::"); found {
			c := container{root: root, dir: path.Join("sys/fs/cgroup", group)}
			c.allowed = c.number("memory.max") / 100 * containerPercent
			return c
		}
	}
	return container{}
}

// number returns that in a file, or 0 if it is missing or says "max".
func (c container) number(file string) int64 {
	text, _ := fs.ReadFile(c.root, path.Join(c.dir, file))
	n, _ := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	return n
}

// room returns how many more bytes the container's processes may use, which is negative if they use too many.
func (c container) room() int64 {
	if c.allowed == 0 {
		return math.MaxInt64
	}
	room := c.allowed - c.number("memory.current")

	// The kernel drops cached files before it kills anything.
	stat, _ := fs.ReadFile(c.root, path.Join(c.dir, "memory.stat"))
	for line := range strings.Lines(string(stat)) {
		switch key, value, _ := strings.Cut(strings.TrimSpace(line), " "); key {
		case "active_file", "inactive_file", "slab_reclaimable":
			cached, _ := strconv.ParseInt(value, 10, 64)
			room += cached
		}
	}
	return room
}
