// Rules that send a message when something happens to a node.
import {lazy, Suspense, useState, type FormEvent, type ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {UnwatchDocument, WatchDocument, WatchesDocument} from '../api/generated'
import {serverUrl, shellWord} from '../copy'
import {Command} from '../firststeps'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'
import {useChange} from './change'
import {describeEvents, eventGroups, groupNames} from './events'
import {word} from './words'

const Preview = lazy(() => import('../operations/preview').then(m => ({default: m.Preview})))

const receiverSetting = 'notify: [{name: on-call, kind: slack, urlFile: /etc/headwater/slack.url}]'

interface Props {
  node: {id: string; namespace: string; name: string}
  /** Is called once a rule has been saved. */
  done?: () => void
}

export function Watch({node}: Props): ReactNode {
  const [open, setOpen] = useState(false)
  return (
    <details className="settings" onToggle={e => setOpen(e.currentTarget.open)}>
      <summary>{t('watch')}</summary>
      {open && <WatchForm node={node} />}
    </details>
  )
}

/** Lists the rules for a node, and adds one, with a preview of what it would have sent. */
export function WatchForm({node: {id, namespace, name}, done}: Props): ReactNode {
  const [groups, setGroups] = useState(groupNames)
  const [upstream, setUpstream] = useState(true)
  const events = groups.flatMap(group => eventGroups[group])
  const result = useApi(WatchesDocument, {of: {id}})
  const receivers = result.data?.notificationReceivers
  const change = useChange()
  const submit = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const form = new FormData(e.currentTarget)
    const rule = {of: {id}, receiver: form.get('receiver') as string, upstream, events}
    change.send(() => request(WatchDocument, {rule}).then(done))
  }
  return (
    <>
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      <ul>
        {result.data?.notificationRules.map(({name, receiver, upstream, events}) => (
          <li key={name} className="rule">
            {t(upstream ? 'watchedUpstream' : 'watched', receiver)} <small>{describeEvents(events)}</small>
            <button className="link" onClick={() => change.send(() => request(UnwatchDocument, {name}))}>
              {t('unwatch')}
            </button>
          </li>
        ))}
      </ul>
      {receivers?.length === 0 && (
        <>
          <Command purpose={t('noReceivers')} text={receiverSetting} />
          <Command
            purpose={t('tryWatching')}
            text={[
              'headwater notify dry-run --upstream --server',
              ...[serverUrl(), namespace, name].map(shellWord),
            ].join(' ')}
          />
        </>
      )}
      {receivers && receivers.length > 0 && (
        <form onSubmit={submit}>
          <select name="receiver" aria-label={t('receiver')}>
            {receivers.map(r => (
              <option key={r.name}>{r.name}</option>
            ))}
          </select>
          <label className="check">
            <input type="checkbox" checked={upstream} onChange={e => setUpstream(e.target.checked)} />{' '}
            {t('alsoUpstream')}
          </label>
          {groupNames.map(group => (
            <label key={group} className="check">
              <input
                type="checkbox"
                checked={groups.includes(group)}
                onChange={e => setGroups(e.target.checked ? [...groups, group] : groups.filter(g => g !== group))}
              />{' '}
              {word(group)}
            </label>
          ))}
          <button className="action" disabled={change.pending || groups.length === 0}>
            {t('watch')}
          </button>
        </form>
      )}
      {change.failure}
      {receivers?.[0] && events.length > 0 && (
        <Suspense>
          <Preview name={name} rule={{of: {id}, receiver: receivers[0].name, upstream, events}} />
        </Suspense>
      )}
    </>
  )
}
