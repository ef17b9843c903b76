package scanprocess

import (
	"math"
	"testing"
	"testing/fstest"
)

// The files are as the kernel's guide "Control Group v2" describes them.
func TestRoomInContainer(t *testing.T) {
	const stat = "anon 500\nfile 450\nshmem 50\ninactive_file 300\nactive_file 100\nslab_reclaimable 20\n"
	for name, c := range map[string]struct {
		groups, dir, max string
		want             int64
	}{
		"a pod":             {"0::/\n", "", "1000\n", 900 - 980 + 420},
		"a service":         {"0::/system.slice/hw.service\n", "system.slice/hw.service/", "1000\n", 340},
		"too little memory": {"0::/\n", "", "600\n", -20},
		"no limit":          {"0::/\n", "", "max\n", math.MaxInt64},
		"version 1":         {"4:memory:/pod\n0::/\n", "memory/pod/", "1000\n", math.MaxInt64},
		"another system":    {"", "", "1000\n", math.MaxInt64},
	} {
		dir := "sys/fs/cgroup/" + c.dir
		root := fstest.MapFS{
			"proc/self/cgroup": {Data: []byte(c.groups)}, dir + "memory.max": {Data: []byte(c.max)},
			dir + "memory.current": {Data: []byte("980\n")}, dir + "memory.stat": {Data: []byte(stat)},
		}
		if got := findContainer(root).room(); got != c.want {
			t.Errorf("%s: room for %d bytes, want %d", name, got, c.want)
		}
	}
}
