// Makes the picture of a lineage for the room that it has.
import {useCallback, useMemo, useState, type RefCallback} from 'react'
import type {ColumnLineageQuery} from '../api/generated'
import {useProblems} from '../health/problems'
import {t} from '../messages'
import type {Result} from '../missing'
import type {Note} from '../state'
import type {Show, View} from '../view'
import {roomIn} from './arrange'
import type {Depth, PathDepth, Picture} from './model'
import {compact, compactNeighbours, depthOf, fittingDepth, narrowed} from './fit'
import {allHops, edgeKey} from './graph'
import type {Size} from './layout'
import {drawLineage, isOnTrail, nearColumns, type LineageInput} from './picture'
import {tracedPart} from './possible'

type ColumnLineage = ColumnLineageQuery['lineage']

const toolbarHeight = 41
/** A phone shows a picture in parts in any case, so it gets the one of a small laptop. */
const leastRoom: Size = {width: 600, height: 480}

/** Returns the room for a picture in an element that has a toolbar and a canvas, and the ref for that element. */
export function useRoom(): [Size, RefCallback<HTMLElement>] {
  const [room, setRoom] = useState(leastRoom)
  const ref = useCallback((element: HTMLElement) => {
    const observer = new ResizeObserver(() => {
      const {width, height} = roomIn({width: element.clientWidth, height: element.clientHeight - toolbarHeight})
      setRoom({width: Math.max(width, leastRoom.width), height: Math.max(height, leastRoom.height)})
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return [room, ref]
}

const everything: Depth = {up: allHops, down: allHops}

/** Draws the path of the selected column to a depth. */
function drawPath(input: LineageInput, now: ColumnLineage, then: ColumnLineage | undefined, depth: Depth): Picture {
  const {selected, trail} = input.view
  const stores = isOnTrail(now, selected, trail) ? trail : [] // any other column shows its own path
  const near = (lineage: ColumnLineage) => nearColumns(lineage, depth, stores)
  const beyond = stores.length > 0 ? [] : now.edges
  return drawLineage({...input, columns: {now: near(now), then: then && near(then), beyond}})
}

/** Returns the IDs of the nodes and the keys of the edges that are traced to a column in any of its lineages. */
function tracedKeys(column: string, ...lineages: (ColumnLineage | undefined)[]): Set<string> {
  const parts = lineages.flatMap(lineage => (lineage ? tracedPart(lineage, column) : []))
  return new Set(parts.flatMap(p => [...p.nodes.map(n => n.node.id), ...p.edges.map(e => edgeKey(e.from, e.to))]))
}

/** Returns the depth that a view asks for, or undefined if it leaves the choice to the page. */
function askedDepth(view: View, lineage: ColumnLineage): Depth | undefined {
  if (view.whole || isOnTrail(lineage, view.selected, view.trail)) return everything
  return Math.min(view.columnUp, view.columnDown) < 0 ? undefined : {up: view.columnUp, down: view.columnDown}
}

/** Draws a lineage, or the path of the selected column if there is one, now and at an earlier time. */
export function usePicture(
  {graph, earlier, shown, out, faded, view}: LineageInput,
  now: ColumnLineage | undefined,
  then: ColumnLineage | undefined,
  room: Size,
): {picture: Picture; depth: PathDepth | undefined; health: Result} {
  const [drawn, depth] = useMemo((): [Picture, PathDepth?] => {
    const input = {graph, earlier, shown, out, faded, view, traced: tracedKeys(view.selected, now, then)}
    if (!now) return [drawLineage(input)]
    const [a, b] = [depthOf(now), depthOf(then ?? now)]
    const whole = {up: Math.max(a.up, b.up), down: Math.max(a.down, b.down)}
    const {up, down} =
      askedDepth(view, now) ?? fittingDepth(whole, room, d => compact(drawPath(input, now, then, d), room, []))
    const chosen = {up: Math.min(up, whole.up), down: Math.min(down, whole.down)}
    return [drawPath(input, now, then, chosen), {shown: chosen, whole}]
  }, [graph, earlier, shown, out, faded, view, now, then, room])
  // Problems are looked up before copies are folded, since a copy that has one is not folded.
  const [marked, health] = useProblems(drawn, view)
  const picture = useMemo(() => {
    if (depth || view.path || view.trail.length > 0) return compact(marked, room, view.unfolded)
    const neighboursOnly = Math.max(view.up, view.down) === 1 && view.grown.length + view.pinned.length === 0
    const mayOmit = neighboursOnly && !view.allLines && !earlier && room.width > leastRoom.width
    return mayOmit ? compactNeighbours(marked, room, graph.starts) : narrowed(marked, room)
  }, [marked, room, depth, view, earlier, graph])
  return {picture, depth, health}
}

/** Returns the change that shows the path of a column to a depth. */
export const toDepth = ({up, down}: Depth): Partial<View> => ({columnUp: up, columnDown: down, whole: false})

/** Shows some folded copies. The depth stays, although the picture may then no longer fit. */
export const unfold = (ids: string[], view: View, depth: PathDepth | undefined, show: Show): void =>
  show({unfolded: [...view.unfolded, ...ids], ...(depth && {columnUp: depth.shown.up, columnDown: depth.shown.down})})

/** Returns the notes about what a picture leaves out in order to fit. */
export function omissionNotes(picture: Picture, view: View, depth: PathDepth | undefined, show: Show): Note[] {
  const notes: Note[] = []
  if (depth && (depth.shown.up < depth.whole.up || depth.shown.down < depth.whole.down)) {
    notes.push({kind: 'cut', text: t('pathGoesOn'), action: () => show(toDepth(depth.whole))})
  }
  if (picture.omittedLines) {
    notes.push({kind: 'cut', text: t('omittedLines', picture.omittedLines), action: () => show({allLines: true})})
  }
  const folded = [...new Set(picture.lines.flatMap(l => l.via))]
  if (folded.length > 0) {
    notes.push({kind: 'info', text: t('foldedCopies', folded.length), action: () => unfold(folded, view, depth, show)})
  }
  if (view.unfolded.length > 0) notes.push({kind: 'info', text: t('foldAgain'), action: () => show({unfolded: []})})
  return notes
}
