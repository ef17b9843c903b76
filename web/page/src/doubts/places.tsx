// The places where a cause occurs, with the controls to accept and reopen their doubts.
import {useState, type FormEvent, type ReactNode} from 'react'
import {request} from '../api/client'
import {AcceptDoubtsDocument, ReopenDoubtsDocument, type DoubtCausesQuery} from '../api/generated'
import {useChange} from '../health/change'
import {FormButtons} from '../lineage/fields'
import {formatTime, t} from '../messages'
import {word} from './words'

export type RankedCause = DoubtCausesQuery['doubtCauses']['causes'][number]
type Place = RankedCause['places'][number]

const maxTables = 5

export function PlaceItem({place, summary, canAccept}: {place: Place; summary: string; canAccept: boolean}): ReactNode {
  const {label, reason, file, tables, acceptance} = place
  const names = tables.slice(0, maxTables)
  if (tables.length > maxTables) names.push(t('moreProblems', tables.length - maxTables))
  return (
    <li>
      <div className="place">
        <code>{label}</code> <small>{file?.source}</small>
        {reason !== summary && <p className="quiet">{reason}</p>}
        {names.length > 0 && <p className="quiet">{word('tables', names.join(', '))}</p>}
        {place.acceptanceExpired && <p className="warning">{word('expired')}</p>}
        {acceptance && (
          <p>
            {word('accepted', acceptance.reason ?? '')}{' '}
            <small>{[acceptance.by, acceptance.at && formatTime(acceptance.at)].filter(Boolean).join(' · ')}</small>
          </p>
        )}
        {acceptance?.source && <p className="quiet">{word('inSource', acceptance.source)}</p>}
      </div>
      {!acceptance && canAccept && <Accept places={[place]} label={t('accept')} />}
      {acceptance && !acceptance.source && <Reopen id={place.stableId} />}
    </li>
  )
}

export function Accept({places, label}: {places: Place[]; label: string}): ReactNode {
  // The list can refresh while the form is open. Only the places that the editor saw are accepted.
  const [reviewed, setReviewed] = useState<Place[]>()
  if (reviewed) return <AcceptForm places={reviewed} close={() => setReviewed(undefined)} />
  return (
    <button className="action" onClick={() => setReviewed(places)}>
      {label}
    </button>
  )
}

function AcceptForm({places, close}: {places: Place[]; close: () => void}) {
  const change = useChange()
  const submit = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const reason = String(new FormData(e.currentTarget).get('reason')).trim()
    const doubts = places.map(({stableId, checksum}) => ({stableId, checksum}))
    change.send(() => request(AcceptDoubtsDocument, {doubts, reason}).then(close))
  }
  return (
    <div className="declarations">
      <form onSubmit={submit}>
        <label>
          {t('because')} <input name="reason" autoFocus required pattern=".*\S.*" maxLength={500} />
        </label>
        <p className="quiet">{word('acceptHint')}</p>
        <FormButtons
          label={places.length > 1 ? word('acceptAll', places.length) : t('accept')}
          busy={change.pending}
          cancel={close}
        />
      </form>
      {change.failure}
    </div>
  )
}

function Reopen({id}: {id: string}) {
  const change = useChange()
  const reopen = () => change.send(() => request(ReopenDoubtsDocument, {stableIds: [id]}))
  return (
    <>
      <button className="action" disabled={change.pending} onClick={reopen}>
        {word('reopen')}
      </button>
      {change.failure}
    </>
  )
}
