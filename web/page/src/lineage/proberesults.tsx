// What probes have found out about the edges of a node or a job.
import type {ReactNode} from 'react'
import {t} from '../messages'
import {Paged} from '../state'
import {isUnseen} from './aside'
import './proberesults.css'
import type {ProbedEdge} from './unseen'

/** Shows nothing unless one of the edges belongs to the node. */
export function ProbeResults({id, edges}: {id: string; edges: readonly ProbedEdge[]}): ReactNode {
  const own = edges.filter(e => e.nodes.includes(id))
  if (own.length === 0) return null
  return (
    <section className="probe-results" aria-label={t('probeResults')}>
      <h2>
        {t('probeResults')} <small>{own.length}</small>
      </h2>
      <Paged list={own} size={10}>
        {shown =>
          shown.map(e => (
            <p key={e.key}>
              {e.label} <small>{t(`probe ${e.probe}`)}</small>
            </p>
          ))
        }
      </Paged>
      {own.some(isUnseen) && <p className="quiet">{t('unseenHint')}</p>}
    </section>
  )
}
