// Checks urql with its normalised cache, relayPagination, and graphql-sse for subscriptions.
import assert from 'node:assert/strict'
import { Client, fetchExchange, gql, subscriptionExchange } from '@urql/core'
import { cacheExchange } from '@urql/exchange-graphcache'
import { relayPagination } from '@urql/exchange-graphcache/extras'
import { createClient } from 'graphql-sse'
import { changes, checkPast, lineage, revenue, search, untilTwo, url } from './queries.mjs'

const sse = createClient({ url })
const client = new Client({
  url,
  exchanges: [
    cacheExchange({ resolvers: { Query: { search: relayPagination() } } }),
    fetchExchange,
    subscriptionExchange({ forwardSubscription: (operation) => ({ subscribe: (sink) => ({ unsubscribe: sse.subscribe(operation, sink) }) }) }),
  ],
})
const query = async (text, variables) => {
  const { data, error } = await client.query(gql(text), variables).toPromise()
  assert.equal(error, undefined)
  return data
}
const ask = async (asOf) => (await query(lineage, { of: revenue, asOf })).lineage

const now = await ask()
const past = await ask(new Date(Date.now() - 2 * 24 * 3600 * 1000).toISOString())
checkPast(now, past, await ask())
console.log('urql: present and past in one cache', now.root.id, past.root.id)

let page = await query(search, { first: 3 })
while (page.search.pageInfo.hasNextPage) page = await query(search, { first: 3, after: page.search.pageInfo.endCursor })
assert.equal(page.search.edges.length, page.search.totalCount)
console.log('urql: relayPagination', page.search.totalCount, 'data stores in pages of 3')

const revisions = await untilTwo('urql', (next, error) =>
  client.subscription(gql(changes), { of: revenue }).subscribe(({ data, error: e }) => (e ? error(e) : next(data.changes.revision))))
console.log('urql: subscription', revisions)

// urql can also subscribe without another library.
const plain = new Client({ url, fetchSubscriptions: true, exchanges: [fetchExchange] })
console.log('urql: subscription by fetch', await untilTwo('urql-fetch', (next, error) =>
  plain.subscription(gql(changes), { of: revenue }).subscribe(({ data, error: e }) => (e ? error(e) : next(data.changes.revision)))))
process.exit()
