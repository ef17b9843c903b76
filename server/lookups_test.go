package server

import (
	"fmt"
	"strings"
	"testing"
)

func TestDoubtsKeepReachesFromSayingNo(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.sendFolder("eu", payroll)
		var pairs, results []string
		for _, p := range [][4]string{
			{"hr.staff", "mart.oldest", "YES", ""},
			{"mart.oldest", "mart.ages", "NO", ""},
			{"hr.staff#born", "hr.teams", "NO", ""},
			{"hr.staff#pay", "mart.oldest", "UNKNOWN", `{"kind":"UNREAD"}`},
			{"mart.ages", "mart.sizes", "UNKNOWN", `{"kind":"PARTLY_UNDERSTOOD"}`},
		} {
			pairs = append(pairs, fmt.Sprintf("{from: %s, to: %s}", payrollRef(p[0]), payrollRef(p[1])))
			results = append(results, fmt.Sprintf(`{"answer":%q,"doubts":[%s]}`, p[2], p[3]))
		}
		reader := c.as("reader")
		reader.await(fmt.Sprintf("{ reaches(pairs: %s) { answer doubts { kind } } }", pairs),
			strings.Join(results, ","))
		reader.want(fmt.Sprintf("{ reaches(pairs: %s) { answer } }", pairs[3]), "UNKNOWN")

		roots := []string{payrollRef("mart.ages"), payrollRef("hr.staff")}
		c.wantDoubts("reader", fmt.Sprintf("combinedLineage(of: %s, direction: DOWNSTREAM)", roots),
			"UNREAD export.py:3")
	})
}

func TestLookUpsDoNotConfirmHiddenNames(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		c.plant()
		c.restrict()

		// A batch that also has the placeholder of a node must not resolve its real name.
		around := c.ask("reader", `{ lineage(of: `+dbRef("mart.totals")+`) { nodes { node { id restricted } } } }`)
		refs := []string{
			fmt.Sprintf("{id: %q}", submatches(placeholders, around)[0]), vaultRef, loadRef,
			dbRef("crm.users#zqxemail"), `{namespace: "hive://zqxstore:9083", name: "zqxlake.zqxalias"}`,
		}
		reader := c.as("reader")
		reader.want(fmt.Sprintf("{ nodes(of: %s) { results { node { restricted } error { code } } } }", refs),
			`{"node":{"restricted":true},"error":null}`+
				strings.Repeat(`,{"node":null,"error":{"code":"NOT_FOUND"}}`, 4))

		const reaches = `{ reaches(pairs: [{from: %s, to: %s}, {from: %[1]s, to: %[3]s}, {from: %[1]s, to: %[4]s}]) {
			distance error { code } } }`
		reader.want(fmt.Sprintf(reaches, dbRef("mart.ids"), dbRef("mart.totals"), refs[0], vaultRef),
			`{"distance":2,"error":null},{"distance":1,"error":null},{"distance":null,"error":{"code":"NOT_FOUND"}}`)
	})
}
