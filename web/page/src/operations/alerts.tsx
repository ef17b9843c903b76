// The receivers of notifications, their rules, and the messages sent to them.
import {useState, type ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {ReceiversDocument, SentAlertsDocument, UnwatchDocument, type ReceiversQuery} from '../api/generated'
import {DataTable, Status, Time} from '../datatable'
import {useChange} from '../health/change'
import {describeEvents} from '../health/events'
import {NodePicker} from '../health/nodepicker'
import {WatchForm} from '../health/watch'
import {word as healthWord} from '../health/words'
import {t} from '../messages'
import {useHasRole} from '../roles'
import {Answer, refresh} from './answer'
import {Message, Preview} from './preview'
import {word} from './words'

const first = 100
const tones = {SENT: 'good', PENDING: 'unsure', FAILED: 'wrong'} as const

export function Alerts(): ReactNode {
  const receivers = useApi(ReceiversDocument, {}, {refresh})
  // This is a query of its own because the server refuses it to restricted readers.
  const sent = useApi(SentAlertsDocument, {first}, {refresh})
  const errorOf = (name: string) => sent.data?.notificationReceivers.find(r => r.name === name)?.lastError
  const headings = [t('name'), t('kind'), word('state'), word('waiting'), word('lastSuccess'), word('lastFailure')]
  return (
    <>
      <h2>{word('receivers')}</h2>
      <Answer result={receivers}>
        {({notificationReceivers: list, notificationRules: rules}) =>
          list.length === 0 ? (
            <p className="quiet">{word('noReceivers')}</p>
          ) : (
            <>
              <DataTable label={word('receivers')} headings={headings} numbers={[3]}>
                {list.map(r => (
                  <tr key={r.name}>
                    <td>{r.name}</td>
                    <td>{r.kind.toLowerCase()}</td>
                    <td>
                      <ReceiverState receiver={r} />
                    </td>
                    <td className="number">{r.pending}</td>
                    <td>
                      <Time at={r.lastSuccess} otherwise={word('never')} />
                    </td>
                    <td>
                      <Time at={r.lastFailure} otherwise={word('never')} /> <small>{errorOf(r.name)}</small>
                    </td>
                  </tr>
                ))}
              </DataTable>
              <Rules rules={rules} />
            </>
          )
        }
      </Answer>
      <h2>{word('sent')}</h2>
      <Answer result={sent}>
        {({notifications}) =>
          notifications.length === 0 ? (
            <p className="quiet">{word('noAlerts')}</p>
          ) : (
            <>
              <DataTable label={word('sent')} headings={[word('time'), word('message'), t('receiver'), word('state')]}>
                {notifications.map(({message, queuedAt, state, error}, i) => (
                  <tr key={i}>
                    <td>
                      <Time at={queuedAt} />
                    </td>
                    <td>
                      <Message message={message} />
                    </td>
                    <td>{message.receiver}</td>
                    <td>
                      <Status tone={tones[state]}>{word(state)}</Status> <small>{error}</small>
                    </td>
                  </tr>
                ))}
              </DataTable>
              {notifications.length === first && <p className="quiet">{word('newest', first)}</p>}
            </>
          )
        }
      </Answer>
    </>
  )
}

function ReceiverState({receiver}: {receiver: ReceiversQuery['notificationReceivers'][number]}): ReactNode {
  const [success, failure] = [receiver.lastSuccess, receiver.lastFailure].map(time => (time ? Date.parse(time) : 0))
  if (failure! > success!) return <Status tone="wrong">{word('failing')}</Status>
  return <Status tone={success ? 'good' : 'neutral'}>{word(success ? 'healthy' : 'unused')}</Status>
}

function Rules({rules}: {rules: ReceiversQuery['notificationRules']}): ReactNode {
  const [previewed, setPreviewed] = useState('')
  const mayEdit = useHasRole('editor') !== false
  const change = useChange()
  const remove = (name: string) => {
    setPreviewed('')
    change.send(() => request(UnwatchDocument, {name}))
  }
  return (
    <>
      <h2>{word('rules')}</h2>
      {rules.length === 0 ? (
        <p className="quiet">{word('noRules')}</p>
      ) : (
        <DataTable label={word('rules')} headings={[t('name'), healthWord('events'), t('receiver'), word('actions')]}>
          {rules.map(({name, of, receiver, upstream, events}) => (
            <tr key={name}>
              <td>
                {of?.name ?? name} {upstream && word('andUpstream')} {of && <small>{name}</small>}
              </td>
              <td>{describeEvents(events)}</td>
              <td>{receiver}</td>
              <td>
                <button
                  className="action"
                  aria-expanded={name === previewed}
                  onClick={() => setPreviewed(name === previewed ? '' : name)}
                >
                  {word('preview')}
                </button>{' '}
                {mayEdit && (
                  <button className="action" disabled={change.pending} onClick={() => remove(name)}>
                    {healthWord('remove')}
                  </button>
                )}
              </td>
            </tr>
          ))}
        </DataTable>
      )}
      {change.failure}
      {previewed && <Preview name={previewed} />}
      {mayEdit && (
        <NodePicker label={word('addRule')}>{(node, close) => <WatchForm node={node} done={close} />}</NodePicker>
      )}
    </>
  )
}
