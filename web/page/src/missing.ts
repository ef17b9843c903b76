import {isForbidden} from './api/client'
import {t, term} from './messages'
import type {Note} from './state'

/** The state of a query, as useApi returns it. */
export interface Result {data?: {warning?: string} | undefined; error: Error | null; refetch: () => unknown}

/** The fields with which answers report what they lack. */
interface Completeness {complete?: boolean; truncated?: {reason: string} | null; gaps?: readonly {region: string; reason: string}[]}

/** The edges of a lineage, with the tags of the processes that make them. */
interface Edges {edges?: readonly {sources?: readonly {process?: {name: string; tags?: readonly {name: string}[]} | null}[]}[]}

/** The tag of a task that was not understood completely. */
export const incompleteTag = 'lineage-incomplete'

/** Returns the names of the tasks behind some edges that were not understood completely. */
function incompleteTasks({edges = []}: Edges): string[] {
  const processes = edges.flatMap(e => e.sources ?? []).map(s => s.process)
  return [...new Set(processes.flatMap(p => (p?.tags?.some(tag => tag.name === incompleteTag) ? [p.name] : [])))].sort()
}

/**
 * Lists what is missing from the results of queries: those that failed, regions that did not respond, and answers that were cut.
 * Whatever shows data must show these notes for all of its queries.
 */
export function missingFrom(...results: Result[]): Note[] {
  const notes = new Map<string, Note>()
  const retry = () => results.forEach(r => { if (r.error) r.refetch() })
  for (const {data, error} of results) {
    if (error && isForbidden(error)) notes.set('forbidden', {kind: 'gap', text: `${t('forbidden')} (${error.message})`})
    else if (error) notes.set('error', {kind: 'gap', text: t(data ? 'stale' : 'failed', error.message), action: retry})
    if (data?.warning) notes.set('warning', {kind: 'gap', text: data.warning})
    for (const field of Object.values(data ?? {})) {
      const {complete, truncated, gaps = []} = (field ?? {}) as Completeness
      for (const g of gaps) notes.set(`region ${g.region}`, {kind: 'gap', text: t('gap', g.region, g.reason)})
      const tasks = incompleteTasks((field ?? {}) as Edges)
      const named = tasks.slice(0, 3).join(', ') + (tasks.length > 3 ? ' …' : '')
      if (tasks.length > 0) notes.set('tasks', {kind: 'cut', text: t('incompleteTasks', named)})
      if (truncated || complete === false && gaps.length === 0) notes.set('cut', {kind: 'cut', text: t('truncated', term(truncated?.reason ?? 'LIMIT'))})
    }
  }
  return [...notes.values()]
}
