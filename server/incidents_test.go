package server

import (
	"fmt"
	"regexp"
	"strconv"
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

// failTest reports a run of the job load, which payroll owns, and a failed test of its table, which has no owner.
func (c *policyCluster) failTest() {
	admin, now := c.as("admin"), time.Now().Format(time.RFC3339Nano)
	admin.send(c.regions["eu"], fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "producer": "p",
		"run": {"runId": "1"}, "outputs": [{"namespace": "db", "name": "hr.pay"}],
		"job": {"namespace": "jobs", "name": "load",
			"facets": {"ownership": {"owners": [{"name": "payroll"}]}}}}`, now))
	admin.send(c.regions["eu"], fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q, "producer": "p",
		"run": {"runId": "2"},
		"job": {"namespace": "jobs", "name": "check", "facets": {"ownership": {"owners": [{"name": "audit"}]}}},
		"inputs": [{"namespace": "db", "name": "hr.pay", "inputFacets": {
			"dataQualityAssertions": {"assertions": [{"assertion": "unique", "success": false}]}}}]}`, now))
	admin.await(`{ incidents { nodes { cause { kind node { name } } } } }`,
		`[{"cause":{"kind":"FAILED_TEST","node":{"name":"hr.pay"}}}]`)
}

func TestTheOwnerOfAJobGetsTheIncidentsOfItsTables(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.failTest()
		for owner, count := range map[string]string{"Payroll": "1", "audit": "0"} {
			c.as("admin").want(`{ incidents(filter: {owner: "`+owner+`"}) { totalCount } }`, `"totalCount":`+count)
		}
	})
}

func TestAnIncidentIDFromTheFutureIsRefused(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.failTest()
		answer := c.ask("admin", `{ incidents { nodes { id } } }`)
		parts := strings.Split(regexp.MustCompile(`"id":"([^"]+)"`).FindStringSubmatch(answer)[1], ".")
		tomorrow := strconv.FormatInt(time.Now().AddDate(0, 0, 1).UnixNano(), 36)

		const acknowledge = `mutation { acknowledgeIncident(incident: "%s.%s.%s") { changed } }`
		c.as("admin").want(fmt.Sprintf(acknowledge, parts[0], tomorrow, parts[2]), "is not the ID of an incident")
		c.as("admin").want(fmt.Sprintf(acknowledge, parts[0], parts[1], parts[2]), `"changed":true`)
	})
}
