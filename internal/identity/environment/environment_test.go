package environment

import (
	"testing"

	"headwater/graph"
)

func TestDataStores(t *testing.T) {
	for name, want := range map[string]string{
		"DB.DBT_PR_123.FEES": "dbt_pr_123", "dbt_cloud_pr_1_2_marts.fees": "dbt_cloud_pr_1_2",
		"pr_123_marts.t": "pr_123", "ci_4711.t": "ci_4711", "ci_3fa9c1e_marts.t": "ci_3fa9c1e",
		"marts__dev.t": "dev", "dbt_alice_marts.t": "dbt_alice",
		"dev_alice.t": "dev_alice", "sandbox_bob.t": "sandbox_bob", "/lake/sandbox/t.csv": "sandbox",

		"dbt_prod.t": "", "dbt_eu_prod.t": "", "dbt_staging.t": "", "dw.dev_alice": "", "dw.sandbox_games": "",
		"ci_defaced.t": "", "pr_campaigns.t": "", "raw__stripe.t": "", "sqlmesh__dev.t": "", "devices.t": "", "": "",
	} {
		if got := Of(graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestJobs(t *testing.T) {
	for _, c := range [][3]string{
		{"dbt", "dbt_pr_7.library.fees", "dbt_pr_7"},
		{"dbt", "dbt_alice.library.fees", "dbt_alice"},
		{"dbt", "dw.dbt_library.fees", ""},
		{"airflow", "dbt_loans.models.run", ""},
		{"pr-12", "load", "pr-12"},
		{"hive://meta", "CREATE dev_alice.fees", "dev_alice"},
	} {
		if got := Of(graph.Name{Kind: graph.ProcessKind, Namespace: c[0], Name: c[1]}); got != c[2] {
			t.Errorf("%v: got %q", c, got)
		}
	}
}
