// What is wrong now, anywhere: the view for whoever is on call.
import {useState, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {DependentsDocument, IncidentsDocument} from '../api/generated'
import {More, useLength} from '../catalog/more'
import {Status, Time} from '../datatable'
import {splitName} from '../lineage/graph'
import {FindingLink, Link} from '../link'
import {formatTime, t, term, timeZone} from '../messages'
import {missingFrom} from '../missing'
import {useHasRole} from '../roles'
import {Failure, Loading, Notes} from '../state'
import {useTitle} from '../title'
import {useView} from '../view'
import {formatDuration} from './format'
import {IncidentFilters, selectionOf} from './incidentfilters'
import {refresh} from './problems'
import {Actions, Triage, type Incident} from './triage'
import {word} from './words'
import {shownName} from '../names'
import {None} from '../outage'

const tones = {OPEN: 'wrong', ACKNOWLEDGED: 'unsure', MUTED: 'neutral', RESOLVED: 'good'} as const

export function Incidents(): ReactNode {
  const [opened] = useState(Date.now)
  const {filter, since} = selectionOf(useView(), opened)
  const [first, grow] = useLength(filter ?? '', 50)
  const result = useApi(IncidentsDocument, {first, filter, since}, {keep: true, refresh})
  const isEditor = useHasRole('editor')
  const all = result.data?.incidents
  const isPartial = all?.complete === false
  useTitle(all?.totalCount ? `(${all.totalCount}${isPartial ? '+' : ''}) ${t('incidents')}` : t('incidents'))
  const notes = all ? missingFrom(result) : []
  const none = filter ? word('noMatch') : t(notes.length > 0 ? 'noIncidentKnown' : 'noIncident')
  return (
    <main className="list incidents">
      <h1>{since ? word('history') : t('wrongNow')}</h1>
      <IncidentFilters />
      {!all && (result.error ? <Failure error={result.error} retry={() => void result.refetch()} /> : <Loading />)}
      {all && all.totalCount > 0 && (
        <p className="quiet">
          {word(isPartial ? 'atLeastIncidents' : 'incidentCount', all.totalCount)} {t('timesIn', timeZone)}{' '}
          {isEditor === false && word('needsEditor')}
        </p>
      )}
      <Notes notes={notes} busy={result.isPlaceholderData} />
      {all?.totalCount === 0 && !result.isPlaceholderData && <None>{none}</None>}
      <ol>
        {all?.nodes.map(incident => (
          <IncidentItem key={incident.id} incident={incident} now={result.dataUpdatedAt}>
            {isEditor && incident.state !== 'RESOLVED' && <Triage incident={incident} />}
          </IncidentItem>
        ))}
      </ol>
      {all && <More left={all.totalCount - all.nodes.length} length={first} grow={grow} />}
    </main>
  )
}

function IncidentItem({incident, now, children}: {incident: Incident; now: number; children: ReactNode}) {
  const {cause, consequences, consequenceCount, deadlines, state, assignee, acknowledgement, mute} = incident
  const {id, name, owners} = cause.node
  const facts = [
    owners.length > 0 ? `${t('owner')}: ${owners.join(', ')}` : t('noOwner'),
    assignee && word('assignedTo', assignee),
    mute?.until && word('mutedUntil', formatTime(mute.until)),
  ]
  return (
    <li className={state.toLowerCase()}>
      <h2>
        <span className="bad">{term(cause.kind)}</span> <Link to={{about: id, tab: 'runs'}}>{name}</Link>{' '}
        <Status tone={tones[state]}>{word(state)}</Status>
      </h2>
      <p>
        {cause.evidence} <FindingLink finding={cause} />
      </p>
      <p className="quiet">
        {state === 'RESOLVED' ? (
          <>
            <Time at={cause.since} /> – <Time at={cause.until} />
          </>
        ) : (
          <time dateTime={cause.since}>{t('lasting', formatDuration(Math.max(0, now - Date.parse(cause.since))))}</time>
        )}
        {` · ${facts.filter(Boolean).join(' · ')}`}
      </p>
      {acknowledgement && (
        <p>
          <b>{`${word('ACKNOWLEDGED')} (${acknowledgement.who})`}</b> {acknowledgement.note}
        </p>
      )}
      {deadlines.map(d => (
        <p key={d.name + d.node.id} className="problem">
          <b>{`${t('endangers')} (${d.priority})`}</b> <Link to={{deadline: d.name}}>{shownName(d.node)}</Link>{' '}
          {d.reason}
        </p>
      ))}
      <Dependents id={id} />
      {consequenceCount > 0 && (
        <details>
          <summary>{t('consequences', consequenceCount)}</summary>
          <ul>
            {consequences.map((c, i) => (
              <li key={i}>
                <Link to={{about: c.node.id}}>{shownName(c.node)}</Link> {c.evidence}
              </li>
            ))}
            {consequenceCount > consequences.length && (
              <li>{t('moreProblems', consequenceCount - consequences.length)}</li>
            )}
          </ul>
        </details>
      )}
      <Actions actions={incident.actions} />
      <p className="links">
        <Link to={{about: id, tab: 'runs'}}>{t('runsTab')}</Link>
        <Link to={{about: id, tab: 'history'}}>{word('whatChanged')}</Link>
        <Link to={{of: id}}>{t('lineage')}</Link>
        <Link to={{of: id, table: 'down'}}>{t('impact')}</Link>
      </p>
      {children}
    </li>
  )
}

const namedDependents = 5

/** Counts what is downstream of a node, and names the nearest. */
function Dependents({id}: {id: string}) {
  const lineage = useApi(DependentsDocument, {of: {id}}).data?.lineage
  const stores = lineage?.nodes.map(n => n.node).filter(n => n.id !== id) ?? []
  if (!lineage || stores.length === 0) return null
  return (
    <p className="dependents">
      {t(lineage.complete ? 'dependents' : 'manyDependents', stores.length)}
      {stores.slice(0, namedDependents).map(n => (
        <Link key={n.id} to={{about: n.id}} title={n.name}>
          {splitName(n.name)[1]}
        </Link>
      ))}
      {stores.length > namedDependents && (
        <Link to={{of: id, table: 'down'}}>{t('moreProblems', stores.length - namedDependents)}</Link>
      )}
    </p>
  )
}
