package scan

import (
	"cmp"
	"fmt"
	"maps"
	"net"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/internal/budget"
)

// In a repository with a Compose file, programs reach one server under several addresses: as a service from other containers, and
// through a published port from outside. A broker of Kafka also has a listener for each.

// A composeService is one in a Compose file.
type composeService struct {
	Hostname      string
	ContainerName string `yaml:"container_name"`
	Ports         []any
	Environment   any
}

var (
	composeFile = regexp.MustCompile(`^(docker-)?compose.*\.ya?ml$`)
	// publishedPort matches a port of the host and that of the container.
	publishedPort = regexp.MustCompile(`^(?:[\d.]+:)?(?:\$\{\w+:?-)?(\d+)\}?:(\d+)(?:/tcp)?$`)
	// listeners matches the setting with the addresses of a broker, and listener one of these.
	listeners = regexp.MustCompile(`ADVERTISED_LISTENERS[=:]\s*((?:\s*\w+://[^\s,]+,?)+)`)
	listener  = regexp.MustCompile(`://([\w.-]+:\d+)`)
)

// localHosts are the names of the machine that runs the containers.
var localHosts = []string{"localhost", "127.0.0.1", "host.docker.internal"}

// findServices returns the service that each host:port leads to. One that leads to several has an empty name.
func (s *scanner) findServices() map[string]string {
	services := map[string]string{}
	for _, file := range s.all.Paths {
		if !composeFile.MatchString(path.Base(file)) || testFile.MatchString(file) {
			continue
		}
		var compose struct{ Services map[string]composeService }
		text, _, _ := s.all.text(file)
		_ = budget.UnmarshalYAML(text, &compose) // what can be read counts, and the file has no lineage of its own
		for _, name := range slices.Sorted(maps.Keys(compose.Services)) {
			for _, address := range compose.Services[name].addresses(name) {
				if other, ok := services[address]; ok && other != name {
					services[address] = ""
				} else {
					services[address] = name
				}
			}
		}
	}
	return services
}

// addresses returns each host:port that leads to the service with a name.
func (c composeService) addresses(name string) (all []string) {
	for _, port := range c.Ports {
		if m := publishedPort.FindStringSubmatch(fmt.Sprint(port)); m != nil {
			for _, host := range localHosts {
				all = append(all, host+":"+m[1])
			}
			for _, host := range []string{name, cmp.Or(c.Hostname, name), cmp.Or(c.ContainerName, name)} {
				all = append(all, host+":"+m[2])
			}
		}
	}
	if m := listeners.FindStringSubmatch(strings.Trim(fmt.Sprint(c.Environment), "]")); m != nil {
		for _, one := range listener.FindAllStringSubmatch(m[1], -1) {
			all = append(all, one[1])
		}
	}
	return all
}

// isSameServer reports whether two namespaces of one platform lead to one service, or are lists of Kafka's brokers with one in common.
func (s *scanner) isSameServer(a, b string) bool {
	scheme, hosts, _ := strings.Cut(a, "://")
	others, isSamePlatform := strings.CutPrefix(b, scheme+"://")
	if !isSamePlatform {
		return false
	}
	for host := range strings.SplitSeq(hosts, ",") {
		for other := range strings.SplitSeq(others, ",") {
			if host == other && scheme == "kafka" || host != other && s.services()[host] != "" && s.services()[host] == s.services()[other] {
				return true
			}
		}
	}
	return false
}

// isLocal reports whether the host of a namespace means another machine to each client.
func isLocal(namespace string) bool {
	_, address, _ := strings.Cut(namespace, "://")
	host, _, _ := net.SplitHostPort(address)
	return slices.Contains(localHosts, host)
}
