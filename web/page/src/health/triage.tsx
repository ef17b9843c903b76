// Acknowledging, assigning and muting an incident, and the record of who did so.
import {useState, type FormEvent, type ReactNode} from 'react'
import {request} from '../api/client'
import {
  AcknowledgeIncidentDocument,
  AssignIncidentDocument,
  MuteIncidentDocument,
  type IncidentsQuery,
} from '../api/generated'
import {localInput, Time} from '../datatable'
import {formatTime} from '../messages'
import {useChange} from './change'
import {word} from './words'

export type Incident = IncidentsQuery['incidents']['nodes'][number]
type Verb = 'acknowledge' | 'assign' | 'mute'

const hour = 3_600_000
const muteHours = [1, 4, 24, 168]

export function Triage({incident: {id: incident, acknowledgement, assignee, mute}}: {incident: Incident}): ReactNode {
  const [verb, setVerb] = useState<Verb | null>(null)
  const change = useChange()
  const send = (mutation: () => Promise<unknown>) => change.send(() => mutation().then(() => setVerb(null)))
  const acknowledge = (acknowledged: boolean, note: string | null) =>
    send(() => request(AcknowledgeIncidentDocument, {incident, acknowledged, note}))
  const assign = (to: string | null, note: string | null) =>
    send(() => request(AssignIncidentDocument, {incident, to, note}))
  const muteUntil = (until: string | null, note: string | null) =>
    send(() => request(MuteIncidentDocument, {incident, until, note}))

  const submit = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const form = new FormData(e.currentTarget)
    const text = (field: string) => (form.get(field) as string | null)?.trim() || null
    if (verb === 'acknowledge') acknowledge(true, text('note'))
    else if (verb === 'assign') assign(text('to'), text('note'))
    else muteUntil(new Date(text('until') ?? Date.now() + Number(text('hours')) * hour).toISOString(), text('note'))
  }
  const opener = (name: Verb) => (
    <button className="action" aria-expanded={verb === name} onClick={() => setVerb(verb === name ? null : name)}>
      {word(name)}
    </button>
  )
  const undoer = (text: string, undo: () => void) => (
    <button className="action" disabled={change.pending} onClick={undo}>
      {text}
    </button>
  )
  return (
    <>
      <div className="triage">
        {acknowledgement ? undoer(word('unacknowledge'), () => acknowledge(false, null)) : opener('acknowledge')}
        {opener('assign')}
        {assignee && undoer(word('unassign'), () => assign(null, null))}
        {mute ? undoer(word('unmute'), () => muteUntil(null, null)) : opener('mute')}
      </div>
      {verb && (
        <form key={verb} className="controls" aria-label={word(verb)} onSubmit={submit}>
          {verb === 'assign' && (
            <label>
              {word('assignee')} <input name="to" defaultValue={assignee ?? ''} pattern=".*\S.*" required autoFocus />
            </label>
          )}
          {verb === 'mute' && <MuteEnd />}
          <label>
            {word('note')} <input name="note" size={36} autoFocus={verb === 'acknowledge'} />
          </label>
          <button className="action" disabled={change.pending}>
            {word('save')}
          </button>
        </form>
      )}
      {change.error && (
        <p className="problem" role="alert">
          {change.error.message}
        </p>
      )}
    </>
  )
}

function MuteEnd(): ReactNode {
  const [hours, setHours] = useState('1')
  const [now] = useState(Date.now)
  return (
    <>
      <label>
        {word('muteFor')}
        <select name="hours" value={hours} onChange={e => setHours(e.target.value)} autoFocus>
          {muteHours.map(n => (
            <option key={n} value={n}>
              {n < 24 ? word('hours', n) : word('days', n / 24)}
            </option>
          ))}
          <option value="">{word('otherTime')}</option>
        </select>
      </label>
      {!hours && (
        <label>
          {word('until')} <input type="datetime-local" name="until" min={localInput(now)} required />
        </label>
      )}
    </>
  )
}

function describe({kind, assignee, until}: Incident['actions'][number]): string {
  if (kind === 'ASSIGN') return word('assignedTo', assignee ?? '')
  return kind === 'MUTE' ? word('mutedUntil', formatTime(until!)) : word(kind)
}

export function Actions({actions}: {actions: Incident['actions']}): ReactNode {
  if (actions.length === 0) return null
  return (
    <details>
      <summary>{word('actions', actions.length)}</summary>
      <ul>
        {actions.map((action, i) => (
          <li key={i}>
            <span className="quiet">
              <Time at={action.at} /> · {action.who} ·
            </span>{' '}
            {describe(action)}
            {action.note && `: ${action.note}`}
          </li>
        ))}
      </ul>
    </details>
  )
}
