// A layered layout: data flows from left to right, cards stand in columns, and edges run between them without crossing a
// card. It has the usual steps (Sugiyama): remove cycles, assign layers, order each layer to avoid crossings, and assign
// coordinates. Edges over several layers get a waypoint in each, which takes room as a card does.

export interface LayoutNode {
  id: string
  width: number
  height: number
  /** The lane that the node stands in. Lanes lie below each other, in the order of their names. */
  lane: string
  /** The vertical position in the previous picture, so that the new one resembles it. */
  y?: number
}

export interface LayoutEdge {
  from: string
  to: string
  /** The vertical offsets within the cards at which the edge leaves and enters. */
  fromY: number
  toY: number
  /** Of the edges of a cycle, those with the least weight lead back. */
  weight?: number
}

export interface Point {x: number; y: number}
export interface Size {width: number; height: number}
export interface Lane {name: string; top: number; bottom: number}

export interface LayoutOptions {
  /** The size that the gaps are stretched or squeezed towards. */
  room?: Size
  /** The least gap between two layers. */
  leastGap?: number
}

export interface Layout {
  /** Each node has the width of its layer. */
  nodes: Record<string, Point & {width: number}>
  /** For each edge, the room that is left for it, at the left side of each layer that it passes. */
  waypoints: Point[][]
  lanes: Lane[]
  width: number
  height: number
}

/** A slot is a node or a waypoint in a layer. */
interface Slot {
  node: number // -1 for a waypoint
  layer: number
  lane: number
  width: number
  height: number
  gap: number // below it
  y: number
  order: number
  left: Link[] // to the layer before
  right: Link[] // to the layer after
}

/** A link connects slots of neighbouring layers. Offsets are those within the slots. */
interface Link {slot: Slot; own: number; other: number}

const nodeGap = 18
const waypointGap = 7
const laneGap = 36
/** The factors for the vertical gaps. The first with which the layout fits its room is used. */
const spacings = [2.4, 1.8, 1.4, 1, 0.7]
const sweeps = 16
const timeLimit = 200 // milliseconds

/** Lays nodes and edges out. */
export function layout(nodes: LayoutNode[], edges: LayoutEdge[], {room, leastGap = 40}: LayoutOptions = {}): Layout {
  const deadline = performance.now() + timeLimit
  const numbers = new Map(nodes.map((n, i) => [n.id, i]))
  const links: {edge: number; from: number; to: number; reversed: boolean}[] = []
  edges.forEach((e, edge) => {
    const from = numbers.get(e.from), to = numbers.get(e.to)
    if (from !== undefined && to !== undefined && from !== to) links.push({edge, from, to, reversed: false})
  })
  removeCycles(nodes.length, links, edges)
  const layerOf = assignLayers(nodes.length, links)
  const laneNames = [...new Set(nodes.map(n => n.lane))].sort()

  const slots: Slot[] = nodes.map((n, i) => ({
    node: i, layer: layerOf[i]!, lane: laneNames.indexOf(n.lane), width: n.width, height: n.height, gap: nodeGap, y: n.y ?? 0, order: 0, left: [], right: [],
  }))
  const layers: Slot[][] = Array.from({length: Math.max(0, ...layerOf) + 1}, () => [])
  const routes: Slot[][] = edges.map(() => [])
  for (const l of links) {
    const e = edges[l.edge]!
    let [before, own] = [slots[l.from]!, l.reversed ? e.toY : e.fromY]
    const end = slots[l.to]!
    for (let layer = before.layer + 1; layer < end.layer; layer++) {
      // A waypoint stands in the lane of the nearer end.
      const near = layer - slots[l.from]!.layer <= end.layer - layer ? slots[l.from]! : end
      const waypoint: Slot = {node: -1, layer, lane: near.lane, width: 0, height: 0, gap: waypointGap, y: (before.y + end.y) / 2, order: 0, left: [], right: []}
      slots.push(waypoint)
      routes[l.edge]!.push(waypoint)
      connect(before, waypoint, own, 0)
      before = waypoint
      own = 0
    }
    connect(before, end, own, l.reversed ? e.fromY : e.toY)
  }
  for (const s of slots) layers[s.layer]!.push(s)

  orderLayers(layers, nodes.some(n => n.y !== undefined), deadline)
  let lanes: Lane[] = []
  for (const spacing of !room ? [1] : nodes.length > 60 ? spacings.slice(-1) : spacings) {
    for (const s of slots) s.gap = spacing * (s.node < 0 ? waypointGap : nodeGap)
    lanes = assignHeights(layers, laneNames, spacing, deadline)
    if (room && (lanes.at(-1)?.bottom ?? 0) <= room.height) break
  }

  const placed: Layout = {nodes: {}, waypoints: [], lanes, width: 0, height: lanes.at(-1)?.bottom ?? 0}
  const widths = layers.map(layer => Math.max(0, ...layer.map(s => s.width)))
  // A gap that many edges cross is wider. Where the room is short, that extra shrinks, unless even that would not help.
  const extras = layers.slice(0, -1).map(layer => 24 + Math.min(70, 3 * layer.reduce((n, s) => n + s.right.length, 0)))
  const sum = (list: number[]) => list.reduce((a, b) => a + b, 0)
  const spare = room ? room.width - sum(widths) - extras.length * leastGap : Infinity
  const share = room && spare < -room.width / 4 ? 0.5 : Math.max(0, Math.min(1, spare / Math.max(1, sum(extras))))
  const lefts = [0]
  extras.forEach((extra, i) => lefts.push(lefts[i]! + widths[i]! + leastGap + Math.floor(extra * share)))
  placed.width = layers.length > 0 ? lefts.at(-1)! + widths.at(-1)! : 0
  for (const s of slots) {
    if (s.node >= 0) placed.nodes[nodes[s.node]!.id] = {x: lefts[s.layer]!, y: s.y, width: widths[s.layer]!}
  }
  placed.waypoints = routes.map(route => route.map(s => ({x: lefts[s.layer]!, y: s.y})))
  return placed
}

function connect(a: Slot, b: Slot, own: number, other: number) {
  a.right.push({slot: b, own, other})
  b.left.push({slot: a, own: other, other: own})
}

/**
 * Turns edges around so that there are no cycles. It puts the nodes in an order in which little leads back (Eades, Lin and
 * Smyth): sources first, sinks last, and of nodes in cycles the one first from which most leads away.
 */
function removeCycles(n: number, links: {edge: number; from: number; to: number; reversed: boolean}[], edges: LayoutEdge[]) {
  const out: {to: number; weight: number}[][] = Array.from({length: n}, () => []), into: typeof out = Array.from({length: n}, () => [])
  const outWeight = new Float64Array(n), inWeight = new Float64Array(n)
  for (const l of links) {
    const weight = edges[l.edge]!.weight ?? 1
    out[l.from]!.push({to: l.to, weight})
    into[l.to]!.push({to: l.from, weight})
    outWeight[l.from]! += weight
    inWeight[l.to]! += weight
  }
  const position = new Int32Array(n).fill(-1)
  const left = new Set(Array(n).keys())
  let first = 0, last = n - 1
  const remove = (i: number, at: number) => {
    position[i] = at
    left.delete(i)
    for (const l of out[i]!) inWeight[l.to]! -= l.weight
    for (const l of into[i]!) outWeight[l.to]! -= l.weight
  }
  while (left.size > 0) {
    let found = false
    for (const i of left) {
      if (outWeight[i]! < 1e-9) remove(i, last--)
      else if (inWeight[i]! < 1e-9) remove(i, first++)
      else continue
      found = true
    }
    if (found) continue
    let best = -1
    for (const i of left) if (best < 0 || outWeight[i]! - inWeight[i]! > outWeight[best]! - inWeight[best]!) best = i
    remove(best, first++)
  }
  for (const l of links) {
    if (position[l.from]! > position[l.to]!) {
      l.reversed = true
      ;[l.from, l.to] = [l.to, l.from]
    }
  }
}

/** Assigns layers so that edges lead to the right and are short. */
function assignLayers(n: number, links: {from: number; to: number}[]): number[] {
  const before: number[][] = Array.from({length: n}, () => []), after: number[][] = Array.from({length: n}, () => [])
  for (const l of links) {
    before[l.to]!.push(l.from)
    after[l.from]!.push(l.to)
  }
  const missing = before.map(b => b.length)
  const order = [...Array(n).keys()].filter(i => missing[i] === 0)
  const layer = new Array<number>(n).fill(0)
  for (let i = 0; i < order.length; i++) {
    for (const next of after[order[i]!]!) {
      layer[next] = Math.max(layer[next]!, layer[order[i]!]! + 1)
      if (--missing[next]! === 0) order.push(next)
    }
  }
  // Each node may move between its neighbours. The median of their layers makes the edges shortest.
  for (let round = 0; round < 8; round++) {
    for (const i of round % 2 === 0 ? order.toReversed() : order) {
      if (before[i]!.length + after[i]!.length === 0) continue
      const low = Math.max(0, ...before[i]!.map(j => layer[j]! + 1))
      const high = after[i]!.length > 0 ? Math.min(...after[i]!.map(j => layer[j]! - 1)) : Infinity
      const wanted = after[i]!.length > before[i]!.length ? high : after[i]!.length < before[i]!.length ? low : layer[i]!
      if (wanted !== Infinity) layer[i] = Math.min(high, Math.max(low, wanted))
    }
  }
  const first = Math.min(...layer)
  return n > 0 ? layer.map(l => l - first) : layer
}

/** Orders the slots of each layer by lane, and within a lane so that few edges cross. */
function orderLayers(layers: Slot[][], steady: boolean, deadline: number) {
  const sort = (layer: Slot[], key: (s: Slot) => number) => {
    const keys = new Map(layer.map(s => [s, key(s)]))
    layer.sort((a, b) => a.lane - b.lane || keys.get(a)! - keys.get(b)! || a.order - b.order)
    layer.forEach((s, i) => { s.order = i })
  }
  const position = (l: Link) => l.slot.order + l.other / (l.slot.height + 1)
  const median = (links: Link[], otherwise: number) => {
    if (links.length === 0) return otherwise
    const all = links.map(position).sort((a, b) => a - b)
    const middle = all.length >> 1
    return all.length % 2 === 1 ? all[middle]! : (all[middle - 1]! + all[middle]!) / 2
  }
  layers.forEach(layer => sort(layer, s => steady ? s.y : 0))
  let best = layers.map(layer => [...layer]), fewest = countCrossings(layers)
  for (let i = 0; i < sweeps && fewest > 0 && performance.now() < deadline; i++) {
    const right = i % 2 === 0
    for (const layer of right ? layers : layers.toReversed()) sort(layer, s => median(right ? s.left : s.right, s.order))
    const crossings = countCrossings(layers)
    if (crossings < fewest) {
      fewest = crossings
      best = layers.map(layer => [...layer])
    }
  }
  layers.forEach((layer, i) => layer.splice(0, layer.length, ...best[i]!))
  layers.forEach(layer => layer.forEach((s, i) => { s.order = i }))
  while (swapNeighbours(layers) && performance.now() < deadline) { /* until nothing improves */ }
}

/** Swaps neighbours in a layer where that removes crossings, and reports whether it did. */
function swapNeighbours(layers: Slot[][]): boolean {
  let improved = false
  const crossings = (a: Link[], b: Link[]) => {
    let n = 0
    for (const x of a) for (const y of b) {
      const d = x.slot.order - y.slot.order || x.other - y.other
      if (d > 0) n++
    }
    return n
  }
  for (const layer of layers) {
    for (let i = 0; i + 1 < layer.length; i++) {
      const a = layer[i]!, b = layer[i + 1]!
      if (a.lane !== b.lane || a.left.length * b.left.length + a.right.length * b.right.length > 2000) continue
      const now = crossings(a.left, b.left) + crossings(a.right, b.right)
      if (now === 0 || now <= crossings(b.left, a.left) + crossings(b.right, a.right)) continue
      layer[i] = b
      layer[i + 1] = a
      a.order = i + 1
      b.order = i
      improved = true
    }
  }
  return improved
}

/** Counts the crossings between all layers with a tree of sums (Barth, Mutzel and Jünger). */
export function countCrossings(layers: Slot[][]): number {
  let crossings = 0
  for (let i = 0; i + 1 < layers.length; i++) {
    let size = 1
    while (size < layers[i + 1]!.length) size *= 2
    const tree = new Int32Array(2 * size)
    for (const s of layers[i]!) {
      const ends = s.right.map(l => l.slot.order).sort((a, b) => a - b)
      for (const end of ends) {
        for (let at = end + size; at > 1; at >>= 1) if (at % 2 === 0) crossings += tree[at + 1]!
      }
      for (const end of ends) for (let at = end + size; at >= 1; at >>= 1) tree[at]!++
    }
  }
  return crossings
}

/**
 * Assigns vertical positions: each slot stands as near as possible to where its edges are straight, given the order and
 * the gaps. The lanes are stacked afterwards.
 */
function assignHeights(layers: Slot[][], laneNames: string[], spacing: number, deadline: number): Lane[] {
  const lanes: Lane[] = []
  let top = 0
  laneNames.forEach((name, lane) => {
    const parts = layers.map(layer => layer.filter(s => s.lane === lane))
    for (const part of parts) {
      let y = 0
      for (const s of part) {
        s.y = y
        y += s.height + s.gap
      }
    }
    const tallest = Math.max(0, ...parts.map(p => bottom(p)))
    for (const part of parts) {
      const shift = (tallest - bottom(part)) / 2
      for (const s of part) s.y += shift
    }
    for (let i = 0; i < 12 && performance.now() < deadline + 100; i++) {
      const right = i % 2 === 0
      for (const part of right ? parts : parts.toReversed()) {
        place(part, s => {
          const links = (i < 8 ? (right ? s.left : s.right) : [...s.left, ...s.right]).filter(l => l.slot.lane === lane)
          if (links.length === 0) return {y: s.y, weight: 0.1}
          const sum = links.reduce((sum, l) => sum + l.slot.y + l.other - l.own, 0)
          return {y: sum / links.length, weight: s.node < 0 ? 4 : 1}
        })
      }
    }
    const all = parts.flat()
    if (all.length === 0) return
    const first = Math.min(...all.map(s => s.y))
    for (const s of all) s.y += top - first
    const end = Math.max(...all.map(s => s.y + s.height))
    lanes.push({name, top, bottom: end})
    top = end + laneGap * spacing
  })
  return lanes
}

const bottom = (part: Slot[]) => part.length > 0 ? part.at(-1)!.y + part.at(-1)!.height : 0

/** Moves the slots of a layer as near as possible to where they should be, keeping their order and gaps (least squares). */
function place(part: Slot[], wanted: (s: Slot) => {y: number; weight: number}) {
  const blocks: {sum: number; weight: number; count: number}[] = []
  const offsets: number[] = []
  let offset = 0
  for (const s of part) {
    offsets.push(offset)
    const {y, weight} = wanted(s)
    blocks.push({sum: (y - offset) * weight, weight, count: 1})
    offset += s.height + s.gap
    for (;;) {
      const last = blocks.at(-1)!, before = blocks.at(-2)
      if (!before || before.sum / before.weight <= last.sum / last.weight) break
      blocks.pop()
      before.sum += last.sum
      before.weight += last.weight
      before.count += last.count
    }
  }
  let i = 0
  for (const b of blocks) {
    for (let n = 0; n < b.count; n++, i++) part[i]!.y = b.sum / b.weight + offsets[i]!
  }
}
