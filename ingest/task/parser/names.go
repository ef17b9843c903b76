package parser

import (
	"cmp"
	"regexp"
	"strings"

	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/task"
)

// server returns the namespace of a platform whose host the text does not name: one that the task lists, or else a stand-in.
func (r *reader) server(scheme string) string {
	namespace, _ := naming.Namespace(r.serverURL(scheme))
	return namespace
}

// serverURL is server, with the database if the task names one.
func (r *reader) serverURL(scheme string) string {
	scheme = naming.PlatformOf(scheme).Scheme
	for _, s := range append([]string{r.task.Database.Namespace}, r.task.Servers...) {
		if naming.PlatformOf(s).Scheme == scheme {
			return s
		}
	}
	return StandIn(scheme, r.task.Namespace)
}

// StandIn returns the namespace of a platform whose host is not known, for the tasks of a namespace: hive://warehouse.
func StandIn(scheme, tasks string) string { return naming.StandIn(scheme, tasks) }

// runFolders matches the folders at the end of a path that differ from run to run: dates, and variables without a value.
var runFolders = regexp.MustCompile(`(?i)(/+(\w+=[^/]*\$[^/]*|\$\{[^/]*\}|\$\w+|\$\[[^/]*\]|(19|20)\d\d-?\d\d-?\d\d|%Y[^/]*|\*[^/]*))+/*$`)

// folder returns the data store at a path or URL, which is the same in every run. A path is in the namespace fileSystem, or in
// the default file system of Hadoop if that is empty. ok is false if a variable without a value decides which one it is.
func (r *reader) folder(fileSystem, location string) (ref task.Ref, ok bool) {
	fileSystem, location = withoutCredentials(fileSystem), withoutCredentials(location)
	if rest, ok := strings.CutPrefix(location, "hdfs:///"); ok {
		location = "/" + rest
	}
	run := runFolders.FindString(location)
	location = strings.TrimSuffix(location, run)
	if location == "" || strings.Contains(location, "$") || !onlyRunVariables(run) {
		return ref, false
	}
	if !strings.Contains(location, ":/") && fileSystem != "file" {
		if fileSystem == "" || strings.Contains(fileSystem, "$") {
			fileSystem = r.server("hdfs")
		}
		location = strings.TrimRight(fileSystem, "/") + "/" + strings.TrimLeft(location, "/")
	}
	if scheme, rest, ok := strings.Cut(location, "://"); ok && scheme != "file" {
		authority, path, _ := strings.Cut(rest, "/")
		if host := authority[strings.LastIndexByte(authority, '@')+1:]; host != "" && !validHosts.MatchString(host) {
			if scheme != "hdfs" {
				return ref, false
			}
			location = r.server(scheme) + "/" + path
		}
	}
	ref.Namespace, ref.Name = naming.Location(naming.DataSet(location))
	return ref, true
}

var (
	// runVariable matches the names of variables that choose a run, not a data set.
	runVariable = regexp.MustCompile(`(?i)date|day|time|hour|month|year|week|yyyy|ymd|batch|partition|` +
		`(^|[^a-z])(dt|ds|pt|ts|d|hh|mm|dd|now|run|pid)([^a-z]|$)`)
	// loneVariable matches a variable with the key of a partition before it, if any.
	loneVariable = regexp.MustCompile(`(=[^/]*)?\$(\{[^/}]*|\w+)`)
)

// onlyRunVariables reports whether all variables in a path are dates or values of partitions.
func onlyRunVariables(path string) bool {
	for _, match := range loneVariable.FindAllStringSubmatch(path, -1) {
		if match[1] == "" && !runVariable.MatchString(match[2]) {
			return false
		}
	}
	return true
}

// isUnknown reports whether a value has a variable that was not expanded.
func isUnknown(s string) bool { return strings.Contains(s, "${") }

// defaultSchemas are the current schemas of platforms whose databases have schemas, where these don't depend on the user.
var defaultSchemas = map[string]string{
	"postgres": "public", "redshift": "public", "mssql": "dbo", "opengauss": "public", "kingbase8": "public",
}

// database returns the database with a name at a server. If the host is no valid name, it is r.server. If the name is
// empty, it is the one that the task gives for that server.
func (r *reader) database(scheme, host, port, name string) task.Database {
	scheme = naming.PlatformOf(scheme).Scheme
	namespace, usual := naming.Namespace(r.serverURL(scheme))
	if host = strings.TrimSpace(host); validHosts.MatchString(host) {
		if strings.Trim(port, "0123456789") != "" {
			port = ""
		}
		if named := redact.Address(naming.Server(scheme, host, port)); named != namespace {
			namespace, usual = named, ""
		}
	}
	if own, _ := naming.Namespace(r.task.Database.Namespace); own == namespace {
		usual = cmp.Or(r.task.Database.Schema, usual)
	}
	schema := defaultSchemas[scheme]
	if schema != "" && isUnknown(name) { // schema and table still tell the tables apart
		name = ""
	}
	name = cmp.Or(name, usual)
	if schema != "" && name != "" && !strings.Contains(name, ".") {
		name += "." + schema
	}
	if scheme == "hive" {
		name = cmp.Or(name, "default")
	}
	return task.Database{Namespace: namespace, Schema: name}
}

var (
	// connectionURL matches a URL of JDBC or of a client: scheme, hosts and the rest.
	connectionURL = regexp.MustCompile(`^(?i:jdbc:)?(?:jtds:)?([\w+-]+)(?::\w+)*:(?://)?(?:[^?;]*@)?([^/?;]*)(.*)`)
	unknownPort   = regexp.MustCompile(`:(\$\{[^}]*\}|<[^>]*>)$`)
	urlDatabase   = regexp.MustCompile(`^/([\pL\w${}./-]+)(?:[?;:]|$)|(?i:[?;&](?:databaseName|database|dbname)=)([\pL\w${}-]+)`)
	urlSchema     = regexp.MustCompile(`(?i)[?;&](?:currentSchema|search_path)=([\pL\w${}]+)`)
)

// driverSchemes are the schemes of drivers that differ from those of their platforms.
var driverSchemes = map[string]string{"hive2": "hive", "impala": "hive", "taos": "tdengine", "taos-rs": "tdengine", "ch": "clickhouse"}

// connect returns the database of a URL. Only its host, database and schema are used, so that no password gets any further.
// scheme is the platform for a URL that is a variable; if it is empty too, the Namespace is.
func (r *reader) connect(scheme, url string) task.Database {
	url = strings.TrimSpace(url)
	url = withoutUser(url[max(0, strings.Index(url, "jdbc:")):]) // OceanBase has a prefix
	var user string
	if strings.HasPrefix(url, "jdbc:oracle:") {
		if login := oracleLogin.FindStringSubmatch(url); login != nil {
			user = login[1]
		}
		namespace, name := naming.Namespace(url)
		url = "oracle://"
		if strings.HasPrefix(namespace, url) {
			url = namespace + "/" + name
		}
	}
	match := connectionURL.FindStringSubmatch(url)
	if match == nil && scheme == "" {
		return task.Database{}
	} else if match == nil {
		return r.database(scheme, "", "", variable.FindString(url))
	}
	scheme, host, rest := strings.ToLower(match[1]), unknownPort.ReplaceAllString(match[2], ""), match[3]
	if strings.Contains(rest, "serviceDiscoveryMode") {
		host = ""
	}
	var name string
	if found := urlDatabase.FindStringSubmatch(rest); found != nil {
		name = strings.ReplaceAll(strings.Trim(found[1]+found[2], "/"), "/", ".")
	}
	if found := urlSchema.FindStringSubmatch(rest); found != nil && name != "" && !isUnknown(name) {
		name += "." + found[1]
	}
	return asUser(r.database(cmp.Or(driverSchemes[scheme], scheme), host, "", name), user)
}

var (
	oracleLogin = regexp.MustCompile(`^jdbc:oracle:\w+:(\w+)/.*@`)
	plainUser   = regexp.MustCompile(`^\pL[\pL\w#]*$`)
)

// asUser returns a database as a user sees it. In Oracle the current schema is that of the user, so that a table has the same
// name with and without its schema.
func asUser(db task.Database, user string) task.Database {
	if dialectOf(db) == "oracle" && db.Schema != "" && !strings.Contains(db.Schema, ".") && plainUser.MatchString(user) {
		db.Schema = strings.ToUpper(db.Schema + "." + user)
	}
	return db
}

// databaseAt returns a database at an address like host:port, or like a URL of any scheme.
func (r *reader) databaseAt(scheme, address, name string) task.Database {
	if _, rest, ok := strings.Cut(address, "://"); ok && scheme != "kafka" {
		address = rest
	}
	db := r.connect(scheme, scheme+"://"+listener.ReplaceAllString(address, ""))
	if name != "" {
		db.Schema = r.database(scheme, "", "", name).Schema
	}
	return db
}

// listener matches what is no part of a name in a list of brokers.
var listener = regexp.MustCompile(`\w+://|\s+`)

// frontend returns a database of Doris or StarRocks, which is named as by a client of MySQL. address is that of its HTTP port.
func (r *reader) frontend(address, queryPort, name string) task.Database {
	host, _, _ := strings.Cut(strings.TrimPrefix(r.databaseAt("doris", element(commaList(address), 0), "").Namespace, "doris://"), ":")
	return r.database("mysql", host, cmp.Or(queryPort, "9030"), name)
}

// tableIn returns a table of a database. name may be qualified and quoted.
func tableIn(db task.Database, name string) task.Ref {
	c := naming.Connection{Platform: naming.PlatformOf(db.Namespace), Namespace: db.Namespace}
	c.Database, c.Schema, _ = strings.Cut(db.Schema, ".")
	return task.Ref{Namespace: db.Namespace, Name: c.Table(strings.ReplaceAll(strings.TrimSpace(name), "`", ""))}
}

// dialectOf returns the dialect of a database, or an empty string.
func dialectOf(db task.Database) string { return naming.PlatformOf(db.Namespace).Dialect }
