// The geometry of a picture: what the layout gets to know of it, and where its cards and lines then are.
import type {Layout, LayoutEdge, LayoutNode, LayoutOptions, Point, Size} from './layout'
import type {Card, Line, Picture} from './model'
import {route, type Box, type Connection, type Stroke} from './route'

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

/** A line, and how it is drawn. */
export interface Route extends Stroke {
  line: Line
}

/** The gear of a card reaches this far beyond its left side. */
const gearInset = 10
/** Lines that lead back end this far below the others, so that an arrow does not cover a line that leaves. */
const backOffset = 13

/** Returns where the cards are, by ID, and the routes of the lines. */
export function arrange(picture: Picture, layout: Layout): {boxes: Map<string, Box>; routes: Route[]} {
  const places = placesOf(picture)
  const boxes = new Map<string, Box>()
  for (const [id, {card, node, top}] of places) {
    const {x, y, width} = layout.nodes[node]!
    boxes.set(id, {x, y: Math.round(y + top), width, height: cardHeight(card)})
  }
  const connections = picture.lines.map((line, i): Connection => {
    const [source, target] = [places.get(line.from)!.card, places.get(line.to)!.card]
    const [from, to] = [boxes.get(line.from)!, boxes.get(line.to)!]
    const [start, end] = [from.y + port(source, line.fromRow), to.y + port(target, line.toRow)]
    return {
      from,
      to,
      forward: [start, end],
      backward: [start + (line.fromRow ? 0 : backOffset), end + (line.toRow ? 0 : backOffset)],
      inset: target.producers.length > 0 && !line.toRow ? gearInset : 0,
      waypoints: layout.waypoints[i]!,
    }
  })
  const strokes = route([...boxes.values()], connections)
  return {boxes, routes: picture.lines.map((line, i) => ({line, ...strokes[i]!}))}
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
