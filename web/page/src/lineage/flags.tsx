// Readers' claims that a flow is wrong or missing, and the editors' decisions.
import {Flag as FlagIcon} from 'lucide-react'
import {useState, type FormEvent} from 'react'
import {request, useApi} from '../api/client'
import {
  FlagFlowDocument,
  FlagsDocument,
  ResolveFlagDocument,
  type DetailsQuery,
  type FlagFlowMutationVariables,
  type FlagsQuery,
  type FlowFlagKind,
} from '../api/generated'
import {useChange} from '../health/change'
import {formatTime, t} from '../messages'
import {missingFrom} from '../missing'
import {columnName} from '../names'
import {Notes} from '../state'
import {awaitTags} from '../tagsettings'
import {FormButtons, NewSource, PresentSource} from './fields'

type Details = NonNullable<DetailsQuery['node']>
type Flag = FlagsQuery['flowFlags'][number]

/** Lists the open flags on flows into a data store or a column. The server must have a catalog. */
export function OpenFlags({node}: {node: Details}) {
  const column = node.__typename === 'Column' ? node : undefined
  const result = useApi(FlagsDocument, {of: {id: column?.dataStore.id ?? node.id}})
  const flags = result.data?.flowFlags.filter(f => !column || f.toColumn === column.path) ?? []
  const notes = missingFrom(result)
  const change = useChange()
  const resolve = ({number}: Flag, accept: boolean) =>
    change.send(() => request(ResolveFlagDocument, {number, accept}).then(() => awaitTags(node.id)))
  if (flags.length === 0 && notes.length === 0) return null
  return (
    <section className="flags" aria-label={t('openFlags')}>
      <h2>{t('openFlags')}</h2>
      <Notes notes={notes} />
      {flags.map(f => (
        <div key={f.number} className="notice">
          <b>{claimOf(f, !column)}</b>
          {f.why && <p>{f.why}</p>}
          <small>{`${f.who} · ${formatTime(f.at)}`}</small>
          <div className="links">
            <button
              className="link"
              disabled={change.pending}
              title={t(f.from ? `accept ${f.kind}` : 'acceptOnly')}
              onClick={() => resolve(f, true)}
            >
              {t('accept')}
            </button>
            <button className="link" disabled={change.pending} onClick={() => resolve(f, false)}>
              {t('reject')}
            </button>
          </div>
        </div>
      ))}
      {change.failure}
    </section>
  )
}

function claimOf(f: Flag, withColumn: boolean): string {
  const source = f.from && columnName(f.from.name, f.fromColumn)
  const claim = source ? t(`flagged ${f.kind}`, source) : t('flag MISSING')
  return withColumn && f.toColumn ? `${claim} (${f.toColumn})` : claim
}

/** The button and the form with which a reader flags a flow into a data store or a column. */
export function NewFlag({node}: {node: Details}) {
  const [state, setState] = useState<'closed' | 'open' | 'sent'>('closed')
  const change = useChange()
  const save = (flag: FlagFlowMutationVariables) =>
    change.send(() => request(FlagFlowDocument, flag).then(() => setState('sent')))
  return (
    <section className="declarations">
      {state === 'open' ? (
        <>
          <FlagForm node={node} busy={change.pending} save={save} cancel={() => setState('closed')} />
          {change.failure}
        </>
      ) : (
        <button className="link" onClick={() => setState('open')}>
          <FlagIcon size={12} aria-hidden="true" /> {t('flagFlow')}
        </button>
      )}
      <p className="quiet" role="status">
        {state === 'sent' && t('flagSent')}
      </p>
    </section>
  )
}

interface FormProps {
  node: Details
  busy: boolean
  save: (flag: FlagFlowMutationVariables) => void
  cancel: () => void
}

function FlagForm({node, busy, save, cancel}: FormProps) {
  const [kind, setKind] = useState<FlowFlagKind>('WRONG')
  const submit = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const {from, why} = Object.fromEntries(new FormData(e.currentTarget)) as Record<string, string>
    save({kind, from: from ? {id: from} : null, to: {id: node.id}, why: why || null})
  }
  return (
    <form onSubmit={submit}>
      <label>
        {t('flagKind')}
        <select autoFocus value={kind} onChange={e => setKind(e.target.value as FlowFlagKind)}>
          <option value="WRONG">{t('flag WRONG')}</option>
          <option value="MISSING">{t('flag MISSING')}</option>
        </select>
      </label>
      {kind === 'WRONG' ? <PresentSource node={node} /> : <NewSource node={node} optional />}
      <label>
        {t(kind === 'WRONG' ? 'why' : 'because')} <input name="why" required={kind === 'MISSING'} />
      </label>
      <FormButtons label={t('sendFlag')} busy={busy} cancel={cancel} />
    </form>
  )
}
