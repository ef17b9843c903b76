package server

import (
	"net/http"
	"strings"
	"testing"

	"headwater/access"
)

func TestResponsesForbidSharedCaching(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		for url, router := range c.routers {
			for pattern, needs := range router.needs {
				path := wildcards.Replace(pattern[strings.Index(pattern, "/"):])
				for _, who := range []string{"admin", "nobody"} {
					response := c.open(who, http.MethodGet, url+path, "", "")
					response.Body.Close()
					got := strings.Join(response.Header.Values("Cache-Control"), ", ")
					optsIn := needs == access.Public && got == "no-cache"
					if got != "no-store" && !optsIn {
						t.Errorf("%s as %s: status %d with Cache-Control %q", path, who, response.StatusCode, got)
					}
				}
			}
		}
	})
}

func TestAnswersOfToolsAreNotStored(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		const call = `{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}`
		response := c.open("admin", http.MethodPost, c.url+"/mcp", "application/json, text/event-stream", call)
		response.Body.Close()
		if got := response.Header.Get("Cache-Control"); response.StatusCode != http.StatusOK || got != "no-store" {
			t.Errorf("status %d with Cache-Control %q", response.StatusCode, got)
		}
	})
}
