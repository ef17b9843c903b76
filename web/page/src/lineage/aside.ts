// Finds what a picture sets aside: nodes that only dormant and one-off flows lead to, and other environments.
import type {Activity, ProbeVerdict} from '../api/generated'

/** Whether a flow still runs, and its last run if it does not. */
export interface Recurrence {
  activity: Activity
  lastRunAt: string | null
}

type Edge = Recurrence & {from: string; to: string}

/** The flows around some nodes, by data store or by column. */
export interface Flows<E extends Edge> {
  edges: readonly E[]
  starts: Iterable<string>
  /** Returns the data store of a column, and any other node itself. */
  storeOf: (id: string) => string
}

export const isActive = ({activity}: {activity: Activity}): boolean => activity === 'ACTIVE'

/** An edge or a tag. */
export interface Probed {
  probe: ProbeVerdict | null
}

/** Reports whether a probe has looked for the values without finding them. */
export const isUnseen = ({probe}: Probed): boolean => probe === 'NOT_SEEN' || probe === 'UNDECIDED'

/**
 * Returns the nodes upstream and downstream of the starts along the edges that pass a test. A
 * column also continues by the flows of its data store as a whole, and a data store by those of all its columns.
 */
export function follow<E extends Edge>(flows: Flows<E>, passes: (edge: E) => boolean): Set<string> {
  const {edges, starts, storeOf} = flows
  const found = new Set(starts)
  for (const [near, far] of [
    ['from', 'to'],
    ['to', 'from'],
  ] as const) {
    const byStore = new Map<string, E[]>()
    for (const e of edges.filter(passes)) {
      const list = byStore.get(storeOf(e[near]))
      if (list) list.push(e)
      else byStore.set(storeOf(e[near]), [e])
    }
    const visited = new Set(starts)
    for (const id of visited) {
      const store = storeOf(id)
      for (const e of byStore.get(store) ?? []) {
        if (id !== store && e[near] !== id && e[near] !== store) continue
        visited.add(e[far])
        found.add(e[near]).add(e[far])
      }
    }
  }
  return found
}

/** Returns the data stores that only inactive flows lead to, each with the one of these that has run last. */
export function fadedStores<E extends Edge>(flows: Flows<E>): Map<string, Recurrence> {
  const faded = new Map<string, Recurrence>()
  const inactive = flows.edges.filter(e => !isActive(e))
  if (inactive.length === 0) return faded
  const stores = (ids: Set<string>) => new Set([...ids].map(flows.storeOf))
  const [all, active] = [stores(follow(flows, () => true)), stores(follow(flows, isActive))]
  const neighbours = new Map([...all].map(id => [id, new Set<string>()]))
  for (const e of flows.edges.filter(isActive)) {
    neighbours.get(flows.storeOf(e.from))?.add(flows.storeOf(e.to))
    neighbours.get(flows.storeOf(e.to))?.add(flows.storeOf(e.from))
  }

  // The ends of inactive flows come first, and pass their flow on to what lies behind them.
  const mark = (id: string, {activity, lastRunAt}: Recurrence) => {
    if (all.has(id) && !active.has(id) && !faded.has(id)) faded.set(id, {activity, lastRunAt})
  }
  for (const e of inactive.toSorted((a, b) => (b.lastRunAt ?? '').localeCompare(a.lastRunAt ?? ''))) {
    for (const end of [e.from, e.to]) mark(flows.storeOf(end), e)
  }
  for (const [id, flow] of faded) for (const next of neighbours.get(id)!) mark(next, flow)
  return faded
}

/** Returns some nodes, and those that can only be reached through them. */
export function withAllBehind<E extends Edge>(flows: Flows<E>, isOut: (id: string) => boolean): Set<string> {
  const out = new Set(flows.edges.flatMap(e => [e.from, e.to]).filter(isOut))
  if (out.size === 0) return out
  const kept = follow(flows, e => !out.has(e.from) && !out.has(e.to))
  return new Set([...out, ...follow(flows, () => true)].filter(id => !kept.has(id)))
}
