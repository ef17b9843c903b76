// The core tasks and tables, and the chain of one of them.
import {useState} from 'react'
import {request, useApi} from '../api/client'
import {DeadlineDocument, DeadlineListDocument, SignDeadlineDocument, type DeadlineQuery} from '../api/generated'
import {Link} from '../link'
import {formatClock, t, term, timeZone} from '../messages'
import {missingFrom} from '../missing'
import {Failure, Loading, Notes, Paged} from '../state'
import {useTitle} from '../title'
import {allDeadlines, showDeadlines, showLineage, useView} from '../view'
import {useChange} from './change'
import {refresh, sentenceOf} from './problems'
import {Timeline} from './timeline'
import {zoneName} from './zone'
import {byUrgency, nameOf} from './urgency'
import {None} from '../outage'
import {DeadlineForm} from './deadlineform'
import {NodePicker} from './nodepicker'
import {word} from './words'

type Deadline = DeadlineQuery['deadlines']['deadlines'][number]

export function Deadlines() {
  const view = useView()
  const result = useApi(DeadlineListDocument, {}, {refresh})
  useTitle(view.deadline === allDeadlines ? '' : view.deadline, t('deadlines'))
  if (result.error && !result.data) return <Failure error={result.error} retry={() => void result.refetch()} />
  if (!result.data) return <Loading />
  const {totalCount} = result.data.deadlines
  const deadlines = byUrgency(result.data.deadlines.deadlines)
  const chosen = view.deadline === allDeadlines ? deadlines[0]?.name : view.deadline
  return (
    <main className="list deadlines">
      <h1>{t('deadlines')}</h1>
      <NewDeadline />
      <Notes notes={missingFrom(result)} />
      {deadlines.length === 0 && <None className="quiet">{t('noDeadlines')}</None>}
      <ul className="states">
        {deadlines.map(d => (
          <li key={d.name + d.node.id}>
            <button aria-pressed={d.name === chosen} onClick={() => showDeadlines(d.name)}>
              <b className={`state ${d.state.toLowerCase()}`}>{term(d.state)}</b>
              <span className="quiet">{d.priority}</span>
              <span>
                <b>{nameOf(d)}</b> {d.reason}
              </span>
            </button>
          </li>
        ))}
      </ul>
      {totalCount > deadlines.length && <p className="warning">{t('moreProblems', totalCount - deadlines.length)}</p>}
      {chosen && <Chains key={chosen} name={chosen} />}
    </main>
  )
}

function NewDeadline() {
  return (
    <NodePicker label={word('addDeadline')}>
      {(node, close) => (
        <DeadlineForm
          node={node}
          done={name => {
            close()
            showDeadlines(name ?? allDeadlines)
          }}
        />
      )}
    </NodePicker>
  )
}

/** Tasks of different schedulers can have one name. */
function Chains({name}: {name: string}) {
  const result = useApi(DeadlineDocument, {name}, {refresh})
  return (
    <>
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      {result.data?.deadlines.deadlines.map(d => (
        <Chain key={d.node.id} deadline={d} now={result.dataUpdatedAt} />
      ))}
    </>
  )
}

function Chain({deadline, now}: {deadline: Deadline; now: number}) {
  const {name, why, due, blame, criticalPath, failedTests, silent} = deadline
  const [editing, setEditing] = useState(false)
  return (
    <section>
      <h2 title={name}>
        {nameOf(deadline)}{' '}
        <small>
          {t('timesIn', timeZone)} {deadline.timeZone !== timeZone && t('setIn', zoneName(deadline.timeZone))}
        </small>
      </h2>
      <p>
        {why}{' '}
        <button className="link" onClick={() => showLineage(deadline.node.id)}>
          {t('showLineage')}
        </button>
      </p>
      {blame && (
        <p className="problem" role="note">
          {t('heldUpBy')} <Link to={{about: blame.process.id, tab: 'runs'}}>{blame.process.name}</Link> (
          {blame.process.owners.join(', ') || t('noOwner')}){blame.error && `: ${blame.error}`}
        </p>
      )}
      {failedTests.map((p, i) => (
        <p key={i} className="problem" role="note">
          {sentenceOf(p)}
        </p>
      ))}
      {due && criticalPath.length > 0 && <Timeline tasks={criticalPath} due={Date.parse(due)} now={now} />}
      {silent[0] && <p className="warning">{t('silentTasks', silent.length, silent[0].name)}</p>}
      {deadline.owners.length > 0 && <Owners deadline={deadline} />}
      <details className="settings" onToggle={e => setEditing(e.currentTarget.open)}>
        <summary>{word('editDeadline')}</summary>
        {editing && <DeadlineForm node={deadline.node} name={name} done={set => showDeadlines(set ?? allDeadlines)} />}
      </details>
    </section>
  )
}

function Owners({deadline}: {deadline: Deadline}) {
  const change = useChange()
  const sign = (owner: string) => change.send(() => request(SignDeadlineDocument, {name: deadline.name, owner}))
  return (
    <>
      <table>
        <thead>
          <tr>
            <th>{t('owner')}</th>
            <th>{t('asked')}</th>
            <th>{t('signature')}</th>
          </tr>
        </thead>
        <tbody>
          {deadline.owners.map(({name, tasks, signed, signedBy}) => (
            <tr key={name ?? ''}>
              <td>{name ?? t('noOwner')}</td>
              <td>
                <Paged list={tasks}>
                  {shown =>
                    shown.map(({process, latestFinish}) => (
                      <div key={process.id}>
                        <time dateTime={latestFinish}>{formatClock(latestFinish)}</time> {process.name}
                      </div>
                    ))
                  }
                </Paged>
              </td>
              <td>
                {signedBy && (
                  <p className={signed ? '' : 'warning'}>{t(signed ? 'signedBy' : 'signedLess', signedBy)}</p>
                )}
                {name !== null && !signed && (
                  <button className="action" disabled={change.pending} onClick={() => sign(name)}>
                    {t('signFor', name)}
                  </button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {change.failure}
    </>
  )
}
