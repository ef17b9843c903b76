// Samples the paths that are drawn for many generated pictures, and looks for a point behind a card.
import {expect, test} from 'vitest'
import {arrange, cardHeight, stackGap, toLayout} from './arrange'
import {stackChains} from './fold'
import {layout, type Layout, type Point, type Size} from './layout'
import {blankCard, blankLine, type Card, type Line, type Picture, type Row} from './model'
import {pack} from './pack'
import type {Box} from './route'

/** Returns a whole number below a limit. */
type Random = (limit: number) => number

function seeded(seed: number): Random {
  let state = seed * 7919 + 13
  return limit => (state = (state * 48271) % 2147483647) % limit
}

/** Each shape returns the pairs of cards that lines connect, by their numbers. */
const shapes: Record<string, (count: number, random: Random) => number[][]> = {
  layers: (n, random) => times(n * 2, () => [random(n), random(n)].sort((a, b) => a - b)),
  cycles: (n, random) => times(n * 2, () => [random(n), random(n)]),
  hubs: (n, random) => times(n, i => (random(2) ? [random(2), i] : [i, random(2)])),
  'chains with long and backward edges': (n, random) => [
    ...times(n - 1, i => [i, i + 1]),
    ...times(1 + (n >> 3), () => [random(n), random(n)]),
  ],
}

const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({length: count}, (_, i) => make(i))

const blankRow: Row = {id: '', name: '', type: '', shortType: '', tags: [], restricted: false, lit: false, status: ''}

function generate(shape: string, count: number, random: Random): Picture {
  const mostRows = [0, 1, 6][random(3)]!
  const regions = 1 + random(3)
  const cards = times(count, (i): Card => ({
    ...blankCard,
    id: `card ${i}`,
    width: 120 + random(128),
    region: `region ${random(regions)}`,
    label: {...blankCard.label, lines: times(1 + random(3), () => 'name')},
    rows: times(random(mostRows + 1), row => ({...blankRow, id: `row ${row}`})),
    producers: times(random(2), () => ({id: 'job', name: 'job'})),
  }))
  const rowOf = ({rows}: Card) => rows[random(rows.length + 1)]?.id ?? ''
  const lines = shapes[shape]!(count, random)
    .map(ends => ends.map(i => cards[i]!) as [Card, Card])
    .filter(([from, to]) => from !== to)
    .map(([from, to]): Line => ({...blankLine, from: from.id, to: to.id, fromRow: rowOf(from), toRow: rowOf(to)}))
  return {cards, lines, lanes: regions > 1, stacks: []}
}

function layered(picture: Picture, room?: Size): Layout {
  const {nodes, edges, options} = toLayout(picture, room)
  return layout(nodes, edges, options)
}

/** The ways in which the page, the web component and the exported file lay a picture out. */
const ways: Record<string, (picture: Picture, room: Size) => [Picture, Layout]> = {
  'in a window': (picture, room) => [picture, layered(picture, room)],
  exported: picture => [picture, layered(picture)],
  stacked: (picture, room) => {
    const stacked = stackChains(picture, room.height, card => cardHeight(card) + stackGap)
    return [stacked, layered(stacked, room)]
  },
  packed: (picture, room) => {
    const {nodes, edges} = toLayout(picture, room)
    return [picture, pack(nodes, edges, layered(picture, room), room)]
  },
}

/** Returns points along an SVG path, whose commands are all Bézier curves of some degree. */
function sample(path: string): Point[] {
  expect(path).toMatch(/^M[-\d.e LQC]+Z?$/)
  const points: Point[] = []
  for (const [, command, text] of path.matchAll(/([MLQC])([^MLQCZ]+)/g)) {
    const numbers = text!.split(' ').map(Number)
    const controls = times(numbers.length / 2, i => ({x: numbers[2 * i]!, y: numbers[2 * i + 1]!}))
    const [from, to] = [command === 'M' ? controls[0]! : points.at(-1)!, controls.at(-1)!]
    const steps = 4 + Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 24) // no card is that small
    for (let step = 1; step <= steps; step++) points.push(pointAt([from, ...controls], step / steps))
  }
  return points
}

function pointAt(controls: Point[], t: number): Point {
  if (controls.length === 1) return controls[0]!
  const between = (a: Point, b: Point) => ({x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t})
  return pointAt(
    times(controls.length - 1, i => between(controls[i]!, controls[i + 1]!)),
    t,
  )
}

const isNear = (p: Point, box: Box, margin: number): boolean =>
  p.x > box.x - margin && p.x < box.x + box.width + margin && p.y > box.y - margin && p.y < box.y + box.height + margin

/** A line keeps this far from other cards, since it would seem to end at one that it touches. */
const clearance = 2

function faultsOf(picture: Picture, placed: Layout): string[] {
  const {boxes, routes} = arrange(picture, placed)
  return routes.flatMap(({line: {from, to}, path, arrow}) => {
    const [stroke, head] = [sample(path), sample(arrow)]
    const points = [...stroke, ...head]
    const hit = [...boxes].filter(([id, box]) => {
      const margin = id === from || id === to ? -0.5 : clearance
      return points.some(p => isNear(p, box, margin))
    })
    // An arrow may end at the gear beside its card.
    const connects = isNear(stroke[0]!, boxes.get(from)!, 1) && isNear(head[0]!, boxes.get(to)!, 11)
    return [...hit.map(([id]) => `is behind ${id}`), ...(connects ? [] : ['misses its ends'])].map(
      fault => `${from} → ${to} ${fault}`,
    )
  })
}

const sizes = [2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 14, 17, 20, 24, 30, 60]

test.each(Object.keys(ways).flatMap(way => Object.keys(shapes).map(shape => [way, shape] as const)))(
  'no line passes behind a card: %s, %s',
  {timeout: 60_000},
  (way, shape) => {
    for (const [seed, count] of sizes.entries()) {
      const random = seeded(seed)
      const room = {width: 500 + random(1200), height: 400 + random(600)}
      const faults = faultsOf(...ways[way]!(generate(shape, count, random), room))
      expect(faults.slice(0, 3), `seed ${seed}`).toEqual([])
    }
  },
)
