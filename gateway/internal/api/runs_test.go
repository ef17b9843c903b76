package api

import (
	"strings"
	"testing"
)

// everyRunField selects all fields about runs, causes and deadlines.
const everyRunField = `
query runs($of: NodeRef!, $id: ID!) {
  runs(of: $of) {
    node { name ... on DataStore { partitions { nodes { writtenAt writtenBy runId expectedBasis } } } }
    due { time basis why whyPhrase } next complete certain doubts { kind } gaps { region }
    runs { runId state startedAt endedAt nominalTime error rows cost tests { name } }
    writes { time process { name } runId partitions rows }
    tests { name column passed warning time }
    problems { node { name } kind since until evidence evidencePhrase runId }
  }
  health(of: [$id]) { unhealthy { id problems { kind } } complete certain doubts { kind } gaps { region } }
  rootCause(of: $of) {
    root { name } suspectCount examined complete certain doubts { kind } truncated { reason } gaps { region }
    suspects { cause { kind } score why whyPhrases path { name } hops consequences { kind } consequenceCount }
  }
  deadlines {
    totalCount complete certain doubts { kind } truncated { reason } gaps { region }
    deadlines {
      name node { name } formerJob at timeZone priority why declared state reason reasonPhrase
      due finish done blame { state } silent { name } failedTests { kind }
      tasks { process { name } state runId error after usualSeconds start finish latestFinish priority } criticalPath { state }
      owners { name tasks { state } signed signedBy signedAt }
    }
  }
}
mutation deadlines {
  setDeadline(name: "a", of: {id: "x"}) { version } removeDeadline(name: "a") { version } signDeadline(name: "a", owner: "b") { version }
}
query runLineage($of: NodeRef!) {
  runLineage(of: $of) {
    run { process { name } runId state startedAt endedAt inputs { nodeId namespace name partitions basis } outputs { replacedAt } }
    producers { writer { runId } reader { runId } through { name } evidence distance } consumers { distance }
    retainedSince complete certain doubts { kind } truncated { reason } gaps { region }
  }
}`

func TestRunsWithoutASource(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	query, _, _ := strings.Cut(everyRunField, "mutation")
	r := s.ask(query, "of", ref(sales), "id", sales.ID().String())
	r.want(`null`, "runs", "due")
	r.want(`[]`, "health", "unhealthy")
	r.want(`[]`, "rootCause", "suspects")
	r.want(`0`, "deadlines", "totalCount")
	s.wantError("BAD_INPUT", `{ health(of: ["x"]) { complete } }`)
	wantText(t, s.wantError("NOT_FOUND", `{ deadlines(name: "x") { complete } }`), `name: there is no deadline "x"`)
}
