// Tells what is traced to a column from what only may be connected with it, because it lies beyond a table-level edge.
import type {DependencyKind} from '../api/generated'
import {groupBy} from '../groupby'
import {valueKinds} from './graph'

type Side = 'upstream' | 'downstream'

interface Edge {
  from: string
  to: string
  coarse: boolean
  kinds: readonly DependencyKind[]
}

interface Reached {
  node: {id: string; path?: string; dataStore?: {id: string}}
}

/** What is traced on one side of a column: the hops to each node, and the edges on the way. */
export interface Traced<E> {
  hops: Map<string, number>
  edges: Set<E>
}

/** Reports whether one of two paths in a data store is a field of the other. */
const areNested = (a: string, b: string): boolean =>
  [a.startsWith(b) && a[b.length], b.startsWith(a) && b[a.length]].some(next => next === '.' || next === '[')

/**
 * Follows the edges between columns from a root. A column includes its fields. A filter or a join is an edge into a
 * data store as a whole, but it is known to decide the rows of all its columns.
 */
export function trace<E extends Edge>(
  {nodes, edges}: {nodes: readonly Reached[]; edges: readonly E[]},
  root: string,
  side: Side,
): Traced<E> {
  const [near, far] = side === 'upstream' ? (['to', 'from'] as const) : (['from', 'to'] as const)
  const byId = new Map(nodes.map(({node}) => [node.id, node]))
  const storeOf = (id: string) => byId.get(id)?.dataStore?.id ?? id
  const pathOf = (id: string) => byId.get(id)?.path?.toLowerCase() ?? ''
  const decidesRows = (e: E) => e.to === storeOf(e.to) && e.kinds.some(kind => !valueKinds.includes(kind))
  const byStore = groupBy(
    edges.filter(e => !e.coarse),
    e => storeOf(e[near]),
  )

  // A data store may be reached twice: first as a node, and then with all its rows.
  const traced: Traced<E> = {hops: new Map([[root, 0]]), edges: new Set()}
  const queue = [{id: root, hops: 0, allRows: false}]
  for (const {id, hops, allRows} of queue) {
    for (const e of byStore.get(storeOf(id)) ?? []) {
      const continues = e[near] === id || areNested(pathOf(e[near]), pathOf(id))
      const byRows = side === 'upstream' ? decidesRows(e) : allRows
      if (traced.edges.has(e) || !(continues || byRows)) continue
      traced.edges.add(e)
      if (!traced.hops.has(e[near])) traced.hops.set(e[near], hops)
      if (!traced.hops.has(e[far])) traced.hops.set(e[far], hops + 1)
      queue.push({id: e[far], hops: hops + 1, allRows: decidesRows(e)})
    }
  }
  return traced
}

interface Lineage {
  nodes: (Reached & Record<Side, number | null>)[]
  edges: Edge[]
}

/** Returns the traced part of the lineage of a column, with the hops along traced edges. */
export function tracedPart<L extends Lineage>(lineage: L, root: string): L {
  const [up, down] = [trace(lineage, root, 'upstream'), trace(lineage, root, 'downstream')]
  const nodes = lineage.nodes
    .map(n => ({...n, upstream: up.hops.get(n.node.id) ?? null, downstream: down.hops.get(n.node.id) ?? null}))
    .filter(n => n.upstream !== null || n.downstream !== null)
  return {...lineage, nodes, edges: lineage.edges.filter(e => up.edges.has(e) || down.edges.has(e))}
}
