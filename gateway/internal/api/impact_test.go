package api

import "testing"

// everyImpactField selects all fields of impact and backfill.
const everyImpactField = `
query impact($of: NodeRef!) {
  impact(of: $of) {
    root { name } complete certain doubts { kind } truncated { reason } gaps { region } tests { name dataStore reason doubt } excluded { from { name } to { name } reason }
    owners { owner breaks changes nodes }
    tests { reasonPhrase doubtPhrase } affected { reasonPhrase doubtPhrase }
    affected { node { name } effect cause reason doubt activity lastRunAt process { name } columns { path } path distance inputs lines { number text } owners priority usage { reads users loggedDays } }
    rootUsage { reads } tracedDays
    fixes { stage node { name } process { name } reason reasonPhrase doubt doubtPhrase owners active needs { kind } }
  }
  needs(of: $of) {
    complete certain doubts { kind } truncated { reason } gaps { region }
    needs {
      kind node { name } name dataStore { name } uses columns { name uses } statement file line doubt doubtPhrase
      callsPerDay observedDays lastUsedAt version
    }
  }
  backfill(of: [$of]) {
    complete certain doubts { kind } truncated { reason } gaps { region } skipped { wave }
    steps { task { name } wave runs { from to } sequential outputs { name } partitions { from } path reason unknownWindow doubt }
  }
}`

func TestEveryFieldOfImpact(t *testing.T) {
	r := serve(t, Options{}, samplePlatform()...).ask(everyImpactField, "of", ref(orders))
	r.want(`true`, "impact", "complete")
	r.want(`true`, "backfill", "complete")
}
