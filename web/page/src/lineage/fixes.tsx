// What has to be edited for a change, beginning with what fails at once.
import type {ReactNode} from 'react'
import type {AffectedQuery} from '../api/generated'
import {Breakable} from '../breakable'
import {LineLink, Link} from '../link'
import {t} from '../messages'
import {shownName} from '../names'
import {Paged} from '../state'
import {kindOf} from './graph'
import {NeedUsage, Statement} from './needs'
import {Count} from '../outage'

type Impact = AffectedQuery['impact']
type Fix = Impact['fixes'][number]

const stages = ['FIRST', 'LATER'] as const

/** The tests that break at once have a section of their own, and so do the jobs that no longer run. */
export function Fixes({fixes}: {fixes: Fix[]}): ReactNode {
  const shown = fixes.filter(f => f.active && !(f.stage === 'FIRST' && f.needs[0]?.kind === 'TEST'))
  return stages.map(stage => <Stage key={stage} stage={stage} list={shown.filter(f => f.stage === stage)} />)
}

function Stage({stage, list}: {stage: Fix['stage']; list: Fix[]}): ReactNode {
  if (list.length === 0) return null
  const hasOwners = list.some(f => f.owners.length > 0)
  return (
    <section className={`fixes is-${stage.toLowerCase()}`} aria-label={t(`stage ${stage}`)}>
      <h2>
        {t(`stage ${stage}`)} <Count of={list.length} />
      </h2>
      <Paged list={list}>
        {shown => (
          <table className="stacking">
            <thead>
              <tr>
                <th className="name">{t('name')}</th>
                <th>{t('because')}</th>
                {hasOwners && <th className="owner">{t('owner')}</th>}
              </tr>
            </thead>
            <tbody>
              {shown.map((fix, i) => (
                <tr key={i}>
                  <td>
                    <Subject fix={fix} />
                  </td>
                  <td>
                    <Why fix={fix} />
                  </td>
                  {hasOwners && <td>{fix.owners.join(', ') || <span className="quiet">{t('noOwner')}</span>}</td>}
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Paged>
    </section>
  )
}

function Subject({fix: {node, process, needs}}: {fix: Fix}): ReactNode {
  const [need] = needs
  if (!need) return null
  const isJob = need.kind === 'JOB' && process
  const name = isJob ? (need.file ?? process.name) : (need.name ?? shownName(node))
  const context = isJob || !process ? shownName(node) : process.name
  const kind = kindOf(node) === 'PAGE' && !isJob ? t('need PAGE') : t(`need ${need.kind}`)
  return (
    <>
      <Link className="subject" to={{about: isJob ? process.id : node.id}}>
        <Breakable text={name} />
      </Link>
      <div className="quiet">{[kind, ...(context === name ? [] : [context])].join(' · ')}</div>
    </>
  )
}

function Why({fix: {reason, doubt, process, needs}}: {fix: Fix}): ReactNode {
  return (
    <>
      {reason}
      {doubt && <div className="warning">{t('inDoubt', doubt)}</div>}
      <Paged list={needs} size={3}>
        {shown =>
          shown.map((need, i) => (
            <div key={i} className="quoted">
              {need.kind === 'JOB' && process ? <LineLink job={process} line={need.line} /> : <Statement need={need} />}
              <NeedUsage need={need} />
            </div>
          ))
        }
      </Paged>
    </>
  )
}

/** A count of zero means little without the days that it covers. */
export function Observed({impact: {rootUsage, tracedDays}}: {impact: Impact}): ReactNode {
  const parts = [
    ...(rootUsage ? [t('loggedReads', rootUsage.reads, rootUsage.loggedDays)] : []),
    ...(tracedDays ? [t('tracedDays', tracedDays)] : []),
  ]
  return parts.length > 0 && <p className="quiet">{parts.join(' · ')}</p>
}
