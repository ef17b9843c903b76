// The geometry of a picture: what the layout gets to know of it, and where its cards and lines then are.
import type {Layout, LayoutEdge, LayoutNode, LayoutOptions, Point, Size} from './layout'
import type {Card, Line, Picture} from './model'

/** The heights of the parts of a card, as in picture.css. */
export const lineHeight = 16
export const rowHeight = 20
export const stackGap = 26

/** The zoom at which the smallest letters of a card, which have 12 pixels, still have 11. */
export const readableZoom = 0.92

export const headHeight = ({label}: Card): number =>
  12 + lineHeight * (label.lines.length + Math.max(1, label.qualifier.length))

/** A filter takes the room of a row, so it is not worth hiding only one. */
export const hasFilter = (c: Card): boolean => c.rows.length > (c.mostRows ?? Infinity) + 1

export const rowsInSight = (c: Card): number => (hasFilter(c) ? c.mostRows! : c.rows.length)

export function cardHeight(c: Card): number {
  const rows = rowsInSight(c) + Number(hasFilter(c)) + Number(c.moreRows > 0) + Number(c.copies.length > 0)
  return headHeight(c) + (rows > 0 ? rows * rowHeight + 5 : 0)
}

/** Returns the height at which lines of a row, or of the card, begin and end. */
function port(c: Card, row: string): number {
  const i = row ? c.rows.findIndex(r => r.id === row) : -1
  return i < 0 ? 22 : headHeight(c) + 2 + (i + 0.5) * rowHeight
}

/** Where a card is within its node of the layout, which is a stack of one or more cards. */
interface Place {
  card: Card
  node: string
  top: number
}

function placesOf(picture: Picture): Map<string, Place> {
  const places = new Map(picture.cards.map(card => [card.id, {card, node: card.id, top: 0}]))
  for (const stack of picture.stacks) {
    let top = 0
    for (const id of stack) {
      const {card} = places.get(id)!
      places.set(id, {card, node: stack[0]!, top})
      top += cardHeight(card) + stackGap
    }
  }
  return places
}

export interface LayoutInput {
  nodes: LayoutNode[]
  edges: LayoutEdge[]
  options: LayoutOptions
}

/** Describes a picture for the layout. It is to fill a room, and to resemble a previous one. */
export function toLayout(picture: Picture, room?: Size, previous?: Record<string, Point>): LayoutInput {
  const places = placesOf(picture)
  const nodes = new Map<string, LayoutNode>()
  for (const {card, node: id, top} of places.values()) {
    const node = nodes.get(id) ?? {id, width: 0, height: 0, lane: picture.lanes ? card.region : ''}
    nodes.set(id, {
      ...node,
      width: Math.max(node.width, card.width),
      height: Math.max(node.height, top + cardHeight(card)),
      ...(previous?.[id] && {y: previous[id].y}),
    })
  }
  const edges = picture.lines.map(l => {
    const [from, to] = [places.get(l.from)!, places.get(l.to)!]
    const [fromY, toY] = [from.top + port(from.card, l.fromRow), to.top + port(to.card, l.toRow)]
    return {from: from.node, to: to.node, fromY, toY, weight: l.weight}
  })
  // Gears and the buttons for more neighbours stand between the cards.
  const crowded = picture.cards.some(c => c.producers.length + c.before + c.after > 0)
  return {nodes: [...nodes.values()], edges, options: {leastGap: crowded ? 48 : 32, ...(room && {room})}}
}

export type Box = Point & Size

/** A line, and the arrowhead at its end, in the syntax of SVG. */
export interface Route {
  line: Line
  path: string
  arrow: string
}

/** Returns where the cards are, by ID, and the routes of the lines. */
export function arrange(picture: Picture, layout: Layout): {boxes: Map<string, Box>; routes: Route[]} {
  const places = placesOf(picture)
  const boxes = new Map<string, Box>()
  for (const [id, {card, node, top}] of places) {
    const {x, y, width} = layout.nodes[node]!
    boxes.set(id, {x, y: Math.round(y + top), width, height: cardHeight(card)})
  }
  const routes = picture.lines.map((line, i) => {
    const [from, to] = [places.get(line.from)!, places.get(line.to)!]
    const [a, b] = [boxes.get(line.from)!, boxes.get(line.to)!]
    if (from.node === to.node) {
      const x = a.x + a.width / 2
      return routeOf(line, [{x, y: a.y + a.height}], {x, y: b.y}, {x: 0, y: 1})
    }
    const back = layout.back[i]!
    const gear = to.card.producers.length > 0 && !line.toRow ? 10 : 0
    const start = {x: a.x + (back ? 0 : a.width), y: a.y + port(from.card, line.fromRow)}
    const tip = {x: back ? b.x + b.width : b.x - gear, y: b.y + port(to.card, line.toRow)}
    return routeOf(line, [start, ...layout.waypoints[i]!], tip, {x: back ? -1 : 1, y: 0})
  })
  return {boxes, routes}
}

/** Leads a line through some points to the tip of an arrowhead that points in a direction. */
function routeOf(line: Line, points: Point[], tip: Point, {x: dx, y: dy}: Point): Route {
  const [length, half] = [8, 4.5]
  const base = {x: tip.x - dx * length, y: tip.y - dy * length}
  const corner = (side: number) => `L${base.x + side * dy * half} ${base.y + side * dx * half}`
  return {line, path: svgPath([...points, base]), arrow: `M${tip.x} ${tip.y}${corner(1)}${corner(-1)}Z`}
}

/** Returns curves between layers, and straight lines through each. */
function svgPath(points: Point[]): string {
  const parts = points.map((b, i) => {
    const a = points[i - 1]
    if (!a) return `M${b.x} ${b.y}`
    if (a.y === b.y || i % 2 === 0) return `L${b.x} ${b.y}`
    const middle = (a.x + b.x) / 2
    return `C${middle} ${a.y} ${middle} ${b.y} ${b.x} ${b.y}`
  })
  return parts.join('')
}

export function dashes(l: Line): number[] {
  if (l.unseen) return [3, 6]
  return l.declared ? [10, 4, 1, 4] : l.coarse || l.status === 'gone' ? [6, 5] : l.provisional ? [1, 4] : []
}

export const opacity = (l: Line): number => (l.faded ? 0.3 : l.unseen ? 0.5 : 1)

/** The space around a picture in its canvas. The names of lanes are on the left, and notes at the bottom. */
export const margins = {left: 28, right: 20, top: 16, bottom: 40}

/** Returns the part of a canvas that a picture may fill. */
export const roomIn = ({width, height}: Size): Size => ({
  width: width - margins.left - margins.right,
  height: height - margins.top - margins.bottom,
})
