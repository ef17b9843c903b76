import {expect, test} from 'vitest'
import {fadedStores, withAllBehind} from './aside'

/** Reads flows such as "a b". One with a day of its last run is dormant. */
const flowsOf = (start: string, ...edges: string[]) => ({
  starts: [start],
  storeOf: (id: string) => id.split('#')[0]!,
  edges: edges.map(text => {
    const [from = '', to = '', lastRunAt = null] = text.split(' ')
    return {from, to, lastRunAt, activity: lastRunAt ? ('DORMANT' as const) : ('ACTIVE' as const)}
  }),
})

test('only what no active path leads to is faded', () => {
  const faded = fadedStores(flowsOf('a', 'old a 01', 'a b 02', 'b c', 'a d', 'd e', 'b e'))
  expect(Object.fromEntries([...faded].map(([id, flow]) => [id, flow.lastRunAt]))).toEqual({
    old: '01',
    b: '02',
    c: '02',
  })
})

test('a column continues by the coarse flows of its table', () => {
  expect([...fadedStores(flowsOf('a#x', 'a#x b#x', 'b c', 'c#y d#y', 'c#y e#y 01')).keys()]).toEqual(['e'])
})

test('what lies only behind a node is left out with it', () => {
  expect([...withAllBehind(flowsOf('a', 'a b', 'b c', 'b d', 'a d'), id => id === 'b')]).toEqual(['b', 'c'])
})
