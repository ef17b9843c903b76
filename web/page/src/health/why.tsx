// Why a node is late or wrong.
import {useApi} from '../api/client'
import {HealthDocument, RootCauseDocument, RunsDocument, type RootCauseQuery} from '../api/generated'
import {FindingLink, Link} from '../link'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {Loading, Notes} from '../state'
import {show, showLineage, useView} from '../view'
import {refresh, sentenceOf, timeOf, useRisks} from './problems'
import {shownName} from '../names'
import {More, useLength} from '../catalog/more'
import {nameOf} from './urgency'

type Suspect = RootCauseQuery['rootCause']['suspects'][number]

const fewSuspects = 5

/** The kinds of problems that mean that a node is late. */
const delays = ['FAILED_RUN', 'MISSING_RUN', 'LATE_PARTITION']

/** Shows the problems of a node. It looks for their cause at once; for a node without any, when asked to. */
export function Why({id}: {id: string}) {
  const view = useView()
  const at = timeOf(view)
  const risks = useRisks(at).filter(d => d.node.id === id)
  const health = useApi(HealthDocument, {of: [id], at}, {refresh})
  // A failure upstream shows before the node itself is late. Where no job reports runs, as after a scan, lateness is not known.
  const late = useApi(RootCauseDocument, {of: {id}, symptom: 'LATE', at, first: fewSuspects}).data?.rootCause
  const isHeldUp = late?.suspects.some(s => !s.cause.kind.startsWith('CHANGED_') && !s.cause.until) ?? false
  const isDelayedUpstream = late?.suspects.some(s => delays.includes(s.cause.kind) && !s.cause.until) ?? false
  const runs = useApi(RunsDocument, {of: {id}, at}).data?.runs
  const hasRuns = runs !== undefined && runs.runs.length + runs.writes.length > 0
  const canBeLate = isHeldUp || hasRuns || risks.length > 0 || (late?.doubts.every(d => d.kind !== 'NO_RUNS') ?? false)
  const problems = health.data?.health.unhealthy[0]?.problems ?? []
  const symptom = view.symptom === 'LATE' || view.symptom === 'WRONG' ? view.symptom : null
  const asked = symptom !== null || isHeldUp || problems.length + risks.length > 0
  const [first, grow] = useLength(['suspects', id, symptom], fewSuspects)
  const result = useApi(RootCauseDocument, {of: {id}, symptom, at, first}, {enabled: asked})
  const isLate = risks.some(d => d.state !== 'UNKNOWN') || problems.some(p => delays.includes(p.kind))
  const answer = asked ? result.data?.rootCause : undefined
  // A suspect that is the node's own problem has been shown already.
  const isShown = (s: Suspect) => problems.some(p => sentenceOf(p) === sentenceOf(s.cause))
  const suspects = answer?.suspects ?? []
  return (
    <section className="why" aria-label={t('causes')}>
      {risks.map(d => (
        <p key={d.name} className="problem" role="note">
          <b>{term(d.state)}</b> <Link to={{deadline: d.name}}>{shownName({name: nameOf(d)})}</Link> {d.reason}
        </p>
      ))}
      {problems.map((p, i) => (
        <p key={i} className="problem" role="note">
          <b>{term(p.kind)}</b> {p.node.id === id ? p.evidence : sentenceOf(p)}
        </p>
      ))}
      <div className="links">
        {(isLate || isDelayedUpstream || symptom === 'LATE' ? (['LATE', 'WRONG'] as const) : (['WRONG'] as const)).map(
          s => (
            <button key={s} className="link" aria-pressed={symptom === s} onClick={() => show({symptom: s})}>
              {t(s === 'WRONG' ? 'whyWrong' : isLate ? 'whyLate' : 'whatDelays')}
            </button>
          ),
        )}
      </div>
      <Notes notes={missingFrom(health, ...(asked ? [result] : []))} />
      {asked && !answer && !result.error && <Loading />}
      {answer && suspects.length === 0 && (
        <p className="quiet">
          {t(!answer.complete ? 'notAllChecked' : canBeLate ? 'noSuspect' : 'noSuspectWithoutRuns', answer.examined)}
        </p>
      )}
      {answer && suspects.some(s => !isShown(s) || s.consequenceCount > 0) && (
        <>
          <h2>
            {t('suspects')} <small>{t('examined', answer.examined)}</small>
          </h2>
          <ol>
            {suspects.map((s, i) => (
              <SuspectItem key={`${s.cause.node.id} ${i}`} suspect={s} brief={isShown(s)} />
            ))}
          </ol>
          <More left={answer.suspectCount - suspects.length} length={first} grow={grow} />
        </>
      )}
    </section>
  )
}

/** Shows the way from a suspect to the node in the picture, and the suspect beside it. */
function showSuspect({cause, path}: Suspect) {
  const stores = path.filter(n => n.__typename === 'DataStore').map(n => n.id)
  const first = stores[0]
  const last = stores.at(-1)
  if (!first || !last) return showLineage(cause.node.id)
  const process = cause.node.__typename === 'Process' ? cause.node.id : ''
  show({
    of: last,
    path: first === last ? '' : first,
    selected: first,
    process,
    grown: [],
    trail: [],
    table: '',
    about: '',
    tab: '',
    filter: '',
  })
}

function SuspectItem({suspect, brief}: {suspect: Suspect; brief: boolean}) {
  const {cause, hops, why, consequences, consequenceCount} = suspect
  return (
    <li>
      <button className="link" onClick={() => showSuspect(suspect)}>
        {shownName(cause.node)}
      </button>
      <p>
        {brief ? term(cause.kind) : cause.evidence} <FindingLink finding={cause} />
      </p>
      <p className="quiet">{[...(hops > 0 ? [t('hopsUp', hops)] : []), ...cause.node.owners, ...why].join(' · ')}</p>
      {consequenceCount > 0 && (
        <details>
          <summary>{t('consequences', consequenceCount)}</summary>
          <ul>
            {consequences.map((c, i) => (
              <li key={i}>
                {sentenceOf(c)} <FindingLink finding={c} />
              </li>
            ))}
            {consequenceCount > consequences.length && (
              <li>{t('moreProblems', consequenceCount - consequences.length)}</li>
            )}
          </ul>
        </details>
      )}
    </li>
  )
}
