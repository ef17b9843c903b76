import type {ColumnLineageQuery, NodeSummaryFragment, TagMarkFragment} from '../api/generated'
import {nest} from '../catalog/nesting'
import {formatActivity, t, term} from '../messages'
import type {View} from '../view'
import {isActive, isUnseen, type Recurrence} from './aside'
import {blankCard, blankLine, type Card, type Depth, type Line, type Picture, type Row, type Status, type Tone} from './model'
import {textWidth} from './fittext'
import {edgeKey, environmentOf, iconOf, isCopy, kindOf, reach, shortNamespace, splitName, type Graph} from './graph'
import {labelCards} from './label'
import {platformOf, productOf} from './systems'
import {groupsOf, hopsOfGroup, type Group} from './groups'
import {onlyUnseen} from './unseen'
import {splitFacts} from '../names'

export function pictureOf(cards: Card[], lines: Line[]): Picture {
  const {own} = splitFacts(cards.filter(c => c.facts.length > 0), c => c.facts)
  const summed = cards.map(c => ({...c, summary: [c.possible && t('possible'), own(c), c.summary].filter(Boolean).join(' · ') || term(c.kind)}))
  return {cards: labelCards(summed, textWidth), lines, lanes: new Set(cards.map(c => c.region)).size > 1, stacks: []}
}

export function cardOf(n: NodeSummaryFragment): Card {
  const [path, name] = splitName(n.name)
  const store = n.__typename === 'DataStore' ? n : undefined
  const system = !n.restricted && store && productOf(platformOf(store)) || term(kindOf(n))
  return {
    ...blankCard, id: n.id, kind: kindOf(n), icon: iconOf(n), path, name, fullName: n.restricted ? t('restrictedHint') : `${n.namespace} ${n.name}`,
    region: n.region ?? '', system, server: n.restricted ? '' : shortNamespace(n.namespace), detail: n.name.slice(path.length + name.length).trim(),
    summary: n.deletedAt ? t('deleted') : environmentOf(n), facts: n.deletedAt || environmentOf(n) ? [] : [system, n.owners[0] ?? ''], notices: n.notices,
    tags: [...n.tags, ...store?.columnTags ?? []], restricted: n.restricted, producers: [],
  }
}

const rowOf = (c: {id: string; path: string; type: string | null; tags: readonly TagMarkFragment[]; restricted: boolean}): Row => ({
  id: c.id, name: c.path, type: c.type ?? '', shortType: (c.type ?? '').toLowerCase().replace(/[(< ].*/, ''), tags: c.tags, restricted: c.restricted,
  lit: false, status: '',
})

/** Returns what a line shows about the processes behind an edge. */
const originOf = ({sources}: {sources: readonly {origin: string; provisional: boolean; process: {id: string} | null}[]}) =>
  ({
    provisional: sources.length > 0 && sources.every(s => s.provisional), declared: sources.length > 0 && sources.every(s => s.origin === 'declared'),
    process: sources.find(s => s.process)?.process?.id ?? '',
  })

/** Up to this many cards all show columns. With more, the picture would be too small to read. */
const fewCards = 7
/** A card that is opened shows this many columns at once. */
const openRows = 16

export interface LineageInput {
  graph: Graph
  /** The graph at the earlier time, if two times are compared. */
  earlier: Graph | undefined
  /** The IDs of the nodes that are shown, before groups are folded. */
  shown: Set<string>
  /** The nodes that are left out for their environment, and those that are faded. */
  out: Set<string>
  faded: Map<string, Recurrence>
  view: View
  /** The lineage of the selected column: what is shown of it now and at the earlier time, and the edges that lead on. */
  columns?: {now: ColumnLineage; then: ColumnLineage | undefined; beyond: ColumnEdge[]}
  /** The IDs of the nodes and the keys of the edges that are traced to that column. The others are only possible. */
  traced?: Set<string>
}

/** Draws the lineage of a node. */
export function drawLineage({graph, earlier, shown, out, faded, view, columns, traced}: LineageInput): Picture {
  const path = columns && columnPath(columns.now, view.selected, columns.then)
  const cards = new Map<string, Card>()
  const place = new Map<string, string>() // the card that shows each node
  const apart = new Set([view.selected, ...view.pinned, ...view.grown.map(g => g.slice(0, -1))])
  const groups = groupsOf(graph, path ? new Set() : shown, view.open, id => apart.has(id) || earlier?.nodes.has(id) === false)
  const nodes = [...path ? new Set([...path.stores.keys(), ...view.pinned]) : shown].flatMap(id => graph.nodes.get(id) ?? earlier?.nodes.get(id) ?? path?.stores.get(id) ?? [])
  for (const n of nodes.sort((a, b) => a.name.localeCompare(b.name))) {
    const {id} = n, full = graph.nodes.get(id) ?? earlier?.nodes.get(id)
    const group = groups.get(id)
    if (group) {
      place.set(id, group.id)
      cards.set(group.id, withMember(cards.get(group.id), group, n, faded.has(id)))
      continue
    }
    const card = cardOf(n)
    const flow = faded.get(id)
    if (flow) {
      card.faded = true
      card.fullName += `\n${formatActivity(flow)}`
    }
    card.pinned = view.pinned.includes(id)
    if (earlier) card.status = !earlier.nodes.has(id) ? 'added' : !graph.nodes.has(id) ? 'gone' : ''
    place.set(id, id)
    cards.set(id, card)
    if (path) {
      card.rows = path.rows.get(id) ?? []
      continue
    }
    if (full?.__typename === 'DataStore') {
      const rows = columnRows(full, earlier?.nodes.get(id))
      const outermost = new Set(nest(full.columns.nodes, () => false).map(row => row.column.id))
      const unfolded = view.open.includes(id) ? rows : rows.filter(r => r.status || outermost.has(r.id))
      const room = view.open.includes(id) ? Infinity : id === view.selected || graph.starts.has(id) ? 8 : 4
      card.rows = shown.size <= fewCards || room > 4 ? unfolded.slice(0, room) : []
      card.mostRows = openRows
      card.moreRows = card.rows.length > 0 ? Math.max(rows.length, full.columns.totalCount) - card.rows.length : 0
      // columnTags has one tag of each name, which may be a denial such as pii=false.
      card.tags = [...card.tags, ...rows.flatMap(r => r.tags)]
    }
  }
  for (const card of path ? [] : cards.values()) {
    const isGroup = card.kind === 'GROUP', ids = isGroup ? card.rows.map(r => r.id) : [card.id], hops = isGroup ? hopsOfGroup(card.id) : 0
    const hidden = (of: Map<string, Set<string>>) => new Set(ids.flatMap(id => [...of.get(id) ?? []]).filter(id => !shown.has(id) && !out.has(id) && !view.hidden.includes(id))).size
    // A group only grows away from the root.
    if (hops <= 0) card.before = hidden(graph.before)
    if (hops >= 0) card.after = hidden(graph.after)
  }

  const lines = new Map<string, Line>()
  for (const g of earlier ? [graph, earlier] : [graph]) {
    for (const [key, e] of g.edges) {
      const from = place.get(e.from), to = place.get(e.to)
      if (!from || !to || from === to || path) continue
      const target = cards.get(to)!
      for (const s of target.kind === 'GROUP' ? [] : e.sources) {
        if (s.process && !target.producers.some(p => p.id === s.process!.id)) target.producers.push(s.process)
      }
      if (e.viaGlobal) cards.get(from)!.global = true
      const line = lines.get(edgeKey(from, to))
      if (line) {
        if (g === graph || !graph.edges.has(key)) line.weight++
        if (g === graph && isActive(e)) line.faded = false
        if (g === graph && !isUnseen(e)) line.unseen = false
        continue
      }
      const then = earlier?.edges.get(key), now = graph.edges.get(key)
      lines.set(edgeKey(from, to), {
        ...blankLine, from, to, faded: !isActive(e), unseen: isUnseen(e), ...originOf(e),
        status: !earlier ? '' : !then ? 'added' : !now ? 'gone' : String(then.kinds) !== String(now.kinds) ? 'changed' : '',
      })
    }
  }
  if (path) drawColumns(path, columns.beyond, cards, place, lines)
  else setTones(cards, lines, cards.has(view.selected) ? [view.selected] : [...graph.starts])
  if (path && traced) markPossible(path.columns, traced, cards, lines)
  for (const id of onlyUnseen([...lines.values()], l => l.unseen === true)) cards.get(id)!.faded = true
  return pictureOf([...cards.values()], [...lines.values()])
}

type GraphNode = NonNullable<ReturnType<Graph['nodes']['get']>>
type Store = Extract<GraphNode, {__typename: 'DataStore'}>

/** Returns the columns of a data store. If it is compared with an earlier one, those that differ come first. */
function columnRows(now: Store, then?: GraphNode): Row[] {
  const rows = (store: Store): Row[] => store.columns.nodes.map(rowOf)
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

/** Adds a node to the card of a group, which has the marks of all its members. */
function withMember(card: Card | undefined, group: Group, n: NodeSummaryFragment, faded: boolean): Card {
  const member = cardOf(n), [path, name] = splitName(group.name), hops = hopsOfGroup(group.id)
  const rows = [...card?.rows ?? [], rowOf({...member, path: member.name, type: faded ? t('DORMANT') : null})]
  return {
    ...member, id: group.id, kind: 'GROUP', icon: 'GROUP', path, name, fullName: `${n.namespace} ${group.name}`, restricted: false,
    count: rows.length, rows, mostRows: group.rows, tags: [...card?.tags ?? [], ...member.tags], notices: [...card?.notices ?? [], ...n.notices],
    faded: faded && (card?.faded ?? true), detail: `${t(hops < 0 ? 'up' : 'down')} ${Math.abs(hops)}`, summary: t('tableCount', rows.length),
    facts: member.facts.map((fact, i) => !card || card.facts[i] === fact ? fact : ''),
  }
}

type ColumnLineage = ColumnLineageQuery['lineage']
type ColumnEdge = ColumnLineage['edges'][number]

const storeOf = ({node}: ColumnLineage['nodes'][number]) => node.__typename === 'Column' ? node.dataStore.id : node.id

/** Reports whether a column of a lineage belongs to one of the data stores of a trail. */
export const isOnTrail = (lineage: ColumnLineage, column: string, trail: string[]): boolean =>
  lineage.nodes.some(n => n.node.id === column && trail.includes(storeOf(n)))

/** Leaves out what is beyond a depth, and what is not in the data stores of a trail, if there is one. */
export function nearColumns(lineage: ColumnLineage, depth: Depth, trail: string[]): ColumnLineage {
  const isNear = (n: ColumnLineage['nodes'][number]) => (n.upstream ?? Infinity) <= depth.up || (n.downstream ?? Infinity) <= depth.down
  const nodes = lineage.nodes.filter(n => isNear(n) && (trail.length === 0 || trail.includes(storeOf(n))))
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
      rows.set(store.id, [...rows.get(store.id) ?? [], {...rowOf(node), shortType: '', lit: true}])
    }
  }
  return {columns, tones, stores, rows, edges: compareEdges(lineage, then)}
}

function drawColumns(path: ReturnType<typeof columnPath>, beyond: ColumnEdge[], cards: Map<string, Card>, place: Map<string, string>, lines: Map<string, Line>) {
  const cardWith = (column: string) => cards.get(path.columns.get(column) ?? '')
  for (const e of beyond) {
    const from = cardWith(e.from), to = cardWith(e.to)
    if (to && !from && path.tones.get(e.to) !== 'down') to.before++
    if (from && !to && path.tones.get(e.from) !== 'up') from.after++
  }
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
      ...blankLine, from, to, fromRow: row(from, e.from), toRow: row(to, e.to), tone, status: e.status, coarse: e.coarse, copy: isCopy(e), faded: !isActive(e), unseen: isUnseen(e), ...originOf(e),
    })
  }
}

/** Marks the lines, the cards and the rows that are not traced. stores has the data store of each node. */
function markPossible(stores: Map<string, string>, traced: Set<string>, cards: Map<string, Card>, lines: Map<string, Line>) {
  for (const [key, line] of lines) if (!traced.has(key)) line.coarse = true
  const certain = new Set([...traced].map(id => stores.get(id)))
  for (const card of new Set([...stores.values()].flatMap(id => cards.get(id) ?? []))) {
    card.possible = !certain.has(card.id)
    card.rows = card.rows.map(r => traced.has(r.id) ? r : {...r, lit: false, shortType: card.possible ? '' : t('possible')})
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
