// The state of the regions, their copies, the gateways and the connected sources.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {
  GatewaysDocument,
  RegionCopiesDocument,
  RegionStatesDocument,
  SourcesDocument,
  type GatewaysQuery,
  type RegionCopiesQuery,
} from '../api/generated'
import {DataTable, Status, Time} from '../datatable'
import {formatDuration} from '../health/format'
import {t} from '../messages'
import {WithRole} from '../roles'
import {SourceProblems} from '../sources'
import {Answer, refresh} from './answer'
import {word} from './words'

export function Cluster(): ReactNode {
  const gateways = useApi(GatewaysDocument, {}, {refresh})
  return (
    <>
      <h2>{t('regions')}</h2>
      <Regions />
      <h2>{word('copies')}</h2>
      <WithRole role="monitor">
        <Copies />
      </WithRole>
      <h2>{word('gateways')}</h2>
      <Answer result={gateways}>{({catalog}) => <Gateways catalog={catalog} />}</Answer>
    </>
  )
}

function Regions(): ReactNode {
  const result = useApi(RegionStatesDocument, {}, {refresh})
  const headings = [word('region'), word('state'), word('lag'), word('position'), word('problem')]
  return (
    <Answer result={result}>
      {({regions}) => (
        <DataTable label={t('regions')} headings={headings} numbers={[2]}>
          {regions.map(({name, healthy, lagSeconds, position, problem}) => (
            <tr key={name}>
              <td>{name}</td>
              <td>
                <Status tone={healthy ? 'good' : 'wrong'}>{word(healthy ? 'healthy' : 'unhealthy')}</Status>
              </td>
              <td className="number">{lagSeconds === null ? word('unknown') : formatDuration(lagSeconds * 1000)}</td>
              <td>{lagSeconds === null ? word('lastKnown', position) : position}</td>
              <td>{problem}</td>
            </tr>
          ))}
        </DataTable>
      )}
    </Answer>
  )
}

/** The row of a region that does not respond, in a table whose first column has the region. */
function SilentRegion({name, columns}: {name: string; columns: number}): ReactNode {
  return (
    <tr>
      <td>{name}</td>
      <td colSpan={columns - 1}>
        <Status tone="unsure">{word('silent')}</Status>
      </td>
    </tr>
  )
}

function Copies(): ReactNode {
  const result = useApi(RegionCopiesDocument, {}, {refresh})
  const headings = (['region', 'role', 'state', 'address', 'lag', 'lastContact'] as const).map(key => word(key))
  return (
    <Answer result={result}>
      {({regionCopies: {copies, gaps}}) => (
        <DataTable label={word('copies')} headings={headings} numbers={[4]}>
          {gaps.map(gap => (
            <SilentRegion key={gap.region} name={gap.region} columns={headings.length} />
          ))}
          {copies.map((copy, i) => (
            <CopyRow key={i} copy={copy} />
          ))}
        </DataTable>
      )}
    </Answer>
  )
}

function CopyRow({copy}: {copy: RegionCopiesQuery['regionCopies']['copies'][number]}): ReactNode {
  const {region, primary, connected, address, entriesBehind, lastContact} = copy
  const lag = entriesBehind === null ? word('unknown') : word('behind', entriesBehind)
  return (
    <tr>
      <td>{region}</td>
      <td>{word(primary ? 'primary' : 'standby')}</td>
      <td>
        <Status tone={connected ? 'good' : 'wrong'}>{word(connected ? 'connected' : 'disconnected')}</Status>
      </td>
      <td>{address}</td>
      <td className="number">{primary ? '–' : lag}</td>
      <td>
        <Time at={lastContact} otherwise={primary ? '–' : word('unknown')} />
      </td>
    </tr>
  )
}

function Gateways({catalog: {cluster, gateways, leader}}: {catalog: GatewaysQuery['catalog']}): ReactNode {
  if (!cluster) return <p className="quiet">{word('alone')}</p>
  const headings = [t('name'), word('role'), word('state'), word('address'), word('problem')]
  const ofOthers = cluster.problems.filter(p => !gateways.some(g => g.name === p.gateway))
  return (
    <>
      {!leader && <p className="notice">{word('noLeader')}</p>}
      {ofOthers.map((p, i) => (
        <p key={i} className="notice">
          {p.message}
        </p>
      ))}
      <DataTable label={word('gateways')} headings={headings}>
        {gateways.map(({name, url, leads}) => {
          const problems = cluster.problems.filter(p => p.gateway === name).map(p => p.message)
          const healthy = problems.length === 0
          return (
            <tr key={name}>
              <td>{name}</td>
              <td>{word(leads ? 'leader' : 'follower')}</td>
              <td>
                <Status tone={healthy ? 'good' : 'wrong'}>{word(healthy ? 'healthy' : 'unhealthy')}</Status>
              </td>
              <td>{url}</td>
              <td>{problems.join(' ')}</td>
            </tr>
          )
        })}
      </DataTable>
    </>
  )
}

export function SourceTable(): ReactNode {
  const result = useApi(SourcesDocument, {}, {refresh})
  const later = (['state', 'lastSuccess', 'lastAttempt', 'items', 'problem'] as const).map(key => word(key))
  const headings = [word('region'), t('name'), t('kind'), ...later]
  return (
    <Answer result={result}>
      {({regions}) =>
        regions.every(r => r.sources?.length === 0) ? (
          <p>{word('noSources')}</p>
        ) : (
          <DataTable label={word('sources')} headings={headings} numbers={[6]}>
            {regions.map(
              ({name, sources}) =>
                sources?.map(s => (
                  <tr key={`${name} ${s.name}`}>
                    <td>{name}</td>
                    <td>{s.name}</td>
                    <td>{s.kind}</td>
                    <td>
                      <Status tone={s.error ? 'wrong' : s.lastSuccess ? 'good' : 'unsure'}>
                        {word(s.error ? 'failing' : s.lastSuccess ? 'healthy' : 'unknown')}
                      </Status>
                    </td>
                    <td>
                      <Time at={s.lastSuccess} otherwise={word('never')} />
                    </td>
                    <td>
                      <Time at={s.lastAttempt} otherwise={word('never')} />
                    </td>
                    <td className="number">{s.items}</td>
                    <td>
                      {s.error} <SourceProblems source={s} />
                    </td>
                  </tr>
                )) ?? <SilentRegion key={name} name={name} columns={headings.length} />,
            )}
          </DataTable>
        )
      }
    </Answer>
  )
}
