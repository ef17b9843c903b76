package main

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// user is that of the image.
const user = 65532

// hub is the address of the rehearsal itself.
const hub = "10.99.0.1"

// secretPrefix begins all tokens of the rehearsal, so that they can be looked for in logs.
var secretPrefix = rand.Text()

// token and clusterToken are the secrets that a deployment begins with.
var token, clusterToken = newToken(), newToken()

func newToken() string { return secretPrefix + rand.Text() }

// A network is a bridge with containers. A hosts file that they share takes the place of DNS.
type network struct {
	dir string

	mu    sync.Mutex // guards the fields below
	hosts map[string]string
	used  int // addresses
	// attached has the containers that have an address.
	attached map[*container]bool
}

// A container is a program with a root folder and an address. Containers with the same name share their files.
type container struct {
	name, host string
	args, env  []string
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
	n := &network{dir: dir, attached: map[*container]bool{}, hosts: map[string]string{}, used: 1}
	return n, errors.Join(err, shell("mount -t tmpfs tmpfs /run", "ip link set lo up",
		"ip link add hub address 02:00:00:00:00:01 type bridge",
		"ip addr add "+hub+"/16 dev hub", "ip link set hub up"))
}

// publish changes what names resolve to, in all containers.
func (n *network) publish(change func(hosts map[string]string)) (err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	before := maps.Clone(n.hosts)
	change(n.hosts)
	if maps.Equal(before, n.hosts) {
		return nil
	}
	for c := range n.attached {
		err = errors.Join(err, n.writeHosts(c))
	}
	return err
}

// writeHosts writes the hosts file of a container, which always has its own name. n.mu is held.
func (n *network) writeHosts(c *container) error {
	text := fmt.Appendln(nil, c.ip, c.host)
	for name, ip := range n.hosts {
		if name != c.host {
			text = fmt.Appendln(text, ip, name)
		}
	}
	return replaceFile(filepath.Join(c.root, "etc/hosts"), text)
}

func replaceFile(name string, data []byte) error {
	return errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name+".new", data, 0o755),
		os.Rename(name+".new", name))
}

// attach gives a container its root folder, and an address that nobody has had.
func (n *network) attach(c *container) error {
	n.mu.Lock()
	n.used++
	c.root, c.ip = filepath.Join(n.dir, c.name), fmt.Sprintf("10.99.%d.%d", n.used/250, n.used%250+1)
	n.attached[c] = true
	err := n.writeHosts(c)
	n.mu.Unlock()
	inside := "ip -n " + c.ip
	return errors.Join(err, shell("ip netns add "+c.ip,
		"ip link add "+c.ip+" master hub up type veth peer name eth0 netns "+c.ip,
		inside+" addr add "+c.ip+"/16 dev eth0", inside+" link set eth0 up", inside+" link set lo up"))
}

// detach takes a container's address away. It then answers nothing, not even with a refusal.
func (n *network) detach(c *container) error {
	n.mu.Lock()
	delete(n.attached, c)
	n.mu.Unlock()
	return shell("ip link del "+c.ip, "ip netns del "+c.ip)
}

// start runs a program in a container that is attached. Its output is appended to the file c.root+".log".
func (c *container) start(program string) (err error) {
	for path, data := range c.files {
		err = errors.Join(err, replaceFile(filepath.Join(c.root, path), data))
	}
	for _, path := range c.writable {
		err = errors.Join(err, os.MkdirAll(c.root+path, 0o755), os.Chown(c.root+path, user, user))
	}
	if c.cmd == nil {
		err = errors.Join(err, shell("touch -a "+c.root+"/headwater", "mount --bind "+program+" "+c.root+"/headwater"))
	}
	if err != nil {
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

// complete runs a container until it succeeds, and at most 1+retries times.
func (c *container) complete(program string, retries int) error {
	for ; ; retries-- {
		if err := c.start(program); err != nil {
			return err
		}
		if err := c.cmd.Wait(); err == nil || retries == 0 {
			return err
		}
		time.Sleep(time.Second)
	}
}

// checkLogs returns an error if a container has printed a secret.
func (n *network) checkLogs() error {
	logs, err := filepath.Glob(filepath.Join(n.dir, "*.log"))
	for _, file := range logs {
		text, readErr := os.ReadFile(file)
		err = errors.Join(err, readErr)
		if bytes.Contains(text, []byte(secretPrefix)) {
			return fmt.Errorf("%s contains a token", file)
		}
	}
	return err
}
