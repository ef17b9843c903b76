// Retraction. Only the selection of a preview that the editor has confirmed can be applied.
import {useMutation} from '@tanstack/react-query'
import {useState, type FormEvent, type ReactNode} from 'react'
import {queries, request, useApi} from '../api/client'
import {
  RegionNamesDocument,
  RetractDocument,
  type RetractMutation,
  type RetractMutationVariables,
} from '../api/generated'
import {DataTable, localInput, Status, Time} from '../datatable'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {Loading, Notes} from '../state'
import {word} from './words'

type Retraction = RetractMutation['retract']

const hour = 3_600_000

export function Retract(): ReactNode {
  const regions = useApi(RegionNamesDocument, {}).data?.regions ?? []
  const [since] = useState(() => localInput(Date.now() - hour))
  const {mutate, reset, data, variables, error, isPending} = useMutation({
    mutationFn: (selection: RetractMutationVariables) => request(RetractDocument, selection),
    networkMode: 'always',
    onSuccess: ({retract}) => void (retract.applied && queries.invalidateQueries()),
  })
  const preview = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const form = new FormData(e.currentTarget)
    const text = (field: string) => (form.get(field) as string | null)?.trim() || null
    const time = (field: string) => Date.parse(text(field) ?? '') || Date.now()
    // The range ends now at the latest, so that nothing is retracted that arrives after the preview.
    const until = new Date(Math.min(time('until'), Date.now())).toISOString()
    const selectors = {
      source: text('source'),
      token: text('token'),
      namespace: text('namespace'),
      region: text('region'),
    }
    mutate({...selectors, since: new Date(time('since')).toISOString(), until, apply: false, why: ''})
  }
  return (
    <>
      <p className="quiet">{word('retractIntro')}</p>
      <form onSubmit={preview} onChange={reset}>
        <fieldset className="controls" disabled={isPending}>
          <label>
            {word('since')} <input type="datetime-local" name="since" defaultValue={since} required />
          </label>
          <label>
            {word('until')} <input type="datetime-local" name="until" />
          </label>
          {regions.length > 1 && (
            <label>
              {word('region')}
              <select name="region">
                <option value="">{t('all')}</option>
                {regions.map(r => (
                  <option key={r.name}>{r.name}</option>
                ))}
              </select>
            </label>
          )}
          {(['source', 'token', 'namespace'] as const).map(name => (
            <label key={name}>
              {word(name)} <input name={name} placeholder={t('all')} />
            </label>
          ))}
          <button className="action">{word('preview')}</button>
        </fieldset>
      </form>
      {isPending && <Loading />}
      {error && (
        <p className="problem" role="alert">
          {error.message}
        </p>
      )}
      {data && (
        <Outcome retraction={data.retract}>
          <Notes notes={missingFrom({data, error: null, refetch: reset})} />
          <NextStep
            retraction={data.retract}
            selection={variables}
            apply={why => mutate({...variables, apply: true, why})}
          />
        </Outcome>
      )}
    </>
  )
}

interface StepProps {
  retraction: Retraction
  selection: RetractMutationVariables
  apply: (why: string) => void
}

/** Asks for the confirmation of a preview, or says why it cannot be applied. */
function NextStep({retraction: {applied, gaps, reports}, selection, apply}: StepProps): ReactNode {
  const [confirmed, setConfirmed] = useState(false)
  const [why, setWhy] = useState('')
  if (gaps.length > 0) return <p className="notice">{word(applied ? 'repeat' : 'needsAllRegions')}</p>
  if (applied || reports === 0) return null
  if (!selection.source && !selection.token && !selection.namespace) return <p>{word('needsSelector')}</p>
  return (
    <div className="controls">
      <label>
        {t('why')} <input value={why} onChange={e => setWhy(e.target.value)} />
      </label>
      <label>
        <input type="checkbox" checked={confirmed} onChange={e => setConfirmed(e.target.checked)} /> {word('confirm')}
      </label>
      <button className="action danger" disabled={!confirmed} onClick={() => apply(why)}>
        {word('apply', reports)}
      </button>
    </div>
  )
}

function Outcome({retraction, children}: {retraction: Retraction; children: ReactNode}): ReactNode {
  const {applied, reports, estimated, deleted, changed, added, caveats, senders, changes} = retraction
  const unlisted = deleted + changed + added - changes.length
  return (
    <>
      <h2>
        <span role="status">{word(applied ? 'retracted' : 'previewed', reports)}</span>
      </h2>
      <p>{word('effects', deleted, changed, added)}</p>
      {[...caveats, ...(estimated > 0 ? [word('estimated', estimated)] : [])].map(text => (
        <p key={text} className="notice">
          {text}
        </p>
      ))}
      {senders.length > 0 && (
        <DataTable
          label={word('senders')}
          headings={[word('source'), word('client'), word('region'), word('records'), word('time')]}
          numbers={[3]}
        >
          {senders.map((s, i) => (
            <tr key={i}>
              <td>{s.source}</td>
              <td>{s.client}</td>
              <td>{s.region}</td>
              <td className="number">{s.reports}</td>
              <td>
                <Time at={s.firstArrival} /> – <Time at={s.lastArrival} />
              </td>
            </tr>
          ))}
        </DataTable>
      )}
      {changes.length > 0 && (
        <DataTable
          label={word('changes')}
          headings={[word(applied ? 'effect' : 'expectedEffect'), t('name'), word('region'), word('details')]}
        >
          {changes.map((c, i) => (
            <tr key={i}>
              <td>
                <Status tone={c.effect === 'DELETED' ? 'wrong' : 'neutral'}>{word(c.effect)}</Status>
              </td>
              <td>
                {c.name} <small>{c.namespace}</small>
              </td>
              <td>{c.region}</td>
              <td>{c.details.join(', ')}</td>
            </tr>
          ))}
        </DataTable>
      )}
      {unlisted > 0 && <p className="warning">{t('moreProblems', unlisted)}</p>}
      {children}
    </>
  )
}
