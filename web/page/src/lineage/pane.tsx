import {ArrowLeft, BookOpen, ExternalLink, GitFork, ListOrdered} from 'lucide-react'
import {lazy, Suspense, useDeferredValue, useState, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {DetailsDocument, FindDocument, SqlOfColumnDocument, type DetailsQuery} from '../api/generated'
import {ActionList} from '../catalog/actions'
import {Description} from '../catalog/description'
import {useFolding} from '../catalog/folding'
import {briefType} from '../catalog/nesting'
import {Runs} from '../health/runs'
import {Why} from '../health/why'
import {ChangeLink, LineLink, Link} from '../link'
import {formatActivity, formatTime, t, term} from '../messages'
import {incompleteTag, missingFrom} from '../missing'
import {ownersOf} from '../owners'
import {useHasRegions} from '../regions'
import {isSite} from '../site/mode'
import {Failure, Loading, Notes, Paged} from '../state'
import {useTagSettings} from '../tagsettings'
import {show, showLineage, useView, type View} from '../view'
import {JobActivity} from './activity'
import type {Recurrence} from './aside'
import {KindIcon, ShortName} from './card'
import {useColumnLineage} from './columnlineage'
import {Curation} from './curation'
import {Declarations} from './declarations'
import {Destinations} from './destinations'
import {OpenFlags} from './flags'
import {briefName, environmentOf, iconOf, kindOf, splitName} from './graph'
import {LockMark, SensitiveDot} from './marks'
import {expressionOf} from './picture'
import {Plan} from './plan'
import {ProbeResults} from './proberesults'
import {ReportedBy} from './reportedby'
import {ResizablePane} from './resizable'
import {sensitivityOf} from './sensitivity'
import {platformOf, productOf} from './systems'
import {Tags} from './tags'
import {Task} from './task'
import {isWebUrl} from './text'
import type {ProbedEdge} from './unseen'
import {Usage} from './usage'
import {IfDropped} from './ifdropped'
import {shownName} from '../names'
import {timeOf} from '../health/problems'
import {withIndirect} from './indirect'
import {Count, None} from '../outage'

const Sql = lazy(() => import('./sql'))

type Details = NonNullable<DetailsQuery['node']>

interface Props {
  id: string
  /** The nodes that only dormant and one-off flows lead to. */
  faded: Map<string, Recurrence>
  /** The edges of the graph that a probe has examined. */
  probed: readonly ProbedEdge[]
  back: (() => void) | undefined
  showProcess: (id: string) => void
}

/** Refers to a node at the time that the view shows. */
const nodeAt = (id: string, view: View) => ({id: view.at && !view.compare ? `${id}@${view.at}` : id})

/** Shows the details of what is selected. */
export function Pane({id, faded, probed, back, showProcess}: Props) {
  const view = useView()
  const details = useApi(DetailsDocument, {of: nodeAt(id, view)}, {keep: true})
  const {data, error, refetch} = details
  const node = useDeferredValue(data?.node, null) // long lists are drawn in steps, so that the page does not freeze
  return (
    <ResizablePane label={t('details')} wide={view.compare && node?.__typename === 'Process'}>
      {back && <button className="link" onClick={back}><ArrowLeft size={14} aria-hidden="true" /> {t('back')}</button>}
      {!error && <Notes notes={missingFrom(details)} />}
      {error ? <Failure error={error} retry={() => void refetch()} /> : data?.node === null ? <None className="empty">{t('notFound')}</None>
        : !node ? <Loading /> : <Node key={node.id} node={node} isWhole={!data?.warning} flow={faded.get(node.id)} probed={probed} showProcess={showProcess} />}
    </ResizablePane>
  )
}

function Node({node, isWhole, flow, probed, showProcess}: {node: Details; isWhole: boolean; flow: Recurrence | undefined; probed: Props['probed']; showProcess: (id: string) => void}) {
  const view = useView()
  const [path, last] = splitName(node.name)
  const column = node.__typename === 'Column' ? node : undefined
  const run = node.__typename === 'Process' ? node.lastRun : null, runTime = run?.endedAt ?? run?.startedAt
  const aliases = node.__typename === 'DataStore' ? node.aliases.filter(a => a !== `${node.namespace} ${node.name}`) : [] // other regions use the same name
  const tags = node.tags.filter(tag => tag.name !== incompleteTag && (tag.name !== 'title' || tag.value !== last))
  const problem = node.__typename !== 'Process' && node.tags.find(tag => tag.name === incompleteTag) // Task shows that of a process
  const settings = useTagSettings()
  const editable = (view.at === '' || view.compare) && !node.restricted && !isSite
  const flaggable = editable && settings !== undefined && node.__typename !== 'Process' && !node.deletedAt // flags are kept in the catalog
  const region = useHasRegions() && node.region
  const owners = ownersOf(column ? {owners: column.owners, producers: column.dataStore.producers} : node)
  const sql = node.__typename === 'Process' && <ProcessSql id={node.id} sql={node.sql} dialect={node.dialect} />
  const pinned = view.pinned.includes(node.id)
  const root = splitName(useApi(FindDocument, {of: {id: view.of}}).data?.node?.name ?? '')[1]
  return (
    <>
      <h1>
        <KindIcon kind={iconOf(node)} size={18} />
        <span>{column ? <><small>{briefName(node.name)}</small>{column.path}</> : <><small>{path}</small>{last}</>}</span>
      </h1>
      <p className="quiet">
        {[column?.type ?? term(kindOf(node)), node.__typename === 'DataStore' ? productOf(platformOf(node)) : null, region].filter(Boolean).join(' · ')}
      </p>
      <div className="buttons">
        <Link className="action" to={column ? {about: column.dataStore.id, filter: column.path} : {about: node.id}}><BookOpen size={14} aria-hidden="true" /> {t('openPage')}</Link>
        {column && !isSite && <button className="action" onClick={() => show({table: 'up'})}><ListOrdered size={14} aria-hidden="true" /> {t('howComputed')}</button>}
        {(node.__typename === 'DataStore' ? node.producers.length > 0 : !column) && <Link className="action" to={{about: node.id, tab: 'sql'}}>{t('code')}</Link>}
        {!column && node.id !== view.of && <button className="action" onClick={() => showLineage(node.id)}><GitFork size={14} aria-hidden="true" /> {t('showLineage')}</button>}
        {node.__typename === 'DataStore' && <>
          <button className="action" title={t('pinHint')} onClick={() => show({pinned: pinned ? view.pinned.filter(id => id !== node.id) : [...view.pinned, node.id]})}>{t(pinned ? 'unpin' : 'pin')}</button>
          {node.id !== view.of && <button className="action" onClick={() => show({hidden: [...view.hidden, node.id], selected: ''})}>{t('hide')}</button>}
          {node.id !== view.of && node.id !== view.path && !isSite && <button className="action" onClick={() => show({path: node.id, trail: []})}>{t('showPath', root)}</button>}
        </>}
        {editable && <details className="actions"><summary className="action">{t('actions')}</summary><ActionList node={node} hasFlags={flaggable} /></details>}
      </div>
      {column && !node.restricted && !node.deletedAt && <IfDropped id={node.id} asOf={timeOf(view)} />}
      {view.compare && sql}
      <Curation node={node} />
      {node.restricted && <p>{t('restrictedHint')}</p>}
      {flow && <p className="notice" role="note">{t('fadedCard', formatActivity(flow))}</p>}
      {node.__typename === 'Process' && <JobActivity id={nodeAt(node.id, view).id} />}
      <Description text={node.description} />
      {problem && <div className="notice" role="note"><b>{t('incomplete')}</b> {problem.value}</div>}
      <Tags node={node} tags={tags} />
      <ProbeResults id={node.id} edges={probed} />
      {flaggable && <OpenFlags node={node} />}
      {!node.deletedAt && !isSite && <Why id={node.id} />}
      {column && <ColumnSource id={node.id} showProcess={showProcess} />}
      <dl>
        {!node.restricted && <>
          <Fact name="owner">{owners.names.join(', ') || t(isWhole ? 'noOwner' : 'notKnown')}{owners.ofJobs && <small> {t('ownerOfJob')}</small>}</Fact>
          <Fact name="namespace">{node.namespace}</Fact>
        </>}
        {environmentOf(node) && <Fact name="environment">{environmentOf(node)}</Fact>}
        {node.updatedAt && !isSite && <Fact name="changed">{formatTime(node.updatedAt)} {!column && !view.at && <ChangeLink id={node.id} time={node.updatedAt} />}</Fact>}
        {run && <Fact name="lastRun">{term(run.state)}{runTime && ` · ${formatTime(runTime)}`}</Fact>}
        {node.__typename === 'DataStore' && node.partitions.nodes.length > 0 && <Fact name="partitions">{node.partitions.nodes.map((p, i) => <div key={i}>{p.name}</div>)}</Fact>}
        {aliases.length > 0 && <Fact name="aliases">{aliases.map(a => <div key={a}>{a}</div>)}</Fact>}
      </dl>
      {node.__typename === 'Process' && <Task node={node} past={view.at !== '' && !view.compare} />}
      <Declarations node={node} editable={editable} />
      {node.__typename === 'DataStore' && <>
        {node.url && !isWebUrl(node.url) && <p>{node.url}</p>}
        {node.url && isWebUrl(node.url) && <p><a href={node.url} target="_blank" rel="noreferrer">{node.url} <ExternalLink size={12} aria-hidden="true" /></a></p>}
        {node.columns.totalCount > 0 && (
          <section>
            <h2>{t('columns')} <small className="own-count">{node.columns.totalCount}</small></h2>
            <ColumnList columns={node.columns.nodes} />
            {node.columns.totalCount > node.columns.nodes.length && <p className="warning">{t('moreColumns', node.columns.totalCount - node.columns.nodes.length)}</p>}
          </section>
        )}
        <Processes title={t('producers')} list={node.producers} open={showProcess} />
        <Processes title={t('consumers')} list={node.consumers} open={showProcess} />
      </>}
      {node.__typename === 'Process' && <>
        {node.unresolved.length > 0 && <section className="warning"><h2>{t('unresolved')}</h2>{node.unresolved.join(', ')}</section>}
        <Stores title={t('reads')} list={node.reads} />
        <Stores title={t('writes')} list={node.writes} />
        {!view.compare && sql}
        {node.plan.length > 0 && !isSite && <Plan process={node.id} plan={node.plan} />}
      </>}
      {!column && <Runs id={node.id} />}
      {node.__typename !== 'Process' && kindOf(node) !== 'DASHBOARD' && <Destinations id={node.id} />}
      {node.__typename === 'DataStore' && (view.at === '' || view.compare) && <Usage id={node.id} kind={node.storeKind} />}
      {!column && !node.restricted && (view.at === '' || view.compare) && <ReportedBy node={node} editable={editable} />}
    </>
  )
}

const Fact = ({name, children}: {name: Parameters<typeof t>[0]; children: ReactNode}) => <><dt>{t(name)}</dt><dd>{children}</dd></>

/** Shows the SQL of a process. If two times are compared, it shows what has changed. */
function ProcessSql({id, sql, dialect}: {id: string; sql: string | null; dialect: string | null}) {
  const {at, compare} = useView()
  const before = useApi(DetailsDocument, {of: {id: `${id}@${at}`}}, {enabled: compare && at !== ''}).data?.node
  const earlier = before?.__typename === 'Process' ? before.sql ?? '' : undefined
  if (!sql) return null
  const changed = earlier !== undefined && earlier !== sql
  return (
    <section>
      <h2>{t(changed ? 'sqlChanged' : 'sql')} <small>{[dialect, changed && t('reportedSince', formatTime(at))].filter(Boolean).join(' · ')}</small></h2>
      <Suspense fallback={<Loading />}><Sql text={sql} {...(changed && {earlier})} /></Suspense>
    </section>
  )
}

const byName = <T extends {name: string}>(list: readonly T[]) => list.toSorted((a, b) => a.name.localeCompare(b.name))

function Processes({title, list, open}: {title: string; list: readonly {id: string; name: string; processKind: string}[]; open: (id: string) => void}) {
  if (list.length === 0) return null
  return (
    <section>
      <h2>{title} <Count of={list.length} /></h2>
      <Paged list={byName(list)} size={25}>{shown =>
        <ul>{shown.map(p => <li key={p.id}><button onClick={() => open(p.id)}><ShortName name={p.name} />{p.processKind !== 'UNKNOWN' && <small>{term(p.processKind)}</small>}</button></li>)}</ul>
      }</Paged>
    </section>
  )
}

function Stores({title, list}: {title: string; list: readonly {id: string; name: string}[]}) {
  if (list.length === 0) return null
  return (
    <section>
      <h2>{title} <Count of={list.length} /></h2>
      <Paged list={byName(list)} size={25}>{shown =>
        <ul>{shown.map(s => <li key={s.id}><button onClick={() => showLineage(s.id)}><ShortName name={s.name} /></button></li>)}</ul>
      }</Paged>
    </section>
  )
}

/** Shows how a column is made: expressions, and the SQL reduced to what the column needs. */
function ColumnSource({id, showProcess}: {id: string; showProcess: (id: string) => void}) {
  const view = useView()
  const lineage = useColumnLineage(id, view.compare ? '' : view.at, view)
  const before = useColumnLineage(view.compare && view.at ? id : '', view.at, view).data?.lineage.edges
  const chain = useApi(SqlOfColumnDocument, {of: nodeAt(id, view), depth: 1, limit: 200})
  const names = new Map(lineage.data?.lineage.nodes.map(({node}) => [node.id, shownName(node)]))
  const formulas = [...new Set(chain.data?.sqlChain.steps.flatMap(step => step.formulas[0]?.expression ?? []))]
  const into = lineage.data?.lineage.edges.filter(e => e.to === id) ?? []
  return (
    <>
      <label className="check" title={t('directHint')}>
        <input type="checkbox" checked={view.direct} onChange={e => show({...withIndirect, direct: e.target.checked})} /> {t('direct')}
      </label>
      {into.length > 0 && (
        <section>
          <h2>{t('expression')}</h2>
          {formulas.map(formula => <code key={formula} className="own-formula">{formula}</code>)}
          <ul className="sources">
            {into.map(e => (
              <li key={e.from}>
                <button onClick={() => show({selected: e.from})}>{names.get(e.from)}</button>
                <small>{e.kinds.map(term).join(', ')}</small>
                {before?.filter(old => old.from === e.from && old.to === id && expressionOf(old) !== expressionOf(e)).map(old => <code key="old" className="gone">{expressionOf(old)}</code>)}
                {formulas.length === 0 && e.sources.map((s, i) => s.expression && <code key={i}>{s.expression}</code>)}
              </li>
            ))}
          </ul>
        </section>
      )}
      <Notes notes={missingFrom(chain)} />
      {chain.data?.sqlChain.steps.map((step, i) => (
        <section key={i}>
          <h2>{t('sqlOfColumn')} <LineLink job={step.process} line={step.line} /></h2>
          <Suspense fallback={<Loading />}><Sql text={step.sql} reveal={step.formulas[0]?.expression || step.column} /></Suspense>
          {step.assumes.length > 0 && <p className="quiet">{t('assumes', step.assumes.join('; '))}</p>}
          <button className="link" onClick={() => showProcess(step.process.id)}>{step.process.name}</button>
        </section>
      ))}
    </>
  )
}

/** A list of up to this many needs no filter. */
const fewColumns = 15

function ColumnList({columns}: {columns: Extract<DetailsQuery['node'], {columns: unknown}>['columns']['nodes']}) {
  const settings = useTagSettings()
  const [wanted, setWanted] = useState('')
  const [rows, handleOf] = useFolding(columns.filter(c => `${c.path} ${c.description ?? ''}`.toLowerCase().includes(wanted)), wanted !== '')
  return (<>
    {columns.length > fewColumns && <input type="search" className="filter" placeholder={t('filterColumns')} aria-label={t('filterColumns')} onChange={e => setWanted(e.target.value.trim().toLowerCase())} />}
    {wanted && <p className="quiet" role="status">{t('hopsOf', rows.length, columns.length)}</p>}
    <ul className="columns">
      {rows.map(row => (
        <li key={row.column.id}>
          {handleOf(row)}
          <button onClick={() => show({selected: row.column.id})} title={row.column.description ?? ''}>
            {row.column.restricted && <LockMark />}<span>{row.name}</span>
            <SensitiveDot sensitivity={sensitivityOf(row.column.tags, settings?.levels ?? [])} /><small>{briefType(row)}</small>
          </button>
        </li>
      ))}
    </ul>
  </>)
}
