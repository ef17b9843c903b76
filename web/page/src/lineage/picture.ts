import type {ColumnLineageQuery, NodeSummaryFragment, OverviewQuery, TagMarkFragment} from '../api/generated'
import {language, t, term} from '../messages'
import type {View} from '../view'
import {textWidth} from './fittext'
import {edgeKey, kindOf, reach, shortNamespace, splitName, type Graph} from './graph'
import type {LayoutEdge, LayoutNode} from './layout'

/** How something relates to what is selected: it feeds it, is fed by it, or neither. */
export type Tone = 'selected' | 'up' | 'down' | 'plain' | 'dim'
/** What the comparison of two times says. */
export type Status = '' | 'added' | 'gone' | 'changed'

export interface Row {id: string; name: string; type: string; tags: readonly TagMarkFragment[]; restricted: boolean; lit: boolean; status: Status}

export interface Card {
  id: string
  /** The kind of data store, or GROUP. */
  kind: string
  width: number
  path: string
  name: string
  fullName: string
  system: string
  owners: readonly string[]
  region: string
  tone: Tone
  status: Status
  /** The tags of the node and of its columns. */
  tags: readonly TagMarkFragment[]
  /** Whether the node is a placeholder. */
  restricted: boolean
  notices?: readonly {text: string}[]
  /** What is wrong with the node, or with a process that writes it. */
  problems?: readonly string[]
  deleted: boolean
  global: boolean
  pinned: boolean
  /** How many members a group has. */
  count: number
  rows: Row[]
  moreRows: number
  /** How many neighbours are not shown, upstream and downstream. */
  before: number
  after: number
  producers: {id: string; name: string}[]
}

export interface Line {
  from: string
  to: string
  fromRow: string
  toRow: string
  tone: Tone
  status: Status
  coarse: boolean
  provisional: boolean
  weight: number
  /** The ID of a process that makes the data flow, or empty. */
  process: string
}

export interface Picture {
  cards: Card[]
  lines: Line[]
  /** The factor for the vertical gaps between cards and lines. */
  spacing: number
}

const cardWidth = 212
export const headHeight = 46
export const rowHeight = 20
/** The sizes of the name and the count of a group that is seen from afar, as in style.css. */
export const farGroupSize = 27, farCountSize = 20

const rowCount = (c: Card) => c.rows.length + (c.moreRows > 0 ? 1 : 0)
export const cardHeight = (c: Card) => headHeight + (rowCount(c) > 0 ? rowCount(c) * rowHeight + 6 : 0)

/** Returns the height at which lines of a row, or of the card, begin and end. */
export function port(c: Card, row: string): number {
  const i = row ? c.rows.findIndex(r => r.id === row) : -1
  return i < 0 ? headHeight / 2 : headHeight + 2 + (i + 0.5) * rowHeight
}

export function toLayout(p: Picture, previous?: Record<string, {y: number}>): {nodes: LayoutNode[]; edges: LayoutEdge[]; spacing: number} {
  const cards = new Map(p.cards.map(c => [c.id, c]))
  const regions = new Set(p.cards.map(c => c.region))
  return {
    spacing: p.spacing,
    nodes: p.cards.map(c => ({
      id: c.id, width: c.width, height: cardHeight(c), lane: regions.size > 1 ? c.region : '',
      ...(previous?.[c.id] && {y: previous[c.id]!.y}),
    })),
    edges: p.lines.map(l => ({
      from: l.from, to: l.to, fromY: port(cards.get(l.from)!, l.fromRow), toY: port(cards.get(l.to)!, l.toRow),
      weight: l.weight,
    })),
  }
}

function cardOf(n: NodeSummaryFragment): Card {
  const [path, name] = splitName(n.name)
  const store = n.__typename === 'DataStore' ? n : undefined
  return {
    id: n.id, kind: kindOf(n), width: cardWidth, path, name, fullName: n.restricted ? t('restrictedHint') : `${n.namespace} ${n.name}`, region: n.region ?? '', owners: n.owners,
    system: n.restricted ? term(kindOf(n)) : store?.platform ?? '', tone: 'plain', status: '', notices: n.notices,
    tags: [...n.tags, ...store?.columnTags ?? []], restricted: n.restricted,
    deleted: n.deletedAt !== null, global: false, pinned: false, count: 0, rows: [], moreRows: 0, before: 0, after: 0, producers: [],
  }
}

/** Returns what a line shows about the processes behind an edge. */
const originOf = ({sources}: {sources: readonly {provisional: boolean; process: {id: string} | null}[]}) =>
  ({provisional: sources.length > 0 && sources.every(s => s.provisional), process: sources.find(s => s.process)?.process?.id ?? ''})

export const isGroup = (id: string) => id.startsWith('group:')

/** Up to this many cards all show columns. With more, the picture would be too small to read. */
const fewCards = 7
/** More cards than this are folded into groups. */
const manyCards = 60
const smallestGroup = 4

export interface LineageInput {
  graph: Graph
  /** The graph at the earlier time, if two times are compared. */
  earlier: Graph | undefined
  /** The IDs of the nodes that are shown, before groups are folded. */
  shown: Set<string>
  view: View
  /** The lineage of the selected column, now and at the earlier time. */
  columns: ColumnLineageQuery['lineage'] | undefined
  earlierColumns: ColumnLineageQuery['lineage'] | undefined
}

/** Draws the lineage of a node. */
export function drawLineage({graph, earlier, shown, view, columns, earlierColumns}: LineageInput): Picture {
  const path = columns && columnPath(columns, view.selected, earlierColumns)
  const cards = new Map<string, Card>()
  const place = new Map<string, string>() // the card that shows each node
  const groups = foldGroups(graph, shown, view, path?.stores)
  for (const id of path ? new Set([...shown, ...path.stores.keys()]) : shown) {
    const full = graph.nodes.get(id) ?? earlier?.nodes.get(id), n = full ?? path?.stores.get(id)
    if (!n) continue
    const group = groups.get(id)
    if (group) {
      place.set(id, group.id)
      const card = cards.get(group.id)
      if (card) card.count++
      else cards.set(group.id, {...cardOf(n), id: group.id, kind: 'GROUP', path: splitName(group.name)[0], name: splitName(group.name)[1], fullName: `${n.namespace} ${group.name}`, owners: [], count: 1, tags: [], restricted: false, notices: []})
      continue
    }
    const card = cardOf(n)
    card.pinned = view.pinned.includes(id)
    if (earlier) card.status = !earlier.nodes.has(id) ? 'added' : !graph.nodes.has(id) ? 'gone' : ''
    place.set(id, id)
    cards.set(id, card)
    if (path) {
      card.rows = path.rows.get(id) ?? []
    } else if (full?.__typename === 'DataStore') {
      const rows = columnRows(full, earlier?.nodes.get(id))
      const room = view.open.includes(id) ? 200 : id === view.selected || graph.starts.has(id) ? 8 : 4
      card.rows = shown.size <= fewCards || room > 4 ? rows.slice(0, room) : []
      card.moreRows = card.rows.length > 0 ? Math.max(rows.length, full.columns.totalCount) - card.rows.length : 0
      // columnTags has one tag of each name, which may be a denial such as pii=false.
      card.tags = [...card.tags, ...rows.flatMap(r => r.tags)]
    }
    const hidden = (of: Map<string, Set<string>>) => [...of.get(id) ?? []].filter(other => !shown.has(other) && !path?.stores.has(other) && !view.hidden.includes(other)).length
    card.before = hidden(graph.before)
    card.after = hidden(graph.after)
  }

  const lines = new Map<string, Line>()
  for (const g of earlier ? [graph, earlier] : [graph]) {
    for (const [key, e] of g.edges) {
      const from = place.get(e.from), to = place.get(e.to)
      if (!from || !to || from === to || path) continue
      const target = cards.get(to)!
      for (const s of e.sources) {
        if (s.process && !target.producers.some(p => p.id === s.process!.id)) target.producers.push(s.process)
      }
      if (e.viaGlobal) cards.get(from)!.global = true
      const line = lines.get(edgeKey(from, to))
      if (line) {
        if (g === graph || !graph.edges.has(key)) line.weight++
        continue
      }
      const then = earlier?.edges.get(key), now = graph.edges.get(key)
      lines.set(edgeKey(from, to), {
        from, to, fromRow: '', toRow: '', tone: 'plain', weight: 1, coarse: false, ...originOf(e),
        status: !earlier ? '' : !then ? 'added' : !now ? 'gone' : String(then.kinds) !== String(now.kinds) ? 'changed' : '',
      })
    }
  }
  if (path) drawColumns(path, cards, place, lines)
  else setTones(cards, lines, cards.has(view.selected) ? [view.selected] : [...graph.starts])
  return {cards: [...cards.values()], lines: [...lines.values()], spacing: 1}
}

type GraphNode = NonNullable<ReturnType<Graph['nodes']['get']>>
type Store = Extract<GraphNode, {__typename: 'DataStore'}>

/** Returns the columns of a data store. If it is compared with an earlier one, those that differ come first. */
function columnRows(now: Store, then?: GraphNode): Row[] {
  const rows = (store: Store): Row[] =>
    store.columns.nodes.map(c => ({id: c.id, name: c.path, type: c.type ?? '', tags: c.tags, restricted: c.restricted, lit: false, status: ''}))
  const all = rows(now)
  const isWhole = (store: Store) => store.columns.totalCount === store.columns.nodes.length
  if (then?.__typename !== 'DataStore' || !isWhole(now) || !isWhole(then)) return all
  const before = new Map(rows(then).map(r => [r.id, r]))
  for (const r of all) {
    const old = before.get(r.id)
    r.status = !old ? 'added' : old.type !== r.type ? 'changed' : ''
    before.delete(r.id)
  }
  const gone = [...before.values()].map(r => ({...r, status: 'gone' as const}))
  return [...all.filter(r => r.status), ...gone, ...all.filter(r => !r.status)]
}

/** Decides which nodes are folded into groups: those of one database on one side, if there are many cards. */
function foldGroups(graph: Graph, shown: Set<string>, view: View, path?: Map<string, unknown>) {
  const groups = new Map<string, {id: string; name: string}>()
  if (shown.size <= manyCards) return groups
  const members = new Map<string, string[]>()
  const up = reach(graph.before, graph.starts), down = reach(graph.after, graph.starts)
  const grown = new Set(view.grown.map(g => g.slice(0, -1)))
  for (const id of shown) {
    const n = graph.nodes.get(id)
    if (!n || graph.starts.has(id) || id === view.selected || view.pinned.includes(id) || grown.has(id) || path?.has(id)) continue
    const side = up.has(id) ? -up.get(id)! : down.get(id) ?? 0
    const key = ['group', side, n.region ?? '', n.namespace, splitName(n.name)[0].split('/').slice(0, 3).join('/')].map(s => encodeURIComponent(s)).join(':')
    const list = members.get(key)
    if (list) list.push(id)
    else members.set(key, [id])
  }
  for (const [key, ids] of members) {
    if (ids.length < smallestGroup || view.open.includes(key)) continue
    const n = graph.nodes.get(ids[0]!)!
    const name = splitName(n.name)[0].replace(/[./]$/, '') || n.namespace
    for (const id of ids) groups.set(id, {id: key, name})
  }
  return groups
}

type ColumnLineage = ColumnLineageQuery['lineage']
type ColumnEdge = ColumnLineage['edges'][number]

const storeOf = ({node}: ColumnLineage['nodes'][number]) => node.__typename === 'Column' ? node.dataStore.id : node.id

const hopsOf = (n: ColumnLineage['nodes'][number]) => Math.max(n.upstream ?? 0, n.downstream ?? 0)

/** Returns how many hops of a column's path have at most as many cards as people can take in, or Infinity if all have. */
export function readableHops(lineage: ColumnLineage, mostCards = 40): number {
  const stores = new Map<string, number>()
  for (const n of lineage.nodes) {
    const id = storeOf(n)
    stores.set(id, Math.min(hopsOf(n), stores.get(id) ?? Infinity))
  }
  const next = [...stores.values()].sort((a, b) => a - b)[mostCards]
  return next === undefined ? Infinity : Math.max(1, next - 1)
}

/** Reports whether a column of a lineage belongs to one of the data stores of a trail. */
export const isOnTrail = (lineage: ColumnLineage, column: string, trail: string[]): boolean =>
  lineage.nodes.some(n => n.node.id === column && trail.includes(storeOf(n)))

/** Leaves out what is farther away than some hops, and what is not in the data stores of a trail, if there is one. */
export function nearColumns(lineage: ColumnLineage, hops: number, trail: string[]): ColumnLineage {
  if (hops === Infinity && trail.length === 0) return lineage
  const nodes = lineage.nodes.filter(n => hopsOf(n) <= hops && (trail.length === 0 || trail.includes(storeOf(n))))
  const ids = new Set(nodes.map(n => n.node.id))
  return {...lineage, nodes, edges: lineage.edges.filter(e => ids.has(e.from) && ids.has(e.to))}
}

/** The expressions that make a column from another, as text. */
export const expressionOf = (e: ColumnEdge) => [...new Set(e.sources.flatMap(s => s.expression ?? []))].sort().join('\n')

/** Marks the edges that differ from those of an earlier time, and adds those that are gone. */
function compareEdges(now: ColumnLineage, then?: ColumnLineage): (ColumnEdge & {status: Status})[] {
  const before = new Map(then?.edges.map(e => [edgeKey(e.from, e.to), e]))
  const edges = now.edges.map(e => {
    const old = before.get(edgeKey(e.from, e.to))
    before.delete(edgeKey(e.from, e.to))
    return {...e, status: !then ? '' as const : !old ? 'added' as const : expressionOf(old) !== expressionOf(e) ? 'changed' as const : '' as const}
  })
  return [...edges, ...[...before.values()].map(e => ({...e, status: 'gone' as const}))]
}

/** What leads to a column and away from it: data stores, and the rows that their cards show. */
export function columnPath(lineage: ColumnLineage, selected: string, then?: ColumnLineage) {
  const columns = new Map<string, string>() // to their data stores
  const tones = new Map<string, Tone>()
  const stores = new Map<string, NodeSummaryFragment>()
  const rows = new Map<string, Row[]>()
  for (const {node, upstream, downstream} of [...lineage.nodes, ...then?.nodes ?? []]) {
    if (columns.has(node.id)) continue
    const store = node.__typename === 'Column' ? node.dataStore : node
    stores.set(store.id, store)
    columns.set(node.id, store.id)
    tones.set(node.id, node.id === selected ? 'selected' : upstream !== null ? 'up' : downstream !== null ? 'down' : 'plain')
    if (node.__typename === 'Column') {
      const row = {id: node.id, name: node.path, type: node.type ?? '', tags: node.tags, restricted: node.restricted, lit: true, status: '' as const}
      rows.set(store.id, [...rows.get(store.id) ?? [], row])
    }
  }
  return {columns, tones, stores, rows, edges: compareEdges(lineage, then)}
}

function drawColumns(path: NonNullable<ReturnType<typeof columnPath>>, cards: Map<string, Card>, place: Map<string, string>, lines: Map<string, Line>) {
  for (const card of cards.values()) card.tone = 'dim'
  for (const [id, store] of path.columns) {
    const card = cards.get(place.get(store) ?? '')
    if (card && card.tone !== 'selected') card.tone = path.tones.get(id)!
  }
  for (const e of path.edges) {
    const from = place.get(path.columns.get(e.from) ?? ''), to = place.get(path.columns.get(e.to) ?? '')
    if (!from || !to || from === to) continue
    const row = (card: string, id: string) => cards.get(card)!.rows.some(r => r.id === id) ? id : ''
    const tone = [path.tones.get(e.from), path.tones.get(e.to)].includes('down') ? 'down' : 'up'
    const target = cards.get(to)!
    for (const s of e.sources) {
      if (s.process && !target.producers.some(p => p.id === s.process!.id)) target.producers.push(s.process)
    }
    lines.set(edgeKey(e.from, e.to), {
      from, to, fromRow: row(from, e.from), toRow: row(to, e.to), tone, status: e.status, coarse: e.coarse, weight: 1, ...originOf(e),
    })
  }
}

/** Colours what lies upstream and downstream of the selected cards. */
function setTones(cards: Map<string, Card>, lines: Map<string, Line>, selected: string[]) {
  const before = new Map<string, Set<string>>(), after = new Map<string, Set<string>>()
  for (const l of lines.values()) {
    before.set(l.to, (before.get(l.to) ?? new Set()).add(l.from))
    after.set(l.from, (after.get(l.from) ?? new Set()).add(l.to))
  }
  const up = reach(before, selected), down = reach(after, selected)
  for (const c of cards.values()) c.tone = selected.includes(c.id) ? 'selected' : up.has(c.id) ? 'up' : down.has(c.id) ? 'down' : 'plain'
  for (const l of lines.values()) l.tone = up.has(l.to) ? 'up' : down.has(l.from) ? 'down' : 'plain'
}

/** More groups than this are summed up in one card, those with the fewest flows. */
const manyGroups = 150

/** Draws the whole platform in groups. */
export function drawOverview(o: OverviewQuery['overview']): Picture {
  const cards = new Map<string, Card>()
  const flows = new Map<string, number>()
  for (const f of o.flows) for (const id of [f.from, f.to]) flows.set(id, (flows.get(id) ?? 0) + f.count)
  const groups = o.groups.filter(g => g.count > 0 || !g.open).sort((a, b) => (flows.get(b.id) ?? 0) - (flows.get(a.id) ?? 0))
  const place = new Map<string, string>()
  const cardOfGroup = (id: string, name: string): Card => ({
    id, kind: 'GROUP', width: cardWidth, path: '', name, fullName: name, system: '', owners: [], region: '', tone: 'plain', status: '', tags: [], restricted: false,
    deleted: false, global: false, pinned: false, count: 0, rows: [], moreRows: 0, before: 0, after: 0, producers: [],
  })
  groups.forEach((g, i) => {
    const rest = i >= manyGroups ? `rest:${g.region ?? ''}` : ''
    place.set(g.id, rest || g.id)
    if (!rest) {
      const path = g.path.slice(0, -1).join('.')
      cards.set(g.id, {
        ...cardOfGroup(g.id, shortNamespace(g.name)), path: path && path + '.', fullName: [g.region, g.namespace, ...g.path].filter(Boolean).join(' '),
        system: g.platform ?? '', region: g.region ?? '', count: g.count,
      })
      return
    }
    const card = cards.get(rest) ?? {...cardOfGroup(rest, ''), kind: 'REST', region: g.region ?? ''}
    card.count++
    card.name = t('moreGroups', card.count)
    cards.set(rest, card)
  })
  for (const d of o.dataStores) {
    cards.set(d.id, cardOf(d))
    place.set(d.id, d.id)
  }
  const lines = new Map<string, Line>()
  for (const f of o.flows) {
    const from = place.get(f.from), to = place.get(f.to)
    if (!from || !to || from === to) continue
    const line = lines.get(edgeKey(from, to))
    if (line) line.weight += f.count
    else lines.set(edgeKey(from, to), {from, to, fromRow: '', toRow: '', tone: 'plain', status: '', coarse: false, provisional: false, process: '', weight: f.count})
  }
  // A few groups make a flat and wide picture. Narrow cards and larger gaps let it fill the window.
  const all = [...cards.values()], few = all.length <= 30 && o.dataStores.length === 0
  if (few) {
    const needed = all.map(c => textWidth(c.name, farGroupSize, 650) + textWidth(c.count.toLocaleString(language), farCountSize) + 28)
    for (const c of all) c.width = Math.min(cardWidth, Math.ceil(Math.max(140, ...needed)))
  }
  return {cards: all, lines: [...lines.values()], spacing: few ? 3 : 1}
}
