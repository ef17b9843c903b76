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

// modes are subprotocols that follow that of the database, and say how the driver chooses among the servers or talks to them.
var modes = []string{"loadbalance", "load-balance-read", "replication", "failover", "sequential", "aurora", "aws", "http", "https"}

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
		if strings.Contains(rest, "(") && PlatformOf(scheme).Scheme == "mysql" {
			return mysqlAddress.ReplaceAllStringFunc(s, plainAddress)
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
		return plainURL(scheme + ":" + after)
	}
	return s
}

// oracleURL converts oracle:thin:@ with a descriptor, with host:port:sid, or with Easy Connect's
// [[protocol:]//]hosts[/service[:server][/instance]][?options].
func oracleURL(url string) string {
	if strings.Contains(url, "(") {
		return cmp.Or(descriptorURL(url), url)
	}
	s := url[strings.LastIndexByte(url, '@')+1:]
	for _, prefix := range [...]string{"tcps:", "tcp:", "//"} {
		s = strings.TrimPrefix(s, prefix)
	}
	if strings.Contains(s, "://") { // ldap: names a directory, not the database's server
		return url
	}
	s, options, _ := strings.Cut(s, "?")
	hosts, service, _ := strings.Cut(s, "/")
	if parts := strings.Split(hosts, ":"); len(parts) == 3 && service == "" && !strings.ContainsAny(hosts, ",;[") {
		hosts, service = parts[0]+":"+parts[1], parts[2]
	}
	if end := strings.IndexAny(service, ":/"); end >= 0 {
		service = service[:end]
	}

	// A port is also that of the hosts before it which have none, up to a semicolon.
	var servers []string
	for group := range strings.SplitSeq(hosts, ";") {
		port := ""
		for _, host := range slices.Backward(strings.Split(group, ",")) {
			if at := strings.LastIndexByte(host, ':'); at > strings.LastIndexByte(host, ']') {
				host, port = host[:at], host[at:]
			}
			servers = append(servers, host+port)
		}
	}
	return "oracle://" + strings.Join(servers, ",") + "/" + service + "?" + options
}

// mysqlAddress matches a server as address=(host=db)(port=3306) or (host=db,port=3306), and mysqlValue these two values.
var (
	mysqlAddress = regexp.MustCompile(`(?i)(address=)?(\([^()]*\))+`)
	mysqlValue   = regexp.MustCompile(`(?i)[(,]\s*(host|port)\s*=\s*([^\s,()]+)`)
)

// plainAddress converts what mysqlAddress matches to host:port, if it has a host that is no IPv6 address.
func plainAddress(address string) string {
	values := map[string]string{}
	for _, m := range mysqlValue.FindAllStringSubmatch(address, -1) {
		values[strings.ToLower(m[1])] = m[2]
	}
	if values["host"] == "" || strings.Contains(values["host"], ":") {
		return address
	}
	return strings.TrimSuffix(values["host"]+":"+values["port"], ":")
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
