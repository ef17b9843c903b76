// Checks Apollo Client with its default cache, relayStylePagination, and graphql-sse for subscriptions.
import assert from 'node:assert/strict'
import { ApolloClient, ApolloLink, HttpLink, InMemoryCache, Observable, gql } from '@apollo/client'
import { getMainDefinition, relayStylePagination } from '@apollo/client/utilities'
import { createClient } from 'graphql-sse'
import { print } from 'graphql'
import { changes, checkPast, lineage, revenue, search, untilTwo, url } from './queries.mjs'

const sse = createClient({ url })
const events = new ApolloLink((operation) => new Observable((sink) =>
  sse.subscribe({ query: print(operation.query), variables: operation.variables, operationName: operation.operationName }, sink)))

const client = new ApolloClient({
  link: ApolloLink.split(({ query }) => getMainDefinition(query).operation === 'subscription', events, new HttpLink({ uri: url })),
  cache: new InMemoryCache({
    typePolicies: { Query: { fields: { search: relayStylePagination(['query', 'kinds', 'namespace', 'tag']) } } },
  }),
})
const ask = async (asOf) => (await client.query({ query: gql(lineage), variables: { of: revenue, asOf } })).data.lineage

const now = await ask()
const past = await ask(new Date(Date.now() - 2 * 24 * 3600 * 1000).toISOString())
checkPast(now, past, await ask())
console.log('apollo: present and past in one cache', now.root.id, past.root.id)

const pages = client.watchQuery({ query: gql(search), variables: { first: 3 } })
const page = await new Promise((resolve) => pages.subscribe(({ data, loading }) => {
  if (loading) return
  if (!data.search.pageInfo.hasNextPage) resolve(data)
  else pages.fetchMore({ variables: { after: data.search.pageInfo.endCursor } })
}))
assert.equal(page.search.edges.length, page.search.totalCount)
assert.equal(new Set(page.search.edges.map((e) => e.node.id)).size, page.search.totalCount)
console.log('apollo: relayStylePagination', page.search.totalCount, 'data stores in pages of 3')

const revisions = await untilTwo('apollo', (next, error) =>
  client.subscribe({ query: gql(changes), variables: { of: revenue } }).subscribe({ next: ({ data }) => next(data.changes.revision), error }))
console.log('apollo: subscription', revisions)
process.exit()
