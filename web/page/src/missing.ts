import {isForbidden} from './api/client'
import type {DoubtFragment} from './api/generated'
import {countDoubts, groupByCause} from './doubts/causes'
import {t, term} from './messages'
import type {Note} from './state'

/** The state of a query, as useApi returns it. */
export interface Result {data?: {warning?: string} | undefined; error: Error | null; refetch: () => unknown}

/** The fields with which answers report what they lack. */
interface Completeness {complete?: boolean; truncated?: {reason: string} | null; gaps?: readonly {region: string; reason: string}[]; doubts?: readonly DoubtFragment[]}

/** The tag of a task that was not understood completely. */
export const incompleteTag = 'lineage-incomplete'

/** The kinds of doubts that the page shows in other ways. A picture has buttons where the lineage goes on. */
const shownOtherwise = ['GAP', 'CUT', 'DEPTH']

/** Returns one warning for the open doubts. It names the doubt or the cause if there is only one. */
function openNotes(doubts: DoubtFragment[]): Note[] {
  const causes = groupByCause(doubts.filter(d => !d.acceptance))
  const [first] = causes
  if (!first) return []
  const only = first.doubts.length > 1 ? t('causeCount', countDoubts(first.doubts), first.summary) : first.doubts[0]!.message
  return [{kind: 'cut', text: causes.length > 1 ? t('doubtCauses', causes.length) : t('doubt', only), causes}]
}

/** Returns one quiet line for the accepted doubts, with their reasons unless these are withheld. */
function acceptedNotes(doubts: DoubtFragment[]): Note[] {
  const causes = groupByCause(doubts.filter(d => d.acceptance))
  const accepted = causes.flatMap(c => c.doubts)
  if (accepted.length === 0) return []
  const reasons = [...new Set(accepted.flatMap(d => d.acceptance?.reason ?? []))].join(' · ')
  return [{kind: 'info', text: t('acceptedDoubts', countDoubts(accepted)) + (reasons && `: ${reasons}`), causes}]
}

/**
 * Lists what is missing from the results of queries: those that failed, regions that did not respond, answers that were cut, and doubts.
 * Whatever shows data must show these notes for all of its queries.
 */
export function missingFrom(...results: Result[]): Note[] {
  const notes = new Map<string, Note>()
  const doubts: DoubtFragment[] = []
  const retry = () => results.forEach(r => { if (r.error) r.refetch() })
  for (const {data, error} of results) {
    if (error && isForbidden(error)) notes.set('forbidden', {kind: 'gap', text: `${t('forbidden')} (${error.message})`})
    else if (error) notes.set('error', {kind: 'gap', text: t(data ? 'stale' : 'failed', error.message), action: retry})
    let hasGaps = false
    for (const field of Object.values(data ?? {})) {
      const {complete, truncated, gaps = [], doubts: own = []} = (field ?? {}) as Completeness
      for (const g of gaps) notes.set(`region ${g.region}`, {kind: 'gap', text: t('partial', g.region), title: g.reason})
      hasGaps ||= gaps.length > 0
      doubts.push(...own.filter(d => !shownOtherwise.includes(d.kind)))
      if (truncated || complete === false && gaps.length === 0) notes.set('cut', {kind: 'cut', text: t('truncated', term(truncated?.reason ?? 'LIMIT'))})
    }
    // Fields that have no gaps name the missing regions in a warning.
    if (data?.warning && !hasGaps) notes.set('warning', {kind: 'gap', text: data.warning})
  }
  return [...notes.values(), ...openNotes(doubts), ...acceptedNotes(doubts)]
}
