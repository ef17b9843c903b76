// How certain it is that the values of a node arrive in a dashboard, a page or an endpoint.
import type {DestinationFragment, DestinationsQuery, ProbeVerdict} from '../api/generated'
import {groupBy} from '../groupby'
import {isColumn} from './graph'
import {trace} from './possible'

type Lineage = DestinationsQuery['lineage']

export interface Destination {
  store: DestinationFragment
  /** What is possible lies beyond a table-level edge, and what is unseen beyond one in which a probe found no values. */
  certainty: 'traced' | 'possible' | 'unseen'
  /** The verdict on the edges into it, if a probe has examined them. */
  probe: ProbeVerdict | undefined
}

const storesOf = ({nodes}: Lineage): Map<string, DestinationFragment> =>
  new Map(
    nodes.flatMap(({node}) =>
      node.__typename === 'Process' ? [] : [[node.id, node.__typename === 'Column' ? node.dataStore : node] as const],
    ),
  )

/** Returns the data stores downstream of a root, by name. `seen` is the answer without the unseen edges. */
export function destinationsOf(root: string, seen: Lineage, all: Lineage): Destination[] {
  const stores = new Map([...storesOf(all), ...storesOf(seen)])
  const storeIds = (ids: Iterable<string>) => new Set([...ids].map(id => stores.get(id)?.id))
  const reached = storeIds(storesOf(seen).keys())
  const traced = isColumn(root) ? storeIds(trace(seen, root, 'downstream').hops.keys()) : reached
  const into = groupBy(all.edges, e => stores.get(e.to)?.id)

  const distinct = new Map([...stores.values()].map(store => [store.id, store]))
  distinct.delete(stores.get(root)?.id ?? root)
  const list = [...distinct.values()].map((store): Destination => {
    const certainty = traced.has(store.id) ? 'traced' : reached.has(store.id) ? 'possible' : 'unseen'
    // What a probe has seen beyond a guess is no verdict on the root. Of the others, UNDECIDED claims less.
    const verdicts = ({traced: ['SEEN'], possible: [], unseen: ['UNDECIDED', 'NOT_SEEN']} as const)[certainty]
    return {store, certainty, probe: verdicts.find(verdict => into.get(store.id)?.some(e => e.probe === verdict))}
  })
  return list.sort((a, b) => a.store.name.localeCompare(b.store.name))
}
