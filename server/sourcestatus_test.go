package server

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestSourcesInGraphQL(t *testing.T) {
	t.Parallel()
	file, tokens := tokensForRoles(t)
	for name, start := range map[string]func(*testing.T, func(*RegionConfig)) declarer{
		"serve": func(t *testing.T, configure func(*RegionConfig)) declarer {
			c := regionConfigForTest(t)
			configure(&c)
			return declarer{person: person{t, http.DefaultClient, ""}, url: serveNames(t, c).url}
		},
		"gateway": func(t *testing.T, configure func(*RegionConfig)) declarer {
			d, _ := declarerAtGateway(t, file, tokens["editor"], configure)
			return d
		},
	} {
		t.Run(name, func(t *testing.T) {
			folder := filepath.Join(t.TempDir(), "jobs")
			d := start(t, func(c *RegionConfig) {
				c.Sources = []SourceConfig{{Name: "jobs", From: folder, Every: Duration(time.Second)}}
			})
			const query = `{ regions { sources { name kind pulled lastSuccess error } } }`
			d.await(query, `{"name":"jobs","kind":"folder","pulled":true,"lastSuccess":null,"error":"`)

			// The next answer has the new state, and not the one before.
			ready := t.TempDir()
			if err := os.WriteFile(filepath.Join(ready, "load.sql"), []byte("INSERT INTO b (x) SELECT x FROM a;\nINSERT INTO b (x) SELECT ) FROM"), 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Rename(ready, folder); err != nil {
				t.Fatal(err)
			}
			d.await(query, `Z","error":null`)
			d.want(`{ regions { sources { items problemCount problems { where line unread } } } }`,
				`{"items":1,"problemCount":1,"problems":[{"where":"load.sql","line":2,"unread":false}]}`)
		})
	}
}
