// Which tasks must run again after data have been corrected.
import {useState} from 'react'
import {useApi} from '../api/client'
import {BackfillDocument, type BackfillQuery, type BackfillQueryVariables} from '../api/generated'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {Loading, Notes, Paged} from '../state'
import {None} from '../outage'
import {Link} from '../link'
import {backfillTab, useView} from '../view'

type Step = BackfillQuery['backfill']['steps'][number]

export function Backfill({
  id,
  dependencies,
}: {
  id: string
  dependencies: NonNullable<BackfillQueryVariables['dependencies']> | null
}) {
  const [open, setOpen] = useState(useView().tab === backfillTab)
  const [days, setDays] = useState({from: '', to: ''})
  const result = useApi(
    BackfillDocument,
    {of: {id}, from: days.from || null, to: days.to || null, dependencies},
    {enabled: open},
  )
  const steps = result.data?.backfill.steps
  const day = (end: 'from' | 'to') => (
    <label>
      {t(end === 'from' ? 'firstDay' : 'lastDay')}
      <input type="date" value={days[end]} onChange={e => setDays({...days, [end]: e.target.value})} />
    </label>
  )
  return (
    <details className="backfill" open={open} onToggle={e => setOpen(e.currentTarget.open)}>
      <summary>{t('backfill')}</summary>
      <div className="fields">
        {day('from')}
        {day('to')}
      </div>
      <Notes notes={missingFrom(result)} />
      {open && !steps && !result.error && <Loading />}
      {steps?.length === 0 && <None className="quiet">{t('nothingToRun')}</None>}
      {steps && steps.length > 0 && <Paged list={steps}>{shown => <Steps steps={shown} />}</Paged>}
      <Paged list={result.data?.backfill.skipped ?? []}>
        {shown =>
          shown.map(({task, reason}) => (
            <p key={task.id} className="quiet">
              {t('skippedTask', task.name, reason)}
            </p>
          ))
        }
      </Paged>
    </details>
  )
}

function runsOf({runs, sequential}: Step) {
  if (!runs) return t('once')
  const days = (runs.from ?? runs.to) === null ? t('allDays') : `${runs.from ?? '…'} – ${runs.to ?? '…'}`
  return sequential ? t('dayByDay', days) : days
}

function Steps({steps}: {steps: Step[]}) {
  return (
    <table className="stacking">
      <thead>
        <tr>
          <th>{t('task')}</th>
          <th>{t('runDates')}</th>
          <th>{t('because')}</th>
          <th className="number">{t('wave')}</th>
        </tr>
      </thead>
      <tbody>
        {steps.map(step => (
          <tr key={step.task.id}>
            <td>
              <Link to={{about: step.task.id}}>{step.task.name}</Link>
            </td>
            <td>{runsOf(step)}</td>
            <td>
              {step.reason}
              {step.doubt && (
                <div className="warning">{t(step.unknownWindow ? 'unknownWindow' : 'inDoubt', step.doubt)}</div>
              )}
            </td>
            <td className="number">{step.wave}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
