// The questions that every client asks the demo.
import assert from 'node:assert/strict'

export const server = process.argv[2] ?? 'http://127.0.0.1:8080'
export const url = server + '/graphql'
export const revenue = { namespace: 'doris://doris.shop.example:9030', name: 'internal.report.daily_revenue' }

export const lineage = /* GraphQL */ `
  query Lineage($of: NodeRef!, $asOf: DateTime) {
    lineage(of: $of, asOf: $asOf, direction: UPSTREAM) {
      root { id name description updatedAt }
      nodes { distance node { id name } }
      edges { from to }
      complete
    }
  }`

export const search = /* GraphQL */ `
  query Search($first: Int, $after: String) {
    search(query: "order", kinds: [DATASTORE], first: $first, after: $after) {
      totalCount
      edges { cursor node { id name } }
      pageInfo { hasNextPage hasPreviousPage startCursor endCursor }
    }
  }`

export const changes = /* GraphQL */ `
  subscription Changes($of: NodeRef!) {
    changes(of: $of) { revision }
  }`

// report sends an event of a new job that reads the revenue, which changes the lineage.
export async function report(name) {
  const event = {
    eventType: 'COMPLETE', eventTime: new Date().toISOString(), producer: 'https://headwater.example/clients',
    schemaURL: 'https://openlineage.io/spec/2-0-2/OpenLineage.json#/definitions/RunEvent',
    run: { runId: crypto.randomUUID() }, job: { namespace: 'clients', name: name + Date.now() },
    inputs: [revenue], outputs: [{ namespace: 'file', name: '/tmp/' + name }],
  }
  const response = await fetch(server + '/api/v1/lineage', {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(event),
  })
  assert.ok(response.ok, await response.text())
}

// checkPast checks the answers of one cache about a node now, in the past, and now again.
export function checkPast(now, past, again) {
  assert.equal(past.root.name, now.root.name)
  assert.equal(past.root.id.split('@')[0], now.root.id)
  assert.notEqual(past.root.id, now.root.id)
  assert.deepEqual(again, now)
  const ids = new Set(past.nodes.map((n) => n.node.id))
  assert.ok(past.edges.length > 0 && past.edges.every((e) => ids.has(e.from) && ids.has(e.to)))
}

// untilTwo resolves once the function that it gives subscribe has been called twice. In between, the lineage changes.
export function untilTwo(name, subscribe) {
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('no event within 10 seconds')), 10_000).unref()
    const revisions = []
    subscribe((revision) => {
      assert.ok(revision)
      if (revisions.push(revision) === 1) report(name).catch(reject)
      else resolve(revisions)
    }, reject)
  })
}
