package dbcatalog

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/httpsql"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/internal/problem"
)

// A home is the system that owns the tables of a catalog of Trino. The zero home is Trino itself.
type home struct {
	// database is empty for a system whose databases are the schemas of the catalog.
	namespace, database string
}

// homeOption begins the options of a URL that name homes: catalog.crm=postgres://db:5432/crm.
const homeOption = "catalog."

// ownHome is the value of such an option that leaves the tables with Trino.
const ownHome = "trino"

// withoutSchemas are the platforms whose tables have names of two parts.
var withoutSchemas = []string{"mysql", "hive", "clickhouse"}

// homesIn returns the homes in the options of a URL, by catalog.
func homesIn(options url.Values) (map[string]home, error) {
	homes := map[string]home{}
	for option := range options {
		catalog, isHome := strings.CutPrefix(strings.ToLower(option), homeOption)
		if !isHome {
			continue
		}
		var h home
		if value := options.Get(option); value != ownHome {
			h.namespace, h.database = naming.Namespace(value)
			platform := naming.PlatformOf(h.namespace)
			switch hasSchemas := !slices.Contains(withoutSchemas, platform.Scheme); {
			case platform.Dialect == "" || !strings.Contains(value, "://"):
				return nil, fmt.Errorf("the option %s must be the URL of a database, like postgres://db:5432/shop or hive://metastore:9083", option)
			case hasSchemas && h.database == "":
				return nil, fmt.Errorf("the option %s must end with the name of the database, like %s/shop", option, h.namespace)
			case !hasSchemas:
				h.database = ""
			}
		}
		homes[catalog] = h
	}
	return homes, nil
}

// adopt makes a table of Trino another name of that in its home. The home's own catalog then outranks this description, since Trino
// hides columns whose type it lacks, and takes views for tables.
func (h home) adopt(t *metadata.DataStore, schema, table string) {
	if h.namespace == "" {
		return
	}
	name := naming.Identifier(h.namespace, schema, false) + "." + naming.Identifier(h.namespace, table, false)
	if h.database != "" {
		name = naming.Identifier(h.namespace, h.database, false) + "." + name
	}
	t.Reporter, t.SameAs = "trino", metadata.Ref{Namespace: h.namespace, Name: name}
	if t.Kind == tableKind {
		t.Kind = ""
	}
}

// addressQueries have the database behind a connector tell its host, its port and its name. Trino does not tell where it connects.
var addressQueries = map[string]struct{ scheme, query string }{
	"postgresql": {"postgres", "SELECT host(inet_server_addr()) AS h, inet_server_port() AS p, current_database()::text AS d"},
	"mysql":      {"mysql", "SELECT @@hostname AS h, @@port AS p, '' AS d"},
	"mariadb":    {"mysql", "SELECT @@hostname AS h, @@port AS p, '' AS d"},
}

// sharedConnectors are others whose tables other sources may know too, each with an example of a home.
var sharedConnectors = map[string]string{
	"hive": "hive://metastore:9083", "iceberg": "hive://metastore:9083", "delta_lake": "hive://metastore:9083", "hudi": "hive://metastore:9083",
	"clickhouse": "clickhouse://host", "sqlserver": "mssql://host/database", "oracle": "oracle://host/service",
	"redshift": "redshift://host/database", "snowflake": "snowflake://account/database",
}

// findHome sets the home of a catalog if the URL does not, and its database tells its address.
func (s *trinoServer) findHome(ctx context.Context, catalog, connector string) error {
	if _, given := s.homes[catalog]; given {
		return nil
	}
	option := homeOption + catalog
	ask, ok := addressQueries[connector]
	if !ok {
		if example := sharedConnectors[connector]; example != "" {
			s.advice = append(s.advice, fmt.Sprintf("If other sources know the tables of the catalog %s, add their server to the URL: ?%s=%s", catalog, option, example))
		}
		return nil
	}
	rows, err := s.rows(ctx, "SELECT * FROM TABLE("+doubleQuoted(catalog)+".system.query(query => "+httpsql.Quote(ask.query)+"))", 3)

	// After a passing failure or a lost right, the tables must not fall apart from their home.
	if httpsql.IsRefusal(err) && strings.Contains(err.Error(), "Access Denied") {
		return fmt.Errorf("%w; grant that, or add ?%s=%s://… or ?%[2]s=%[4]s to the URL", err, option, ask.scheme, ownHome)
	}
	isLasting := httpsql.IsRefusal(err) && strings.Contains(err.Error(), "not registered")
	if err != nil && !isLasting {
		return err
	}
	if err != nil || len(rows) != 1 || rows[0][0] == "" {
		reason := problem.CatalogAddressUnknown.New(option, ask.scheme)
		s.problems = append(s.problems, ingest.Problem{Where: catalog}.Because(reason))
		return nil
	}
	host := rows[0][0]
	if ip := net.ParseIP(host); ip != nil && ip.IsLoopback() && s.host != "" {
		host = s.host
	}
	h := home{database: rows[0][2]}
	h.namespace, _ = naming.Namespace(ask.scheme + "://" + net.JoinHostPort(host, rows[0][1]))
	s.homes[catalog] = h
	s.guesses = append(s.guesses, fmt.Sprintf("the catalog %s is %s, which is the address that this server gives itself (?%s=URL)",
		catalog, strings.TrimSuffix(h.namespace+"/"+h.database, "/"), option))
	return nil
}
