// Leads the lines of every picture around its cards. A layout only has to stand the cards in columns of equal width, with
// gaps between them. A line bends only in those gaps, and crosses a column level, through a passage between two cards.
import {groupBy} from '../groupby'
import type {Point, Size} from './layout'

export type Box = Point & Size

/** What a line connects. */
export interface Connection {
  from: Box
  to: Box
  /** The heights at which it leaves and enters if it leads to the right, and if it does not. */
  forward: [from: number, to: number]
  backward: [from: number, to: number]
  /** How far before the left side of its card the arrow ends. */
  inset: number
  /** Where the layout has left room for it, at the left side of each column. */
  waypoints: Point[]
}

/** A line, and the arrowhead at its end, in the syntax of SVG. */
export interface Stroke {
  path: string
  arrow: string
}

/** The free heights above, between or below the cards of a column, and the lines that cross there. */
interface Passage {
  top: number
  bottom: number
  crossings: Crossing[]
}

interface Crossing {
  left: number
  right: number
  y: number
}

interface Column {
  left: number
  right: number
  /** The cards from top to bottom. Each has a passage above it, and the last one also below. */
  boxes: Box[]
  passages: Passage[]
}

/** The least distance between a line and a card that it passes. */
const clearance = 4
/** The distance between parallel lines, where there is room for it. */
const pitch = 4
const [arrowLength, arrowHalfWidth] = [8, 4.5]
const cornerRadius = 4
/** Lines within a column run this far to the right of it. Beside the last column, they stay within the margin. */
const [nearestTrack, lastTrack] = [arrowLength + cornerRadius, 19]
/** A card feeds the one below it by a straight arrow if they are at least this far apart. */
const shortestDrop = 16

/** Returns a stroke for each connection. Their ends must be among the boxes. */
export function route(boxes: Box[], connections: Connection[]): Stroke[] {
  const columns = columnsOf(boxes)
  const numbers = new Map(columns.map((column, i) => [column.left, i]))
  const strokes: Stroke[] = []

  // All lines choose their passages before any is drawn, so that those which share one can move apart.
  const crossings = connections.map(c => cross(c, columns, numbers.get(c.from.x)!, numbers.get(c.to.x)!))
  for (const column of columns) column.passages.forEach(spread)
  for (const [i, c] of connections.entries()) if (c.from.x !== c.to.x) strokes[i] = across(c, crossings[i]!)

  const inner = [...connections.entries()].filter(([, c]) => c.from.x === c.to.x)
  for (const [x, own] of groupBy(inner, ([, c]) => c.from.x)) {
    const [column, next] = [columns[numbers.get(x)!]!, columns[numbers.get(x)! + 1]]
    const farthest = next ? next.left - column.right - nearestTrack : lastTrack
    const drawn = within(
      own.map(([, c]) => c),
      column,
      farthest,
    )
    own.forEach(([i], n) => (strokes[i] = drawn[n]!))
  }
  return strokes
}

function columnsOf(all: Box[]): Column[] {
  const columns = [...groupBy(all, box => box.x)].map(([left, own]): Column => {
    const boxes = own.toSorted((a, b) => a.y - b.y)
    const tops = [-Infinity, ...boxes.map(box => box.y + box.height + clearance)]
    const passages = tops.map((top, i) => ({top, bottom: (boxes[i]?.y ?? Infinity) - clearance, crossings: []}))
    return {left, right: left + boxes[0]!.width, boxes, passages}
  })
  return columns.sort((a, b) => a.left - b.left)
}

const heightsOf = (c: Connection) => (c.to.x > c.from.x ? c.forward : c.backward)

/** Enters a line into a passage of each column between its ends: the one nearest to its waypoint, or to the direct way. */
function cross(c: Connection, columns: Column[], first: number, last: number): Crossing[] {
  const [start, end] = heightsOf(c)
  const step = Math.sign(last - first)
  const waypoints = new Map(c.waypoints.map(p => [p.x, p.y]))
  const crossings: Crossing[] = []
  for (let i = first + step; i !== last; i += step) {
    const {left, right, passages} = columns[i]!
    const y = waypoints.get(left) ?? start + ((end - start) * (i - first)) / (last - first)
    const crossing = {left, right, y}
    nearest(passages, y).crossings.push(crossing)
    crossings.push(crossing)
  }
  return crossings
}

function nearest(passages: Passage[], y: number): Passage {
  let [low, high] = [0, passages.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (passages[middle]!.bottom < y) low = middle + 1
    else high = middle
  }
  const [above, below] = [passages[low - 1], passages[low]!]
  return above && y - above.bottom < below.top - y ? above : below
}

/** Above and below all cards, the lines that were pushed out of a column share this much of the margin. */
const outerPassage = 12

/** Moves the lines of a passage into it and apart, keeping their order. */
function spread({top, bottom, crossings}: Passage): void {
  if (crossings.length === 0) return
  crossings.sort((a, b) => a.y - b.y)
  const low = top > -Infinity ? top : Math.min(crossings[0]!.y, bottom - outerPassage)
  const high = bottom < Infinity ? bottom : Math.max(crossings.at(-1)!.y, top + outerPassage)
  const distance = Math.min(pitch, (high - low) / crossings.length)
  crossings.reduce((least, c) => (c.y = Math.max(c.y, least)) + distance, low)
  crossings.reduceRight((most, c) => (c.y = Math.min(c.y, most)) - distance, high)
}

/** Draws a line to another column: curves in the gaps, and level through each column on the way. */
function across(c: Connection, crossings: Crossing[]): Stroke {
  const isForward = c.to.x > c.from.x
  const [start, end] = heightsOf(c)
  const tip = {x: isForward ? c.to.x - c.inset : c.to.x + c.to.width, y: end}
  const {base, arrow} = arrowhead(tip, {x: isForward ? 1 : -1, y: 0})
  let at = {x: c.from.x + (isForward ? c.from.width : 0), y: start}
  let path = `M${at.x} ${at.y}`
  for (const {left, right, y} of crossings) {
    const [near, far] = isForward ? [left, right] : [right, left]
    path += `${curve(at, {x: near, y})}L${far} ${y}`
    at = {x: far, y}
  }
  return {path: path + curve(at, base), arrow}
}

function curve(a: Point, b: Point): string {
  const middle = (a.x + b.x) / 2
  return a.y === b.y ? `L${b.x} ${b.y}` : `C${middle} ${a.y} ${middle} ${b.y} ${b.x} ${b.y}`
}

/** Draws the lines within a column: straight down to the next card, or else along tracks at the column's right side. */
function within(connections: Connection[], {right, boxes}: Column, farthest: number): Stroke[] {
  const isDrop = ({from, to}: Connection) =>
    boxes[boxes.indexOf(from) + 1] === to && to.y - from.y - from.height >= shortestDrop
  const tracks = assignTracks(connections.filter(c => !isDrop(c)))
  const distance = Math.min(pitch, (farthest - nearestTrack) / Math.max(1, ...tracks.values()))
  return connections.map(c => {
    if (isDrop(c)) {
      const x = c.from.x + c.from.width / 2
      const {base, arrow} = arrowhead({x, y: c.to.y}, {x: 0, y: 1})
      return {path: `M${x} ${c.from.y + c.from.height}L${x} ${base.y}`, arrow}
    }
    const [start, end] = spanOf(c)
    const x = right + nearestTrack + distance * tracks.get(c)!
    const {base, arrow} = arrowhead({x: right, y: end}, {x: -1, y: 0})
    const [inner, turn] = [x - cornerRadius, Math.sign(end - start) * cornerRadius]
    const out = `M${right} ${start}L${inner} ${start}Q${x} ${start} ${x} ${start + turn}`
    return {path: `${out}L${x} ${end - turn}Q${x} ${end} ${inner} ${end}L${base.x} ${end}`, arrow}
  })
}

/** A line within a column leaves as one to the right does, and arrives as one from the right does. */
const spanOf = (c: Connection): [number, number] => [c.forward[0], c.backward[1]]

/** Gives lines whose heights overlap different tracks, and the shorter ones the nearer tracks. */
function assignTracks(connections: Connection[]): Map<Connection, number> {
  const spans = connections.map(c => ({c, top: Math.min(...spanOf(c)), bottom: Math.max(...spanOf(c))}))
  const tracks: (typeof spans)[] = []
  for (const span of spans.sort((a, b) => a.bottom - a.top - (b.bottom - b.top))) {
    const free = tracks.find(track => track.every(other => other.bottom < span.top || other.top > span.bottom))
    if (free) free.push(span)
    else tracks.push([span])
  }
  return new Map(tracks.flatMap((track, i) => track.map(({c}) => [c, i] as const)))
}

/** Returns an arrowhead that points in a direction, and its base, at which the line ends. */
function arrowhead(tip: Point, {x: dx, y: dy}: Point): {base: Point; arrow: string} {
  const base = {x: tip.x - dx * arrowLength, y: tip.y - dy * arrowLength}
  const corner = (side: number) => `L${base.x + side * dy * arrowHalfWidth} ${base.y + side * dx * arrowHalfWidth}`
  return {base, arrow: `M${tip.x} ${tip.y}${corner(1)}${corner(-1)}Z`}
}
