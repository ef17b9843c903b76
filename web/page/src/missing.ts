import {isForbidden} from './api/client'
import {t, term} from './messages'
import type {Note} from './state'

/** The state of a query, as useApi returns it. */
export interface Result {data?: {warning?: string} | undefined; error: Error | null; refetch: () => unknown}

/** A reason why an answer may be short or wrong. */
interface Doubt {kind: string; message: string; remedy: string}

/** The fields with which answers report what they lack. */
interface Completeness {complete?: boolean; truncated?: {reason: string} | null; gaps?: readonly {region: string; reason: string}[]; doubts?: readonly Doubt[]}

/** The tag of a task that was not understood completely. */
export const incompleteTag = 'lineage-incomplete'

/** The kinds of doubts that the page shows in other ways. A picture has buttons where the lineage goes on. */
const shownOtherwise = ['GAP', 'CUT', 'DEPTH']

/** How many doubts get a note of their own. */
const listedDoubts = 3

/** Returns the notes for some doubts. The last one has those beyond the first few in its tooltip. */
function doubtNotes(doubts: Doubt[]): Note[] {
  const notes = doubts.slice(0, listedDoubts).map((d): Note => ({kind: 'cut', text: t('doubt', d.message), title: d.remedy}))
  const more = doubts.slice(listedDoubts)
  return more.length === 0 ? notes : [...notes, {kind: 'cut', text: t('moreDoubts', more.length), title: more.map(d => d.message).join('\n')}]
}

/**
 * Lists what is missing from the results of queries: those that failed, regions that did not respond, answers that were cut, and doubts.
 * Whatever shows data must show these notes for all of its queries.
 */
export function missingFrom(...results: Result[]): Note[] {
  const notes = new Map<string, Note>()
  const doubts = new Map<string, Doubt>()
  const retry = () => results.forEach(r => { if (r.error) r.refetch() })
  for (const {data, error} of results) {
    if (error && isForbidden(error)) notes.set('forbidden', {kind: 'gap', text: `${t('forbidden')} (${error.message})`})
    else if (error) notes.set('error', {kind: 'gap', text: t(data ? 'stale' : 'failed', error.message), action: retry})
    if (data?.warning) notes.set('warning', {kind: 'gap', text: data.warning})
    for (const field of Object.values(data ?? {})) {
      const {complete, truncated, gaps = [], doubts: own = []} = (field ?? {}) as Completeness
      for (const g of gaps) notes.set(`region ${g.region}`, {kind: 'gap', text: t('gap', g.region, g.reason)})
      for (const d of own) if (!shownOtherwise.includes(d.kind)) doubts.set(d.message, d)
      if (truncated || complete === false && gaps.length === 0) notes.set('cut', {kind: 'cut', text: t('truncated', term(truncated?.reason ?? 'LIMIT'))})
    }
  }
  return [...notes.values(), ...doubtNotes([...doubts.values()])]
}
