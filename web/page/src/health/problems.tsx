// What is wrong with the nodes of a picture.
import {OctagonAlert} from 'lucide-react'
import {useMemo} from 'react'
import {useApi} from '../api/client'
import {DeadlineListDocument, HealthDocument, type DeadlineListQuery, type ProblemFragment} from '../api/generated'
import type {Card, Picture} from '../lineage/model'
import type {Result} from '../missing'
import type {View} from '../view'
import {alarming} from './urgency'

/** Returns the time that a view shows, or null for the present. */
export const timeOf = (view: View): string | null => (view.compare ? null : view.at || null)

export const sentenceOf = (p: ProblemFragment): string => `${p.node.name}: ${p.evidence}`

/** How often problems and deadlines are read again, in milliseconds. */
export const refresh = 30_000

const nodesOf = (card: Card): string[] => (card.kind === 'GROUP' ? card.rows.map(r => r.id) : [card.id])

/** Returns the deadlines that need attention, at a time or else now. */
export function useRisks(at: string | null): Risk[] {
  const answer = useApi(DeadlineListDocument, at ? {at} : {}, {refresh}).data?.deadlines
  return useMemo(() => (answer ? alarming(answer) : []), [answer])
}

type Risk = DeadlineListQuery['deadlines']['deadlines'][number]

/** Returns a picture whose cards have their problems, and the query that has found them. */
export function useProblems(picture: Picture, view: View): [Picture, Result] {
  const of = picture.cards.flatMap(nodesOf).sort()
  const result = useApi(HealthDocument, {of, at: timeOf(view)}, {enabled: of.length > 0, keep: true, refresh})
  const unhealthy = result.data?.health.unhealthy
  const risks = useRisks(timeOf(view))
  const marked = useMemo(() => {
    const byId = new Map(unhealthy?.map(n => [n.id, n.problems.map(sentenceOf)]))
    for (const {node, reason} of risks) byId.set(node.id, [...(byId.get(node.id) ?? []), `${node.name} ${reason}`])
    const cards = picture.cards.map(card => {
      const problems = nodesOf(card).flatMap(id => byId.get(id) ?? [])
      return problems.length > 0 ? {...card, problems} : card
    })
    return cards.some(c => c.problems) ? {...picture, cards} : picture
  }, [picture, unhealthy, risks])
  return [marked, result]
}

/** Marks a card whose node has problems. */
export function ProblemMark({problems = []}: {problems?: readonly string[]}) {
  if (problems.length === 0) return null
  const text = problems.join('\n')
  return (
    <span className="problem-mark" role="img" title={text} aria-label={text}>
      <OctagonAlert size={15} aria-hidden="true" />
    </span>
  )
}
