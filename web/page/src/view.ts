import {useSyncExternalStore} from 'react'
import {isComponent} from './component/mode'
import {isSite} from './site/mode'
import {restoreScroll, saveScroll} from './place'

/** What the page shows. All of it is in the address, so that a link shows the same. */
export interface View {
  /** The ID of the node whose lineage is shown. Without it the page shows the platform. */
  of: string
  /** The node or column that is selected. */
  selected: string
  /** The process whose details are shown instead. */
  process: string
  /** How many hops are shown on each side. */
  up: number
  down: number
  /** The same for the path of the selected column. With -1, as many are shown as fit. */
  columnUp: number
  columnDown: number
  /** Whether the flows among the neighbours of the root are drawn even if the picture then does not fit. */
  allLines: boolean
  /** Plain copies that are not folded. */
  unfolded: string[]
  /** Nodes whose neighbours are shown, too: an ID and, behind it, < or > for the side. */
  grown: string[]
  /** The other end, if only the shortest paths to or from a node are shown. */
  path: string
  /** The data stores of a path, if only these are shown. */
  trail: string[]
  /** Groups that are open. */
  open: string[]
  /** Nodes that are hidden. */
  hidden: string[]
  /** Nodes that stay in the picture, whatever else it shows. */
  pinned: string[]
  /** What the platform is grouped by. Without it, the page chooses. */
  by: '' | 'REGION' | 'PLATFORM' | 'NAMESPACE' | 'DATABASE' | 'SCHEMA'
  /** A time in the past, or empty. */
  at: string
  /** Whether the picture compares that time with now. */
  compare: boolean
  /** Whether only flows of values are followed, for columns. */
  direct: boolean
  /** Whether the path of a column is shown to its ends, however long it is. */
  whole: boolean
  /** Whether the nodes that filters of the catalog hide are shown. */
  unimportant: boolean
  /** Whether the nodes that only dormant and one-off flows lead to are shown. */
  inactive: boolean
  /** Whether the edges and tagged nodes in which a probe has not seen the values are shown. */
  unseen: boolean
  /** Whether the path of a column shows what lies beyond table-level edges. */
  possible: boolean
  /** Whether other environments than production and that of the root are left out. */
  production: boolean
  /** Which side is shown as a table instead of the picture. */
  table: '' | 'up' | 'down'
  /** The change whose impact the table shows: its kind, the conditions of its rows, and the new type of a column. */
  change: string
  rows: string
  newType: string
  /** Whether that change is followed only into selected values. */
  selectOnly: boolean
  /** The name of the deadline that is shown instead of all else, or allDeadlines. */
  deadline: string
  /** The name of the report that is shown instead of all else, or firstReport. */
  report: string
  /** The kind and the owner of the rows of a report or of an impact, or empty for all. */
  kind: string
  owner: string
  /** The namespace of the rows of a report, or empty for all. */
  namespace: string
  /** The report's options, each as name=value. */
  options: string[]
  /** The key of the column that sorts the report, or empty for its own order. */
  sort: string
  descending: boolean
  /** What is asked about the selected node. */
  symptom: '' | 'LATE' | 'WRONG'
  /** The ID of the node whose page is shown instead of all else, the section that is open, and the filter of its columns. */
  about: string
  tab: string
  filter: string
  /** The line of a job's SQL that is marked. */
  line: string
  /** The tree that is browsed, and the folder in it. */
  browse: '' | 'DATASTORE' | 'PROCESS'
  folder: string[]
  /** The search whose results are shown, or everything. Kind and owner narrow it, as these do. */
  find: string
  tag: string
  unhealthy: boolean
  /** Whether the incidents are shown instead of all else. */
  incidents: boolean
  /** The state and the assignee of the incidents that are shown, or empty for all that are not resolved. */
  state: string
  assignee: string
  /** The database user whose reads are shown. */
  user: string
  /** How many days of reads or of resolved incidents are shown. */
  days: number
  /** The tab of the Operations view that is shown instead of all else. */
  operations: string
}

export const initial: View = {
  of: '', selected: '', process: '', up: 1, down: 1, grown: [], path: '', open: [], hidden: [], pinned: [], by: '', at: '', compare: false, direct: true, whole: false, table: '',
  unimportant: false, inactive: false, unseen: false, possible: false, production: false, change: 'DATA', rows: '', newType: '', selectOnly: false, deadline: '',
  columnUp: -1, columnDown: -1, unfolded: [], allLines: false, trail: [], report: '', kind: '', owner: '', options: [], sort: '', descending: false,
  symptom: '', about: '', tab: '', filter: '', line: '', browse: '', folder: [], find: '', tag: '', unhealthy: false, incidents: false,
  namespace: '', state: '', assignee: '', user: '', days: 7, operations: '',
}

/** The parts of an address that static files can't show. */
const needServer = ['at', 'compare', 'path', 'table', 'unhealthy']

function parse(search: string): View {
  const p = new URLSearchParams(search)
  const view = {...initial} as Record<string, unknown>
  for (const [key, standard] of Object.entries(initial)) {
    const text = p.get(key)
    if (text === null || isSite && needServer.includes(key)) continue
    view[key] = Array.isArray(standard) ? text.split(' ').filter(Boolean)
      : typeof standard === 'number' ? Math.min(1000, Math.max(0, Number(text) || 0))
      : typeof standard === 'boolean' ? text === 'true' : text
  }
  return view as unknown as View
}

/** The names by which links have referred to nodes, by their IDs. The address keeps them. */
export const linkedNames = new Map<string, string>()

export function address(view: View): string {
  const p = new URLSearchParams()
  for (const [key, value] of Object.entries(view)) {
    const standard = initial[key as keyof View]
    const name = key === 'of' || key === 'about' ? linkedNames.get(view[key]) : undefined
    if (String(value) !== String(standard)) p.set(key, name ?? (Array.isArray(value) ? value.join(' ') : String(value)))
  }
  const text = p.toString()
  return location.pathname + (text && '?' + text)
}

let current = parse(location.search)
const listeners = new Set<() => void>()

function changed(next: View) {
  current = next
  for (const l of listeners) l()
}

if (!isComponent) window.addEventListener('popstate', () => {
  changed(parse(location.search))
  restoreScroll()
})

/** Changes a view: that of the page, or that of a web component. */
export type Show = (change: Partial<View>) => void

/** Returns a view after a change. What belongs to the former selection is set back to the defaults. */
export function withChange(view: View, change: Partial<View>, defaults = initial): View {
  const {columnUp, columnDown, unfolded} = change.selected === undefined || change.selected === view.selected ? view : defaults
  const elsewhere = (['of', 'selected', 'process'] as const).some(key => change[key] !== undefined && change[key] !== view[key])
  return {...view, columnUp, columnDown, unfolded, symptom: elsewhere ? defaults.symptom : view.symptom, ...change}
}

/** Changes what the page shows. The browser's back button undoes it, unless replace is set. */
export function show(change: Partial<View>, replace = false) {
  const next = withChange(current, change)
  if (!replace) saveScroll()
  history[replace ? 'replaceState' : 'pushState'](replace ? history.state : null, '', address(next))
  changed(next)
}

/** Returns the view that compares a node as it was a second before a change with how it is now. */
export const changeView = (of: string, time: string): Partial<View> =>
  ({of, at: new Date(Date.parse(time) - 1000).toISOString().slice(0, 19) + 'Z', compare: true})

/** Shows the lineage of a node, and selects one of its columns if there is a second ID. */
export const showLineage = (of: string, column = '', replace = false) =>
  show({...initial, of, selected: column, pinned: current.pinned, at: current.at, compare: current.compare, direct: current.direct, unimportant: current.unimportant, unseen: current.unseen, production: current.production}, replace)

export const allDeadlines = '*'

export const showDeadlines = (deadline: string) => show({...initial, deadline})

export const firstReport = '*'

/** The Doubts view is listed among the reports, under this name. */
export const doubtsReport = 'doubts'

/** So are the reads of tagged data. */
export const readsReport = 'reads'

export const readsView = (table: string): Partial<View> => ({report: readsReport, selected: table})

/** The section of the impact view that plans a backfill. */
export const backfillTab = 'backfill'

/** Shows something new, and keeps nothing of the present view. */
export const showOnly = (view: Partial<View>, replace = false) => show({...initial, ...view}, replace)

/** Returns the address of what showOnly would show. */
export const addressOf = (view: Partial<View>): string => address({...initial, ...view})

export const everything = '*'

export const showReport = (report: string) => showOnly({report})

export const showPlatform = () => show({...initial, by: current.by})

export const useView = () => useSyncExternalStore(l => {
  listeners.add(l)
  return () => listeners.delete(l)
}, () => current)
