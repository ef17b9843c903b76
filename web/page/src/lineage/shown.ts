// Chooses the nodes of a picture, and counts those that it sets aside.
import type {ColumnLineageQuery} from '../api/generated'
import {t} from '../messages'
import type {Note} from '../state'
import type {Show, View} from '../view'
import {fadedStores, follow, isActive, isUnseen, withAllBehind, type Probed, type Recurrence} from './aside'
import {environmentOf, reach, type Graph} from './graph'
import {tracedPart} from './possible'
import {unseenNotes} from './unseen'

type ColumnLineage = ColumnLineageQuery['lineage']

/** What a picture sets apart from the rest. */
export interface Aside {
  faded: Map<string, Recurrence>
  /** How many data stores are folded, or would be if the view had not opened them. */
  folded: number
  /** How many belong to other environments than production and that of the root. */
  foreign: number
  /** How many have columns beyond table-level edges that are folded, or would be. */
  possible?: number
}

/** A trail, a path and a comparison are about particular flows, so they show all of them. */
const isExact = (view: View) => view.trail.length > 0 || view.path !== '' || view.compare

/** Reports whether a picture leaves out the edges in which a probe has not seen the values. */
export const skipsUnseen = (view: View): boolean => !view.unseen && !isExact(view)

/** Returns the note that counts what a picture skips as unseen and shows it, or the one that hides it again. */
export const unseenPictureNotes = (view: View, skipped: number, edges: readonly Probed[], show: Show): Note[] =>
  isExact(view) ? [] : unseenNotes(view, skipped, edges.some(isUnseen), show)

/** Returns the nodes of the trail or else near the root, and the neighbours of those that were grown. */
function nearNodes(view: View, graph: Graph, folded: Set<string>, out: Set<string>): Set<string> {
  const near = (next: Graph['before'], hops: number) =>
    reach(next, graph.starts, hops, id => !folded.has(id) && !out.has(id)).keys()
  const shown = new Set(
    view.trail.length > 0 ? view.trail : [...near(graph.before, view.up), ...near(graph.after, view.down)],
  )
  for (const g of view.grown) {
    const id = g.slice(0, -1)
    if (out.has(id) || (folded.has(id) && !shown.has(id))) continue
    for (const next of (g.endsWith('<') ? graph.before : graph.after).get(id) ?? []) if (!out.has(next)) shown.add(next)
  }
  for (const id of view.pinned) shown.add(id)
  for (const id of view.hidden) shown.delete(id)
  return shown
}

/** Returns the data stores that are shown, and those that the view leaves out for their environment. */
export function shownStores(view: View, graph: Graph): Aside & {shown: Set<string>; out: Set<string>} {
  const flows = {edges: [...graph.edges.values()], starts: graph.starts, storeOf: (id: string) => id}
  const [faded, none] = [fadedStores(flows), new Set<string>()]
  const all = view.path ? new Set(graph.nodes.keys()) : nearNodes(view, graph, none, none)
  if (isExact(view)) return {shown: all, out: none, faded, folded: 0, foreign: 0}

  const own = new Set(['', ...[...graph.starts].map(id => environmentOf(graph.nodes.get(id)))])
  const isForeign = (id: string) => !own.has(environmentOf(graph.nodes.get(id)))
  const out = view.production ? withAllBehind(flows, isForeign) : none

  // A job's own flows are never folded, and neither is anything if only the root would remain.
  const kept = follow(flows, e => isActive(e) || e.sources.some(s => s.process?.id === view.of))
  const folded = new Set(kept.size > graph.starts.size ? [...faded.keys()].filter(id => !kept.has(id)) : [])
  const [open, closed] = [nearNodes(view, graph, none, out), nearNodes(view, graph, folded, out)]
  const foreign = [...all].filter(isForeign).length
  return {shown: view.inactive ? open : closed, out, faded, folded: open.size - closed.size, foreign}
}

/** Folds what is only possible in the lineage of the selected column, unless nothing else would remain. */
export function foldPossible(view: View, whole: ColumnLineage): {lineage: ColumnLineage; possible: number} {
  const traced = tracedPart(whole, view.selected)
  if (isExact(view) || traced.edges.length === 0) return {lineage: whole, possible: 0}
  const storeOf = ({node}: ColumnLineage['nodes'][number]) => ('dataStore' in node ? node.dataStore.id : node.id)
  const shown = new Set(traced.nodes.flatMap(n => [n.node.id, storeOf(n)]))
  const possible = new Set(whole.nodes.filter(n => !shown.has(n.node.id)).map(storeOf)).size
  return {lineage: view.possible || possible === 0 ? whole : traced, possible}
}

/** Returns what is shown of the lineage of the selected column. */
export function shownColumns(view: View, answer: ColumnLineage): Aside & {lineage: ColumnLineage} {
  const {lineage: whole, possible} = foldPossible(view, answer)
  const stores = new Map(whole.nodes.map(({node}) => [node.id, node.__typename === 'Column' ? node.dataStore : node]))
  const storeOf = (id: string) => stores.get(id)?.id ?? id
  const flows = {edges: whole.edges, starts: [view.selected], storeOf}
  const faded = fadedStores(flows)
  if (isExact(view)) return {lineage: whole, faded, folded: 0, foreign: 0}

  const own = ['', environmentOf(stores.get(view.selected))]
  const isForeign = (id: string) => !own.includes(environmentOf(stores.get(id)))
  const out = withAllBehind(flows, id => view.production && isForeign(id))
  const mayFold = faded.size > 0 && follow(flows, isActive).size > 1
  const isFolded = (id: string) => mayFold && !out.has(id) && faded.has(storeOf(id))
  const isShown = (id: string) => !out.has(id) && (view.inactive || !isFolded(id))
  const count = (test: (id: string) => boolean) => new Set([...stores.keys()].filter(test).map(storeOf)).size
  const nodes = whole.nodes.filter(n => isShown(n.node.id))
  const edges = whole.edges.filter(e => isShown(e.from) && isShown(e.to))
  return {lineage: {...whole, nodes, edges}, faded, folded: count(isFolded), foreign: count(isForeign), possible}
}

/** Returns the notes that count what is set aside, and show or hide it. */
export function asideNotes(view: View, {folded, foreign, possible}: Aside, show: Show): Note[] {
  const {inactive, production} = view
  const notes: Note[] = []
  if (possible) {
    // The depth is chosen again, since the present one may end before what is possible.
    const action = () => show({possible: !view.possible, columnUp: -1, columnDown: -1})
    notes.push({kind: 'info', text: t(view.possible ? 'possibleShown' : 'possibleFolded', possible), action})
  }
  if (folded > 0) {
    const text = t(inactive ? 'inactiveShown' : 'inactiveFolded', folded)
    notes.push({kind: 'info', text, action: () => show({inactive: !inactive})})
  }
  if (foreign > 0) {
    const text = t(production ? 'foreignHidden' : 'foreignShown', foreign)
    notes.push({kind: 'info', text, action: () => show({production: !production})})
  }
  return notes
}
