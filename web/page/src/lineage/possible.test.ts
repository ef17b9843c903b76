import {expect, test} from 'vitest'
import {tracedPart} from './possible'

/** Reads edges such as "a#x -> b#y". A dashed one is table-level, and one with = is a filter. */
function lineageOf(texts: string[]) {
  const edges = texts.map(text => {
    const [from, arrow, to] = text.split(' ') as [string, string, string]
    return {from, to, coarse: arrow === '-->', kinds: arrow === '=>' ? ['FILTER' as const] : []}
  })
  const nodes = [...new Set(edges.flatMap(e => [e.from, e.to]))].map(id => {
    const [store, path] = id.split('#') as [string, string?]
    return {node: {id, ...(path && {path, dataStore: {id: store}})}, upstream: 1, downstream: 1}
  })
  return {nodes, edges}
}

test.each([
  ['nothing beyond a table-level edge', ['a#x -> b#x', 'b --> c', 'c#y -> d#y'], 'a#x b#x'],
  ['nothing upstream of one', ['b#x -> a#x', 'c --> b', 'd#y -> c#y'], 'a#x b#x'],
  ['no edge of the data store as a whole', ['a#x -> b#x', 'b -> c#rest'], 'a#x b#x'],
  ['no column of an endpoint that only loads it', ['a#x -> b', 'b#y -> c#y'], 'a#x b'],
  ['the columns whose rows it decides', ['a#x -> b', 'a#x -> c#x', 'c#x => b', 'b#y -> d#y'], 'a#x b b#y c#x d#y'],
  ['what decides its rows', ['b#x => a', 'c#x -> b#x', 'd#x -> a#x'], 'a a#x b#x c#x d#x'],
  ['fields, but no similar names', ['a#x -> b#y', 'b#y.z -> c#z', 'b#yz -> d#z'], 'a#x b#y b#y.z c#z'],
  ['a cycle', ['a#x -> b#x', 'b#x -> a#x'], 'a#x b#x'],
])('a column is traced to %s', (_, edges, want) => {
  const ids = tracedPart(lineageOf(edges), 'a#x').nodes.map(n => n.node.id)
  expect(ids.sort().join(' ')).toBe(want)
})

test('a table-level edge is no shortcut', () => {
  const {nodes, edges} = tracedPart(lineageOf(['a#x -> b#x', 'b#x -> c#x', 'a#x --> c#x']), 'a#x')
  expect(nodes.map(n => n.downstream)).toEqual([0, 1, 2])
  expect(edges).toHaveLength(2)
})
