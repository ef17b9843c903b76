// Who is affected by a change: what breaks and what merely changes, by owner.
import {Download} from 'lucide-react'
import {useMemo} from 'react'
import {useApi} from '../api/client'
import {AffectedDocument, type AffectedQuery} from '../api/generated'
import {formatActivity, language, t, term} from '../messages'
import {missingFrom} from '../missing'
import {Failure, Loading, Notes, Paged, type Note} from '../state'
import {show, showLineage, useView} from '../view'
import {isActive} from './aside'
import {Backfill} from './backfill'
import {KindIcon} from './card'
import {NoticeMark} from './curation'
import {save} from './export'
import {briefName, environmentOf, iconOf, isColumn, kindOf, nameOf, valueKinds} from './graph'
import {parseScope} from './scope'
import {toCsv} from './text'
import {Toolbar} from './toolbar'

type Impact = AffectedQuery['impact']
type Entry = Impact['affected'][number]
type Group = Impact['owners'][number] & {entries: Entry[]}

const changes = {DATA: 'changeData', DROP: 'changeDrop', RENAME: 'changeRename', RETYPE: 'changeRetype'} as const
type Change = keyof typeof changes

export function Affected() {
  const view = useView()
  const of = view.selected || view.of
  const offered = (Object.keys(changes) as Change[]).filter(c => c !== 'RETYPE' || isColumn(of))
  const change = offered.find(c => c === view.change) ?? 'DATA'
  const scope = change === 'DATA' ? parseScope(view.rows) : []
  const dependencies = view.selectOnly ? valueKinds : null
  const to = (change === 'RETYPE' && view.newType) || null
  const result = useApi(
    AffectedDocument,
    {of: {id: of}, change, to, dependencies, scope: scope ?? [], asOf: view.at || null},
    {enabled: scope !== undefined},
  )
  const impact = result.data?.impact
  const groups = useMemo(() => groupsOf(impact), [impact])
  const active = impact?.affected.filter(isActive) ?? []
  const inactive = impact?.affected.filter(e => !isActive(e)) ?? []
  const breaks = active.filter(e => e.effect === 'BREAKS').length
  const notes = result.error ? [] : missingFrom(result)
  return (
    <main className="list affected">
      <Toolbar notes={notes} />
      <h1>
        {t('impact')} {impact && <span className="quiet">{shortNameOf(impact.root)}</span>}
      </h1>
      <ChangeForm change={change} offered={offered} />
      {change === 'DATA' && !view.at && <Backfill key={of} id={of} dependencies={dependencies} />}
      <Notes notes={notes} />
      {!scope && (
        <p className="warning" role="alert">
          {t('invalidScope')}
        </p>
      )}
      {result.error && <Failure error={result.error} retry={() => void result.refetch()} />}
      {scope && !impact && !result.error && <Loading />}
      {impact?.affected.length === 0 && <p className="empty">{t('nothingAffected')}</p>}
      {active.length === 0 && inactive.length > 0 && <p>{t('nothingActiveAffected')}</p>}
      {impact && groups.length > 0 && <p>{t('affectedTotal', active.length, breaks, active.length - breaks)}</p>}
      {groups.length + inactive.length > 0 && (
        <button className="action" onClick={() => download(groups, inactive, notes)}>
          <Download size={14} aria-hidden="true" /> {t('download')}
        </button>
      )}
      {groups.map(group => (
        <Entries
          key={group.owner}
          title={group.owner ?? t('noOwner')}
          count={t('effects', group.breaks, group.changes)}
          list={group.entries}
        />
      ))}
      {inactive.length > 0 && (
        <Entries title={t('inactiveAffected')} count={inactive.length.toLocaleString(language)} list={inactive} />
      )}
      {impact && impact.tests.length > 0 && <BrokenTests tests={impact.tests} />}
      {impact && impact.excluded.length > 0 && <Excluded flows={impact.excluded} />}
    </main>
  )
}

const shortNameOf = (node: Parameters<typeof nameOf>[0]) => nameOf({...node, name: briefName(node.name)})

/** Returns what is active, by owner. */
function groupsOf(impact: Impact | undefined): Group[] {
  const entries = new Map(impact?.affected.filter(isActive).map(e => [e.node.id, e]))
  return (
    impact?.owners
      .map(owner => ({...owner, entries: owner.nodes.flatMap(id => entries.get(id) ?? [])}))
      .filter(group => group.entries.length > 0) ?? []
  )
}

function download(groups: Group[], inactive: Entry[], notes: Note[]) {
  const header = [
    'owner',
    'kind',
    'region',
    'namespace',
    'name',
    'hops',
    'effect',
    'columns',
    'reason',
    'doubt',
    'priority',
    'reads',
    'task',
    'task owners',
    'activity',
    'last run',
    'environment',
  ]
  const missing = notes.map(note => header.map(field => ({kind: 'INCOMPLETE', name: note.text})[field] ?? ''))
  const line = (owner: string, e: Entry) => {
    const node = [owner, kindOf(e.node), e.node.region ?? '', e.node.namespace, nameOf(e.node), String(e.distance)]
    return [
      ...node,
      e.effect,
      e.columns.map(c => c.path).join(', '),
      e.reason,
      e.doubt ?? '',
      e.priority ?? '',
      String(e.usage?.reads ?? ''),
      e.process?.name ?? '',
      e.process?.owners.join(', ') ?? '',
      e.activity,
      e.lastRunAt ?? '',
      environmentOf(e.node),
    ]
  }
  const lines = groups.flatMap(g => g.entries.map(e => line(g.owner ?? '', e)))
  lines.push(...inactive.map(e => line(e.node.owners.join(', '), e)))
  save('lineage.csv', new Blob([toCsv([header, ...missing, ...lines])], {type: 'text/csv'}))
}

/** Chooses the change. Texts take effect with Enter, or when the focus leaves them. */
function ChangeForm({change, offered}: {change: Change; offered: Change[]}) {
  const view = useView()
  const text = (key: 'rows' | 'newType', example: string) => {
    const apply = (value: string) => {
      if (value !== view[key]) show({[key]: value})
    }
    return (
      <label>
        {t(key)}
        <input
          key={view[key]}
          defaultValue={view[key]}
          placeholder={example}
          onBlur={e => apply(e.target.value)}
          onKeyDown={e => e.key === 'Enter' && apply(e.currentTarget.value)}
        />
      </label>
    )
  }
  return (
    <div className="fields">
      <label>
        {t('whatIf')}
        <select value={change} onChange={e => show({change: e.target.value})}>
          {offered.map(c => (
            <option key={c} value={c}>
              {t(changes[c])}
            </option>
          ))}
        </select>
      </label>
      {change === 'DATA' && text('rows', 'country=JP; dt=2026-03-01..2026-03-07')}
      {change === 'RETYPE' && text('newType', 'varchar')}
      <label title={t('directHint')}>
        <input type="checkbox" checked={view.selectOnly} onChange={e => show({selectOnly: e.target.checked})} />{' '}
        {t('direct')}
      </label>
    </div>
  )
}

function Entries({title, count, list}: {title: string; count: string; list: Entry[]}) {
  return (
    <Paged list={list}>
      {shown => (
        <table>
          <caption>
            {title} <small>{count}</small>
          </caption>
          <thead>
            <tr>
              <th>{t('name')}</th>
              <th>{t('effect')}</th>
              <th>{t('because')}</th>
              <th className="number">{t('distance')}</th>
              <th className="number">{t('queries')}</th>
            </tr>
          </thead>
          <tbody>
            {shown.map(e => (
              <Row key={e.node.id} entry={e} />
            ))}
          </tbody>
        </table>
      )}
    </Paged>
  )
}

function Row({entry: e}: {entry: Entry}) {
  return (
    <tr>
      <td>
        <button title={nameOf(e.node)} onClick={() => showLineage(e.node.id)}>
          <KindIcon kind={iconOf(e.node)} size={13} /> {shortNameOf(e.node)} <NoticeMark notices={e.node.notices} />
        </button>
        <div className="quiet">
          {[
            term(kindOf(e.node)),
            e.node.name.slice(0, -briefName(e.node.name).length - 1),
            e.node.namespace,
            environmentOf(e.node),
          ]
            .filter(Boolean)
            .join(' · ')}
        </div>
      </td>
      <td>
        {isActive(e) ? (
          <span className={e.effect === 'BREAKS' ? 'breaks' : ''}>
            {t(e.effect === 'BREAKS' ? 'breaks' : 'merelyChanges')}
          </span>
        ) : (
          <span className="quiet">{formatActivity(e)}</span>
        )}
        {e.priority && <b> · {e.priority}</b>}
      </td>
      <td>
        {e.reason}
        {e.columns.length > 0 && (
          <div className="quiet">{`${t('columns')}: ${e.columns.map(c => c.path).join(', ')}`}</div>
        )}
        {e.process && <div className="quiet">{describeTask(e.process)}</div>}
        {e.doubt && <div className="warning">{t('inDoubt', e.doubt)}</div>}
      </td>
      <td className="number">{e.distance}</td>
      <td className="number">{e.usage?.reads.toLocaleString(language)}</td>
    </tr>
  )
}

/** The task is what must be edited, and its owners may be others than those of the table. */
function describeTask({name, owners}: NonNullable<Entry['process']>) {
  return `${t('task')}: ${name}` + (owners.length > 0 ? ` · ${t('owner')}: ${owners.join(', ')}` : '')
}

function BrokenTests({tests}: {tests: Impact['tests']}) {
  return (
    <section>
      <h2>{t('brokenTests')}</h2>
      <Paged list={tests}>
        {shown =>
          shown.map(({name, reason, doubt}, i) => <p key={i}>{`${name}: ${reason}${doubt ? ` (${doubt})` : ''}`}</p>)
        }
      </Paged>
    </section>
  )
}

function Excluded({flows}: {flows: Impact['excluded']}) {
  return (
    <section>
      <h2>{t('excluded')}</h2>
      <Paged list={flows}>
        {shown => shown.map((f, i) => <p key={i}>{`${f.from.name} → ${f.to.name}: ${f.reason}`}</p>)}
      </Paged>
    </section>
  )
}
