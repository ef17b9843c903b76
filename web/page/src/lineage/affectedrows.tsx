// The nodes that a change affects in one way.
import type {ReactNode} from 'react'
import type {AffectedQuery} from '../api/generated'
import {Breakable} from '../breakable'
import {LineLink, Link} from '../link'
import {formatActivity, language, t} from '../messages'
import {columnName, shownName} from '../names'
import {Paged} from '../state'
import {useView} from '../view'
import {isActive} from './aside'
import {KindIcon} from './card'
import {NoticeMark} from './curation'
import type {Outcome} from './effects'
import {iconOf} from './graph'
import {Count} from '../outage'

export type Entry = AffectedQuery['impact']['affected'][number]

interface Props {
  outcome: Outcome
  list: Entry[]
  /** Returns what tells an entry from the others, apart from its name. */
  factsOf: (entry: Entry) => string
  hasOwners: boolean
}

/** A doubt that several rows have is written once above them, and they refer to it by its number. */
export function AffectedRows({outcome, list, factsOf, hasOwners}: Props): ReactNode {
  const {at} = useView()
  if (list.length === 0) return null
  const seen = new Set<string>()
  const repeated = [...new Set(list.flatMap(({doubt}) => (doubt && seen.size === seen.add(doubt).size ? doubt : [])))]
  const hasUsage = list.some(e => e.usage)
  const row = (e: Entry) => (
    <tr key={e.node.id} data-node={e.node.id}>
      <td>
        <Link
          className="subject"
          title={columnName(e.node.name, 'path' in e.node ? e.node.path : null)}
          to={at ? {of: e.node.id, at} : {about: e.node.id}}
        >
          <KindIcon kind={iconOf(e.node)} size={13} /> <Breakable text={shownName(e.node)} />
          <NoticeMark notices={e.node.notices} />
        </Link>
        {e.priority && <b> · {e.priority}</b>}
        <div className="quiet">{factsOf(e)}</div>
      </td>
      <td>
        <Reason entry={e} />
        {e.doubt && (
          <div className="warning" title={e.doubt}>
            {repeated.includes(e.doubt) ? t('seeDoubt', repeated.indexOf(e.doubt) + 1) : t('inDoubt', e.doubt)}
          </div>
        )}
      </td>
      {hasOwners && <td>{e.owners.join(', ') || <span className="quiet">{t('noOwner')}</span>}</td>}
      <td className="number">{e.distance}</td>
      {hasUsage && (
        <td className="number">
          {e.usage ? (
            <>
              {e.usage.reads.toLocaleString(language)} <small>{t('inLoggedDays', e.usage.loggedDays)}</small>
            </>
          ) : (
            <small>{t('noLog')}</small>
          )}
        </td>
      )}
    </tr>
  )
  return (
    <section className={`outcome is-${outcome}`} aria-label={t(`outcome ${outcome}`)}>
      <h2>
        {t(`outcome ${outcome}`)} <Count of={list.length} />
      </h2>
      {repeated.map((doubt, i) => (
        <p key={doubt} className="warning">{`${t('seeDoubt', i + 1)}: ${doubt}`}</p>
      ))}
      <Paged list={list}>
        {shown => (
          <table className="stacking">
            <thead>
              <tr>
                <th className="name">{t('name')}</th>
                <th>{t('because')}</th>
                {hasOwners && <th className="owner">{t('owner')}</th>}
                <th className="number">{t('distance')}</th>
                {hasUsage && <th className="number reads">{t('queries')}</th>}
              </tr>
            </thead>
            <tbody>{shown.map(row)}</tbody>
          </table>
        )}
      </Paged>
    </section>
  )
}

function Reason({entry: e}: {entry: Entry}) {
  const {process} = e
  // The job is what must be edited, and its owners may be others than those of the table.
  const editors = process && process.owners.join() !== e.owners.join() ? process.owners : []
  return (
    <>
      {e.reason}
      {!isActive(e) && <div className="quiet">{formatActivity(e)}</div>}
      {e.columns.length > 0 && (
        <div className="quiet">{`${t('columns')}: ${e.columns.map(c => c.path).join(', ')}`}</div>
      )}
      {process && (
        <Paged list={e.lines} size={5}>
          {lines =>
            lines.map(({number, text}) => (
              <div key={number} className="quoted">
                <LineLink job={process} line={number} /> <code>{text}</code>
              </div>
            ))
          }
        </Paged>
      )}
      {process && (e.effect === 'BREAKS' || editors.length > 0) && (
        <div className="quiet">
          <Link to={{about: process.id}}>{process.name}</Link>
          {editors.length > 0 && ` · ${t('owner')}: ${editors.join(', ')}`}
        </div>
      )}
    </>
  )
}
