// The statements with which endpoints and jobs need tables.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {NeedsDocument, type NeedDetailsFragment} from '../api/generated'
import {Breakable} from '../breakable'
import {Link} from '../link'
import {formatTime, language, t} from '../messages'
import {missingFrom} from '../missing'
import {Notes, Paged} from '../state'

/** A statement up to this length is not folded. */
const shortStatement = 160

export function Statement({need: {statement}}: {need: NeedDetailsFragment}): ReactNode {
  if (!statement) return null
  if (statement.length <= shortStatement) return <code>{statement}</code>
  return (
    <details>
      <summary>{t('statement')}</summary>
      <code>{statement}</code>
    </details>
  )
}

export function NeedUsage({need}: {need: NeedDetailsFragment}): ReactNode {
  const perDay = need.callsPerDay?.toLocaleString(language, {maximumSignificantDigits: 2})
  const rate = perDay && (need.observedDays ? t('callsPerDay', perDay, need.observedDays) : t('runsPerDay', perDay))
  const parts = [
    rate,
    need.lastUsedAt && t('lastUsed', formatTime(need.lastUsedAt)),
    need.version && t('inVersion', need.version),
  ].filter(Boolean)
  return parts.length > 0 && <div className="quiet">{parts.join(' · ')}</div>
}

interface Row extends NeedDetailsFragment {
  /** The node at the other end. */
  other: {id: string; name: string} | null
}

export function NeedList({list}: {list: Row[]}): ReactNode {
  return (
    <Paged list={list} size={5}>
      {shown =>
        shown.map((need, i) => (
          <div key={i} className="need">
            {need.other && (
              <Link to={{about: need.other.id}}>
                <Breakable text={need.other.name} />
              </Link>
            )}
            {need.kind === 'TASK' && need.name && ` · ${need.name}`}
            <div className="quoted">
              <Statement need={need} />
            </div>
            <NeedUsage need={need} />
            {need.doubt && <div className="warning">{t('inDoubt', need.doubt)}</div>}
          </div>
        ))
      }
    </Paged>
  )
}

/** The tables of an endpoint, also those from which no value reaches its answer. */
export function NeededTables({id}: {id: string}): ReactNode {
  const result = useApi(NeedsDocument, {of: {id}})
  const list = result.data?.needs.needs.map(need => ({...need, other: need.dataStore})) ?? []
  const notes = missingFrom(result)
  if (list.length + notes.length === 0) return null
  return (
    <section className="usage" aria-label={t('neededTables')}>
      <h2>{t('neededTables')}</h2>
      <Notes notes={notes} />
      <NeedList list={list} />
    </section>
  )
}
