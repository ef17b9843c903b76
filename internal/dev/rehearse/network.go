package main

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"
)

// user is that of the image.
const user = 65532

// token and clusterToken are the secrets of the rehearsal.
var token, clusterToken = rand.Text(), rand.Text()

// A network is a bridge with containers. A hosts file that they share takes the place of DNS.
type network struct {
	dir string

	mu    sync.Mutex // guards the fields below
	hosts map[string]string
	used  int // addresses
	roots map[string]bool
}

// A container is one run of a program. Runs with the same host name share their files.
type container struct {
	host      string
	args, env []string
	// files are read-only, and writable lists the folders that are volumes.
	files    map[string][]byte
	writable []string

	root, ip string
	cmd      *exec.Cmd
}

// shell runs commands whose arguments have no spaces.
func shell(commands ...string) error {
	for _, command := range commands {
		words := strings.Fields(command)
		if out, err := exec.Command(words[0], words[1:]...).CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w: %s", command, err, out)
		}
	}
	return nil
}

func newNetwork() (*network, error) {
	dir, err := os.MkdirTemp("", "rehearse")
	n := &network{dir: dir, hosts: map[string]string{}, roots: map[string]bool{}, used: 1}
	return n, errors.Join(err, shell("mount -t tmpfs tmpfs /run", "ip link set lo up",
		"ip link add hub address 02:00:00:00:00:01 type bridge",
		"ip addr add 10.99.0.1/24 dev hub", "ip link set hub up"))
}

// register gives a host an address that nobody has had, and tells all containers. root may be empty.
func (n *network) register(host, root string) (ip string, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.used++
	n.hosts[host] = fmt.Sprint("10.99.0.", n.used)
	if root != "" {
		n.roots[root] = true
	}
	var text []byte
	for name, ip := range n.hosts {
		text = fmt.Appendln(text, ip, name)
	}
	for root := range n.roots {
		err = errors.Join(err, replaceFile(filepath.Join(root, "etc/hosts"), text))
	}
	return n.hosts[host], err
}

func replaceFile(name string, data []byte) error {
	return errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name+".new", data, 0o755),
		os.Rename(name+".new", name))
}

// start runs a container at a new address.
func (n *network) start(c *container, program string) (err error) {
	name, _, _ := strings.Cut(c.host, ".")
	c.root = filepath.Join(n.dir, name)
	c.ip, err = n.register(c.host, c.root)
	for path, data := range c.files {
		err = errors.Join(err, replaceFile(filepath.Join(c.root, path), data))
	}
	for _, path := range c.writable {
		err = errors.Join(err, os.MkdirAll(c.root+path, 0o755), os.Chown(c.root+path, user, user))
	}
	if err != nil {
		return err
	}
	inside := "ip -n " + c.ip
	if err := shell("touch -a "+c.root+"/headwater", "mount --bind "+program+" "+c.root+"/headwater",
		"ip netns add "+c.ip, "ip link add "+c.ip+" master hub up type veth peer name eth0 netns "+c.ip,
		inside+" addr add "+c.ip+"/24 dev eth0", inside+" link set eth0 up", inside+" link set lo up"); err != nil {
		return err
	}
	output, err := os.OpenFile(c.root+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	c.cmd = c.command(append([]string{"/headwater"}, c.args...))
	c.cmd.Stdout, c.cmd.Stderr = output, output
	return errors.Join(c.cmd.Start(), output.Close())
}

// command returns a command that runs in a container.
func (c *container) command(args []string) *exec.Cmd {
	enter := []string{"netns", "exec", c.ip, "chroot", fmt.Sprintf("--userspec=%d:%[1]d", user), c.root}
	cmd := exec.Command("ip", append(enter, args...)...)
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH")}, c.env...)
	return cmd
}

// wait waits until a container has ended. Its address then answers nothing, not even with a refusal.
func (c *container) wait() error {
	if err := errors.Join(c.cmd.Wait(), shell("ip link del "+c.ip, "ip netns del "+c.ip)); err != nil {
		return fmt.Errorf("%s: %w", c.host, err)
	}
	return nil
}

// stop returns an error unless a container exits with 0 within its grace period.
func (c *container) stop(grace time.Duration) error {
	defer time.AfterFunc(grace, func() { _ = c.cmd.Process.Kill() }).Stop()
	return errors.Join(c.cmd.Process.Signal(syscall.SIGTERM), c.wait())
}

// complete runs a container until it succeeds, and at most 1+retries times.
func (n *network) complete(c *container, program string, retries int) error {
	for ; ; retries-- {
		if err := n.start(c, program); err != nil {
			return err
		}
		if err := c.wait(); err == nil || retries == 0 {
			return err
		}
		time.Sleep(10 * time.Second) // the shortest pause of a job in Kubernetes
	}
}

// checkLogs returns an error if a container has printed a secret.
func (n *network) checkLogs() error {
	logs, err := filepath.Glob(filepath.Join(n.dir, "*.log"))
	for _, file := range logs {
		text, readErr := os.ReadFile(file)
		err = errors.Join(err, readErr)
		if bytes.Contains(text, []byte(token)) || bytes.Contains(text, []byte(clusterToken)) {
			return fmt.Errorf("%s contains a token", file)
		}
	}
	return err
}
