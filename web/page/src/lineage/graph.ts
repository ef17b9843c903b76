import type {DependencyKind, LineageQuery, NodeSummaryFragment, PathNodeFragment, PathsQuery} from '../api/generated'

export type LineageNode = LineageQuery['lineage']['nodes'][number]['node']
export type LineageEdge = LineageQuery['lineage']['edges'][number]

/** The number of hops that "All" asks for. */
export const allHops = 100
/** The dependencies by which values flow. */
export const valueKinds: DependencyKind[] = ['IDENTITY', 'TRANSFORMATION', 'AGGREGATION', 'CONDITIONAL']

/** Reports whether the values of a column arrive unchanged by an edge. */
export const isCopy = ({kinds}: {kinds: readonly DependencyKind[]}): boolean =>
  kinds.filter(kind => valueKinds.includes(kind)).join() === 'IDENTITY'

/** All that the answers for a picture have brought. */
export interface Graph {
  nodes: Map<string, LineageNode>
  edges: Map<string, LineageEdge>
  /** The neighbours of each node, upstream and downstream. */
  before: Map<string, Set<string>>
  after: Map<string, Set<string>>
  /** Where the picture begins: the root or, if that is a process, the data stores that it writes. */
  starts: Set<string>
  temporary: number
  /** How many nodes filters hide: on both sides of the root, or around another node if there are more. */
  unimportant: number
  /** How many nodes only unseen edges lead to, counted in the same way. */
  unseen: number
}

export const edgeKey = (from: string, to: string) => `${from} ${to}`

export function mergeAnswers(answers: LineageQuery['lineage'][], root: string): Graph {
  const g: Graph = {nodes: new Map(), edges: new Map(), before: new Map(), after: new Map(), starts: new Set(), temporary: 0, unimportant: 0, unseen: 0}
  const add = (of: Map<string, Set<string>>, id: string, other: string) => {
    const set = of.get(id)
    if (set) set.add(other)
    else of.set(id, new Set([other]))
  }
  for (const a of answers) {
    for (const {node, upstream, downstream} of a.nodes) {
      g.nodes.set(node.id, node)
      if (a.root.id === root && node.__typename === 'DataStore' && (upstream ?? downstream) === 0) g.starts.add(node.id)
    }
    for (const e of a.edges) {
      g.edges.set(edgeKey(e.from, e.to), e)
      add(g.after, e.from, e.to)
      add(g.before, e.to, e.from)
    }
    g.temporary = Math.max(g.temporary, a.hidden.temporary)
  }
  for (const reason of ['unimportant', 'unseen'] as const) {
    const [up = 0, down = 0, ...others] = answers.map(a => a.hidden[reason])
    g[reason] = Math.max(up + down, ...others)
  }
  return g
}

/** Returns the graph of the paths between two nodes. Paths have no probe verdicts, so these come from known edges. */
export function graphOfPaths(answers: PathsQuery['paths'][], root: string, known: readonly LineageEdge[]): Graph {
  const verdicts = new Map(known.map(e => [edgeKey(e.from, e.to), e.probe]))
  const edge = (from: string, to: string): LineageEdge =>
    ({from, to, kinds: [], coarse: false, activity: 'ACTIVE', lastRunAt: null, crossRegion: false, viaGlobal: null, sources: [],
      probe: verdicts.get(edgeKey(from, to)) ?? null})
  return mergeAnswers(answers.map(a => ({
    root: {__typename: 'DataStore', id: root}, nodes: a.nodes.map(node => ({node, upstream: node.id === root ? 0 : null, downstream: null})),
    edges: a.paths.flatMap(path => path.slice(1).map((to, i) => edge(path[i]!, to))),
    complete: a.complete, doubts: a.doubts, truncated: null, gaps: a.gaps, hidden: {temporary: 0, unimportant: 0, filtered: 0, unseen: 0},
  })), root)
}

export const isColumn = (id: string) => id.length > 22

/** A namespace without its scheme. */
export const shortNamespace = (name: string) => name.replace(/^[a-z0-9+-]+:\/\//i, '')

/** Returns the nodes within a number of hops of some nodes, in one direction, nearest first. */
export function reach(next: Map<string, Set<string>>, from: Iterable<string>, hops = Infinity, passes?: (id: string) => boolean): Map<string, number> {
  const distance = new Map(Array.from(from, id => [id, 0]))
  for (const [id, d] of distance) { // the map grows meanwhile
    if (d < hops) for (const other of next.get(id) ?? []) if (!distance.has(other) && (!passes || passes(other))) distance.set(other, d + 1)
  }
  return distance
}

/** Matches the name of a dashboard, a chart or a metric: its title, and then its kind and its ID. */
const titled = /^(.+) \((?:dashboard|chart|metric)(?: .+)?\)$/

/** The last part of a name, and what comes before it. Of a name with a title, that is the title alone. */
export function splitName(name: string): [path: string, last: string] {
  const title = titled.exec(name)?.[1]
  if (title) return ['', title]
  if (/[ {]/.test(name) || name.startsWith('/') && name.split('/').length < 3) return ['', name]
  const at = name.includes('/') ? name.lastIndexOf('/') : name.lastIndexOf('.')
  return at > 0 && at < name.length - 1 ? [name.slice(0, at + 1), name.slice(at + 1)] : ['', name]
}

/** Returns a name with only the last part of its path: schema.table. */
export function briefName(name: string): string {
  const [path, last] = splitName(name)
  const parent = path.split(path.endsWith('/') ? /(?<=.\/)/ : /(?<=\.)/).at(-1)
  return parent + last
}

type Named = NodeSummaryFragment | PathNodeFragment

/** Returns the name of a node. A column of a placeholder has no more to tell than the placeholder. */
export const nameOf = (n: Named) => n.__typename === 'Column' && !(n.restricted && n.name === n.path) ? `${n.name}#${n.path}` : n.name

export const kindOf = (n: Named) =>
  n.__typename === 'DataStore' ? n.storeKind : n.__typename === 'Process' ? n.processKind : 'COLUMN'

/** Returns the environment of a data store or a job, which is empty for production. */
export const environmentOf = (n: NodeSummaryFragment | undefined) => n && n.__typename !== 'Column' && n.environment || ''

/** Returns the kind for KindIcon, which is a lock for a placeholder. */
export const iconOf = (n: Named) => n.restricted ? 'RESTRICTED' : kindOf(n)
