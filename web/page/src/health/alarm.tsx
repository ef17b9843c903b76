// The most urgent deadline, for the first page.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {DeadlineListDocument} from '../api/generated'
import {t} from '../messages'
import {shownName} from '../names'
import {allDeadlines, showDeadlines} from '../view'
import {refresh} from './problems'
import {alarming, nameOf} from './urgency'

/** Shows nothing only if all deadlines could be checked, and none is missed or at risk. */
export function Alarm(): ReactNode {
  const {data, error} = useApi(DeadlineListDocument, {}, {refresh})
  const isWhole = !error && (data?.deadlines.complete ?? true)
  const [first, ...others] = data ? alarming(data.deadlines) : []
  if (!first && isWhole) return null
  const further =
    others.length > 0
      ? t('otherAlarms', others.length)
      : first?.state !== 'UNKNOWN' && !isWhole && t('deadlinesUnchecked')
  return (
    <button className="problem" onClick={() => showDeadlines(first?.name ?? allDeadlines)}>
      {first && (
        <span>
          <b>{shownName({name: nameOf(first)})}</b> {first.reason}
        </span>
      )}{' '}
      {further && <span>{further}</span>}
    </button>
  )
}
