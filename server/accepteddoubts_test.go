package server

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"headwater/internal/doubt"
)

func TestAcceptedDoubtsReachCachedAndRestrictedAnswers(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.plant()
		c.sendFolder("eu", payroll)
		c.restrict()
		id, admin := doubt.IDOfFile("export.py"), c.as("admin")
		query := `{ ` + lineageOf("hr.staff", "direction: DOWNSTREAM") +
			` { certain doubts { stableId rank cause { summary } acceptance { reason } } } }`
		accept := func(who, more string) string {
			return c.ask(who, fmt.Sprintf(
				`mutation { acceptDoubts(doubts: [{stableId: %q %s}], reason: "a test script") { changed } }`,
				id, more))
		}
		admin.await(query, `"stableId":"`+id+`","rank":1`)
		admin.await(`{ doubtCauses { causes { places { label tables } } } }`, `"export.py:3","tables":["hr.staff"]`)

		for answer, want := range map[string]string{
			accept("reader", ""):                        "FORBIDDEN",
			accept("admin", `checksum: "000000000000"`): "has changed",
			accept("admin", ""):                         `"changed":true`,
		} {
			if !strings.Contains(answer, want) {
				t.Errorf("got %s, want %s", answer, want)
			}
		}
		admin.await(query, `"reason":"a test script"`)
		c.as("reader").await(query, `"acceptance":{"reason":null}`)
		if answer := c.ask("reader", query); strings.Contains(answer, id) ||
			!strings.Contains(answer, `"certain":false`) {
			t.Errorf("a restricted reader gets %s", answer)
		}

		changed := maps.Clone(payroll)
		changed["export.py"] += "db.close()\n"
		c.sendFolder("eu", changed)
		admin.await(query, `"acceptance":null`)
	})
}
