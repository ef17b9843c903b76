// Joins the saved hops of data stores to the lineage of a node.
import type {DependencyKind, Direction, Granularity, HopFragment} from '../api/generated'
import {groupBy} from '../groupby'
import {type Located, type Saved, type Site} from './site'

export interface Question {
  root: Located
  direction: Direction
  granularity: Granularity
  depth: number
  limit: number
  dependencies?: readonly DependencyKind[] | null | undefined
}

type Edge = HopFragment['edges'][number]
type Side = 'upstream' | 'downstream'

export interface Walked {
  nodes: (Located & Record<Side, number | null>)[]
  edges: Edge[]
  complete: boolean
  truncated: {reason: 'LIMIT'; after: null} | null
  doubts: HopFragment['doubts']
  gaps: never[]
  hidden: {temporary: number; unimportant: 0; filtered: 0; unseen: 0}
}

const sides = {UPSTREAM: ['upstream'], DOWNSTREAM: ['downstream'], BOTH: ['upstream', 'downstream']} as const

function hopOf(saved: Saved, side: Side, granularity: Granularity): HopFragment {
  if (granularity === 'COLUMN') return side === 'upstream' ? saved.columnsUp : saved.columnsDown
  return side === 'upstream' ? saved.tablesUp : saved.tablesDown
}

/** Returns what remains of an edge if only some dependencies are followed. A coarse one may be of any kind. */
function narrowed(edge: Edge, dependencies: Question['dependencies']): Edge | undefined {
  if (!dependencies || edge.coarse) return edge
  const isFollowed = (kinds: readonly string[]) =>
    kinds.length === 0 || kinds.some(k => dependencies.includes(k as DependencyKind))
  const sources = edge.sources.filter(source => isFollowed(source.kinds))
  return isFollowed(edge.kinds) ? {...edge, sources} : undefined
}

const fieldsCause = {
  id: 'skipped-fields',
  kind: 'INCOMPLETE_ANSWER',
  summary: 'a static site does not follow lineage between a column and its fields',
  remedy: 'Run headwater scan without --html to see this lineage.',
} as const

const skippedFields = {
  stableId: fieldsCause.id,
  kind: 'PARTLY_UNDERSTOOD',
  message: fieldsCause.summary,
  remedy: fieldsCause.remedy,
  rank: 1,
  cause: fieldsCause,
  acceptance: null,
} as const

/** Returns whether one of two columns of a data store is a field of the other. */
function areNested(a: Located | undefined, b: Located): boolean {
  if (a?.node.__typename !== 'Column' || b.node.__typename !== 'Column') return false
  const [x, y] = [a.node.path.toLowerCase(), b.node.path.toLowerCase()]
  return x.startsWith(`${y}.`) || y.startsWith(`${x}.`)
}

/**
 * Walks as the server does, level by level. A column continues by its own flows and by those of its data store as a
 * whole, and a data store by all flows of its columns. The answer has the doubts of every hop that was read.
 */
export async function walk(site: Site, question: Question): Promise<Walked> {
  const {root, direction, granularity, depth, limit, dependencies} = question
  const nodes = new Map<string, Walked['nodes'][number]>()
  const edges = new Map<string, Edge>()
  const hops = new Set<HopFragment>()
  let whole = true
  let skipsFields = false

  /** Adds a node to the answer, if it fits. */
  function add(id: string, side: Side, distance: number): Located | undefined {
    const located = site.nodes.get(id)
    if (!located || (!nodes.has(id) && nodes.size >= limit)) {
      whole = false
      return undefined
    }
    const added = nodes.get(id) ?? {...located, upstream: null, downstream: null}
    added[side] = Math.min(added[side] ?? distance, distance)
    nodes.set(id, added)
    return located
  }

  for (const side of sides[direction]) {
    // A node is visited if a flow leads to it. The answer also has those at which only a flow of their data store begins.
    const visited = new Map([[root.node.id, 0]])
    let frontier = [root]
    add(root.node.id, side, 0)
    if (root.node.__typename === 'Process') {
      const saved = await site.read(root.entry)
      const first = side === 'upstream' ? saved.tablesUp : saved.tablesDown
      for (const {node} of first.nodes.filter(n => n.distance === 0)) {
        add(node.id, side, 0)
        // Upstream, the hop has only the job's own flows. If these lead back to an output, its other writers count too.
        if (side === 'downstream') visited.set(node.id, 0)
      }
    }
    for (let distance = 1; distance <= depth && frontier.length > 0; distance++) {
      const byEntry = [...groupBy(frontier, located => located.entry)]
      const files = await Promise.all(byEntry.map(([entry]) => site.read(entry)))
      frontier = []
      for (const [i, [entry, members]] of byEntry.entries()) {
        const hop = hopOf(files[i]!, side, granularity)
        const ids = new Set(members.map(member => member.node.id))
        hops.add(hop)
        for (const saved of hop.edges) {
          const [near, far] = side === 'upstream' ? [saved.to, saved.from] : [saved.from, saved.to]
          const edge = narrowed(saved, dependencies)
          if (!edge) continue
          if (!(ids.has(entry.node.id) || ids.has(near) || near === entry.node.id)) {
            skipsFields ||= members.some(member => areNested(site.nodes.get(near), member))
            continue
          }
          const reached = add(near, side, distance - 1) && add(far, side, distance)
          if (!reached) continue
          edges.set(`${edge.from} ${edge.to}`, edge)
          if (visited.has(far)) continue
          visited.set(far, distance)
          frontier.push(reached)
        }
      }
    }

    // A data store stands for all its columns, so none of them is further away.
    for (const node of nodes.values()) {
      if (node[side] !== null) node[side] = Math.min(node[side], visited.get(node.entry.node.id) ?? Infinity)
    }
  }

  const doubts = [...hops].flatMap(hop => hop.doubts.filter(doubt => doubt.kind !== 'DEPTH'))
  if (skipsFields) doubts.push(skippedFields)
  const complete = whole && [...hops].every(hop => hop.complete)
  return {
    nodes: [...nodes.values()],
    edges: [...edges.values()],
    complete,
    truncated: complete ? null : {reason: 'LIMIT', after: null},
    doubts: [...new Map(doubts.map(doubt => [JSON.stringify(doubt.message), doubt])).values()],
    gaps: [],
    hidden: {
      temporary: Math.max(0, ...[...hops].map(hop => hop.hidden.temporary)),
      unimportant: 0,
      filtered: 0,
      unseen: 0,
    },
  }
}
