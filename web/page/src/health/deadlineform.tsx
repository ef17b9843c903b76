// Sets, changes or removes the deadline of a node.
import {useState, type FormEvent, type ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {DeadlineListDocument, RemoveDeadlineDocument, SetDeadlineDocument} from '../api/generated'
import {t, timeZone} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'
import {useChange} from './change'
import {nameOfDeadline} from './format'
import {word} from './words'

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
  const isCron = own?.at?.includes(' ')
  return (
    <>
      <form key={own?.name} onSubmit={submit}>
        <label>
          {t('deadline')} <input type={isCron ? 'text' : 'time'} name="at" defaultValue={own?.at ?? ''} />
        </label>
        <label>
          {t('timeZone')} <input name="timeZone" defaultValue={own?.timeZone ?? timeZone} required />
        </label>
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
