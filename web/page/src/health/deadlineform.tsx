// Sets, changes or removes the deadline of a node.
import {useState, type FormEvent, type ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {DeadlineListDocument, RemoveDeadlineDocument, SetDeadlineDocument} from '../api/generated'
import {formatClock, t, timeZone} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'
import {useChange} from './change'
import {nameOfDeadline} from './format'
import {word} from './words'
import {nextTime} from './zone'

interface Props {
  node: {id: string; name: string}
  /** Which of the node's deadlines is edited. By default, it is the first. */
  name?: string
  /** Is called with the name of the deadline that was set, or with null if it was removed. */
  done?: (name: string | null) => void
}

export function DeadlineForm({node, name: wanted, done}: Props): ReactNode {
  const result = useApi(DeadlineListDocument, wanted ? {name: wanted} : {through: {id: node.id}})
  const [removing, setRemoving] = useState(false)
  const change = useChange()
  if (!result.data) return <Notes notes={missingFrom(result)} busy={result.isLoading} />

  // A deadline from a task definition has the task's name, and is overridden by one with a name of its own.
  const own = result.data.deadlines.deadlines.find(d => d.node.id === node.id)
  const isInCatalog = own !== undefined && (own.declared || own.name !== node.name)
  const name = isInCatalog ? own.name : nameOfDeadline(node.name, node.id)
  const submit = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const form = new FormData(e.currentTarget)
    const text = (field: string) => form.get(field) as string
    const fields = {at: text('at') || null, timeZone: text('timeZone'), priority: text('priority'), why: text('why')}
    change.send(() => request(SetDeadlineDocument, {name, of: {id: node.id}, ...fields}).then(() => done?.(name)))
  }
  const remove = () =>
    change.send(() =>
      request(RemoveDeadlineDocument, {name}).then(() => {
        setRemoving(false)
        done?.(null)
      }),
    )
  return (
    <>
      <form key={own?.name} onSubmit={submit}>
        <TimeFields at={own?.at ?? ''} zone={own?.timeZone ?? timeZone} />
        <label>
          {t('priority')}{' '}
          <select name="priority" defaultValue={own?.priority ?? 'P2'}>
            {[...new Set(['P0', 'P1', 'P2', 'P3', own?.priority ?? 'P2'])].map(p => (
              <option key={p}>{p}</option>
            ))}
          </select>
        </label>
        <label>
          {word('whyItMatters')} <input name="why" defaultValue={own?.why ?? ''} />
        </label>
        <button className="action" disabled={change.pending}>
          {t('markCore')}
        </button>
        {isInCatalog && (
          <button type="button" className="action" onClick={() => setRemoving(!removing)}>
            {removing ? t('cancel') : word('remove')}
          </button>
        )}
        {removing && (
          <button type="button" className="action danger" disabled={change.pending} onClick={remove}>
            {word('removeForGood')}
          </button>
        )}
      </form>
      {change.failure}
    </>
  )
}

/** Asks for a time and its zone. The page shows all times in the reader's zone, so this one is converted too. */
function TimeFields(saved: {at: string; zone: string}): ReactNode {
  const [at, setAt] = useState(saved.at)
  const [zone, setZone] = useState(saved.zone)
  const [now] = useState(Date.now)
  const next = zone === timeZone ? null : nextTime(at, zone, now)
  const isCron = saved.at.includes(' ')
  return (
    <>
      <label>
        {t('deadline')}{' '}
        <input type={isCron ? 'text' : 'time'} name="at" value={at} onChange={e => setAt(e.target.value)} />
      </label>
      <label>
        {t('timeZone')} <input name="timeZone" value={zone} onChange={e => setZone(e.target.value)} required />
      </label>
      {next !== null && <output className="quiet">{word('nextDue', formatClock(next), timeZone)}</output>}
    </>
  )
}
