// Groups the doubts of an answer by cause.
import type {DoubtCauseFragment, DoubtFragment} from '../api/generated'
import {groupBy} from '../groupby'

export interface Cause extends DoubtCauseFragment {
  doubts: DoubtFragment[]
}

/**
 * Returns the causes in rank order. The doubts can come from several answers, so a repeated doubt is listed once, and
 * a cause takes its best rank.
 */
export function groupByCause(doubts: readonly DoubtFragment[]): Cause[] {
  const ranked = doubts.toSorted((a, b) => a.rank - b.rank)
  return [...groupBy(ranked, d => d.cause.id).values()].map(group => ({
    ...group[0]!.cause,
    // The remedy of a doubt can be more specific, such as the exact command to run.
    ...(group.every(d => d.remedy === group[0]!.remedy) && {remedy: group[0]!.remedy}),
    doubts: [...new Map(group.map(d => [d.message, d])).values()],
  }))
}

/** Counts doubts as the Doubts view does: several messages about one file are one doubt. */
export const countDoubts = (doubts: readonly DoubtFragment[]): number => new Set(doubts.map(d => d.stableId)).size
