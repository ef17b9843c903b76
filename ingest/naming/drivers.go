package naming

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// wrappers are subprotocols of JDBC that precede that of the database: drivers of other makers, and those that wrap another.
var wrappers = []string{
	"jtds", "microsoft", "datadirect", "weblogic", "informatica", "tibcosoftware", "aws-wrapper", "p6spy", "log4jdbc", "otel", "tracing",
}

// modes are subprotocols that follow that of the database, and say how the driver chooses among the servers.
var modes = []string{"loadbalance", "replication", "failover", "sequential", "aurora", "aws"}

// plainURL returns the address of a connection as scheme://hosts/database, if a driver spells it in another way.
func plainURL(s string) string {
	if strings.HasPrefix(s, "(") {
		return cmp.Or(descriptorURL(s), s)
	}
	scheme, rest, _ := strings.Cut(s, ":")
	if strings.HasPrefix(rest, "//") {
		if strings.Contains(rest, "(") && PlatformOf(scheme).Scheme == "oracle" {
			return cmp.Or(descriptorURL(rest), s)
		}
		return s
	}
	second, after, _ := strings.Cut(rest, ":")
	switch {
	case slices.Contains(wrappers, scheme):
		return plainURL(rest)
	case scheme == "oracle" && (second == "thin" || second == "oci" || second == "oci8"):
		return oracleURL(s)
	case slices.Contains(modes, second) && strings.HasPrefix(after, "//"):
		return scheme + ":" + after
	}
	return s
}

// oracleURL converts oracle:thin:@//host:port/service, oracle:thin:@host:port:sid, and the same with a protocol or a descriptor.
func oracleURL(s string) string {
	if strings.Contains(s, "(") {
		return cmp.Or(descriptorURL(s), s)
	}
	s = s[strings.LastIndexByte(s, '@')+1:]
	for _, prefix := range [...]string{"tcps:", "tcp:", "//"} {
		s = strings.TrimPrefix(s, prefix)
	}
	if parts := strings.Split(s, ":"); len(parts) == 3 {
		s = parts[0] + ":" + parts[1] + "/" + parts[2]
	}
	return "oracle://" + s
}

var (
	descriptorAddress = regexp.MustCompile(`(?i)\(\s*address\s*=((?:\s*\([^()]*\))+)`)
	descriptorValue   = regexp.MustCompile(`(?i)\(\s*(host|port|service_name|sid)\s*=\s*"?([\w.$#-]+)"?\s*\)`)
)

// descriptorURL converts a connect descriptor of Oracle: (DESCRIPTION=(ADDRESS=(HOST=db)(PORT=1521))(CONNECT_DATA=(SID=shop))).
// It returns "" for another text, and for a list of descriptors with several services.
func descriptorURL(s string) string {
	values := func(text string, keys ...string) (found []string) {
		for _, m := range descriptorValue.FindAllStringSubmatch(text, -1) {
			if slices.Contains(keys, strings.ToLower(m[1])) {
				found = append(found, m[2])
			}
		}
		return slices.CompactFunc(found, strings.EqualFold)
	}
	var servers []string
	for _, address := range descriptorAddress.FindAllStringSubmatch(s, -1) {
		if host := values(address[1], "host"); len(host) == 1 {
			servers = append(servers, strings.Join(append(host, values(address[1], "port")...), ":"))
		}
	}
	services := values(s, "service_name")
	if len(services) == 0 {
		services = values(s, "sid")
	}
	if len(servers) == 0 || len(services) > 1 {
		return ""
	}
	return "oracle://" + strings.Join(servers, ",") + "/" + strings.Join(services, "")
}
