import {expect, test} from 'vitest'
import {siteOf, type Index, type Saved} from './site'
import {walk} from './walk'

/** Returns the doubts of a walk from a column of a table in which only one column has flows. */
async function doubtsOf(from: string, linked: string, direction: 'UPSTREAM' | 'DOWNSTREAM') {
  const table = (id: string, paths: string[]) => ({
    node: {__typename: 'DataStore', id},
    columns: paths.map(path => ({id: `${id}#${path}`, path})),
  })
  const hop = (from: string, to: string) => ({edges: [{from, to}], doubts: [], complete: true, hidden: {temporary: 0}})
  const index = {entries: [table('near', [from, linked]), table('far', ['x'])]}
  const saved = {columnsUp: hop('far#x', `near#${linked}`), columnsDown: hop(`near#${linked}`, 'far#x')}
  const site = siteOf(index as unknown as Index, () => Promise.resolve(saved as unknown as Saved))
  const root = site.nodes.get(`near#${from}`)!
  const {doubts} = await walk(site, {root, direction, granularity: 'COLUMN', depth: 1, limit: 10})
  return doubts.map(doubt => doubt.message)
}

const skipped = ['a static site does not follow lineage between a column and its fields']

test.each([
  ['member', 'member.email', skipped],
  ['Member.home.city', 'member', skipped],
  ['member.email', 'member.email', []],
  ['member.email', 'member.name', []],
  ['member', 'membership', []],
])('a walk from %s beside flows of %s has the doubts %j', async (from, linked, doubts) => {
  expect(await doubtsOf(from, linked, 'UPSTREAM')).toEqual(doubts)
  expect(await doubtsOf(from, linked, 'DOWNSTREAM')).toEqual(doubts)
})
