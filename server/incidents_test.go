package server

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"
)

func TestIncidentsOfHiddenNodesArePlaceholders(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		admin, reader := c.as("admin"), c.as("reader")
		const run = `{"eventType": %q, "eventTime": %q, "producer": "p", "run": {"runId": %[1]q},
			"job": {"namespace": "jobs", "name": "load_zqxpay"}, "outputs": [{"namespace": "db", "name": "hr.zqxpay"}]}`
		admin.send(c.regions["eu"], `{"dataStore": {"namespace": "db", "name": "crm.users"}}`)
		admin.send(c.regions["eu"], `{"dataStore": {"namespace": "db", "name": "hr.zqxpay", "tags": {"pii": ""}}}`)
		for _, state := range []string{"COMPLETE", "FAIL"} {
			admin.send(c.regions["eu"], fmt.Sprintf(run, state, time.Now().Format(time.RFC3339Nano)))
		}
		admin.await(`{ incidents { totalCount } }`, `"totalCount":1`)
		idFor := func(who string) string {
			answer := c.ask(who, `{ incidents { nodes { id } } }`)
			return regexp.MustCompile(`"id":("[^"]+")`).FindStringSubmatch(answer)[1]
		}
		admin.want(fmt.Sprintf(`mutation { acknowledgeIncident(incident: %s, note: "raises") { changed }
			assignIncident(incident: %[1]s, to: "payroll") { changed } }`, idFor("admin")), `"changed":true`)
		admin.want(defineTags, `"changed":true`)
		c.restrict()

		const list = `{ incidents(filter: {states: ACKNOWLEDGED}) { totalCount
			nodes { state assignee acknowledgement { note } cause { evidence node { restricted name } } } } }`
		reader.await(list, `"totalCount":1,"nodes":[{"state":"ACKNOWLEDGED","assignee":"[withheld]",`+
			`"acknowledgement":{"note":"[withheld]"}`)
		if answer := c.ask("reader", list); strings.Contains(answer, "zqx") || idFor("reader") == idFor("admin") {
			t.Errorf("the job is revealed: %s", answer)
		}
		for _, filter := range []string{`name: "zqxpay"`, `assignee: "payroll"`, `states: OPEN`} {
			reader.want(`{ incidents(filter: {`+filter+`}) { totalCount } }`, `"totalCount":0`)
		}
		const mute = `mutation { muteIncident(incident: %s) { changed } }`
		c.as("editor").want(fmt.Sprintf(mute, idFor("editor")), "FORBIDDEN")
		c.as("editor").want(fmt.Sprintf(mute, idFor("admin")), "NOT_FOUND")
	})
}
