import {expect, test} from 'vitest'
import {layout, type LayoutEdge, type LayoutNode} from './layout'

const card = (id: string, lane = ''): LayoutNode => ({id, width: 200, height: 60, lane})
const edge = (from: string, to: string): LayoutEdge => ({from, to, fromY: 20, toY: 20})

/** A platform in the usual form: each table is made from some tables of the level before, and a few further back. */
function platform(count: number): [LayoutNode[], LayoutEdge[]] {
  let seed = 7
  const random = (n: number) => (seed = (seed * 48271) % 2147483647) % n
  const nodes = Array.from({length: count}, (_, i) => card(String(i), ['eu', 'us'][i % 2]!))
  const edges: LayoutEdge[] = []
  for (let i = 20; i < count; i++) {
    for (let n = 1 + random(2); n > 0; n--) edges.push(edge(String(random(5) ? i - 1 - random(19) : random(i)), String(i)))
  }
  return [nodes, edges]
}

test('cards do not overlap, edges lead to the right, and lanes are apart', () => {
  const [nodes, edges] = platform(200)
  const l = layout(nodes, edges)
  const all = nodes.map(n => ({...l.nodes[n.id]!, ...n, ...{y: l.nodes[n.id]!.y}}))
  for (const a of all) for (const b of all) {
    if (a.id < b.id) expect(a.x !== b.x || a.y + 60 <= b.y + 0.01 || b.y + 60 <= a.y + 0.01, `${a.id} and ${b.id}`).toBe(true)
  }
  for (const e of edges) expect(l.nodes[e.to]!.x).toBeGreaterThan(l.nodes[e.from]!.x)
  expect(l.lanes.map(lane => lane.name)).toEqual(['eu', 'us'])
  for (const n of all) {
    const lane = l.lanes.find(lane => lane.name === n.lane)!
    expect(n.y).toBeGreaterThanOrEqual(lane.top - 0.01)
    expect(n.y + 60).toBeLessThanOrEqual(lane.bottom + 0.01)
  }
})

test('a chain is straight', () => {
  const l = layout(['a', 'b', 'c'].map(id => card(id)), [edge('a', 'b'), edge('b', 'c')])
  expect(new Set(['a', 'b', 'c'].map(id => l.nodes[id]!.y)).size).toBe(1)
})

test('cycles and loops are drawn', () => {
  const l = layout(['a', 'b'].map(id => card(id)), [edge('a', 'b'), edge('b', 'a'), edge('a', 'a')])
  expect(l.nodes.a!.x).not.toBe(l.nodes.b!.x)
})

test('500 cards take less than a second', () => {
  const [nodes, edges] = platform(500)
  const began = performance.now()
  layout(nodes, edges)
  expect(performance.now() - began).toBeLessThan(1000)
})
