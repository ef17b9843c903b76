package dbconn

import (
	"net/url"
	"strings"
	"testing"
)

func TestErrorsLackThePassword(t *testing.T) {
	u, _ := url.Parse("postgres://ann:hunter2@db/shop?sslmode=sometimes")
	_, postgres := PostgresConfig(u, "")
	_, mysql := MySQLConfig(u, HostAndPort(u, "3306"))
	for _, err := range []error{postgres, mysql} {
		if err == nil || strings.Contains(err.Error(), "hunter2") || !strings.Contains(err.Error(), "option") {
			t.Errorf("got %v, want an error about the option", err)
		}
	}
}
