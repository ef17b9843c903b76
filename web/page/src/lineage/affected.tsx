// The impact of a change, beginning with what to fix.
import {Download} from 'lucide-react'
import {Fragment, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {AffectedDocument, type AffectedQuery} from '../api/generated'
import {Breakable} from '../breakable'
import {Link} from '../link'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {shownName, splitFacts, whereabouts} from '../names'
import {useHasRegions} from '../regions'
import {Failure, Loading, Notes, Paged, type Note} from '../state'
import {show, useView} from '../view'
import {AffectedRows, type Entry} from './affectedrows'
import {Backfill} from './backfill'
import {headlineOf, outcomeOf, outcomes, workOf} from './effects'
import {save} from './export'
import {Fixes, Observed} from './fixes'
import {fixRows} from './fixrows'
import {environmentOf, kindOf, nameOf, valueKinds} from './graph'
import {filtered, ImpactFilter, OwnersToTell} from './impactfilter'
import {changeOf, changesOf, type Change} from './question'
import {parseScope} from './scope'
import {toCsv} from './text'
import {Toolbar} from './toolbar'
import {Count} from '../outage'

type Impact = AffectedQuery['impact']

const changes = {DATA: 'changeData', DROP: 'changeDrop', RENAME: 'changeRename', RETYPE: 'changeRetype'} as const

export function Affected(): ReactNode {
  const view = useView()
  const of = view.selected || view.of
  const change = changeOf(view)
  const scope = change === 'DATA' ? parseScope(view.rows) : []
  const dependencies = view.selectOnly ? valueKinds : null
  const to = (change === 'RETYPE' && view.newType) || null
  const variables = {of: {id: of}, change, to, dependencies, scope: scope ?? [], asOf: view.at || null}
  const result = useApi(AffectedDocument, variables, {enabled: scope !== undefined})

  // What "Values only" leaves out is counted. Without that setting, this is the same query.
  const full = useApi(AffectedDocument, {...variables, dependencies: null}, {enabled: scope !== undefined})
  const impact = scope && !full.isLoading ? result.data?.impact : undefined
  const shown = impact && filtered(impact, view)
  const hidden = impact && full.data ? full.data.impact.affected.length - impact.affected.length : 0
  const notes = result.error ? [] : missingFrom(result, {error: full.error, refetch: full.refetch})
  const region = useHasRegions() && impact?.root.region
  if (hidden > 0) notes.push({kind: 'cut', text: t('indirectDown', hidden), action: () => show({selectOnly: false})})
  return (
    <main className="list affected">
      <Toolbar notes={notes} />
      <h1>
        {t('impact')}{' '}
        {impact && <span className="quiet">{[shownName(impact.root), region].filter(Boolean).join(' · ')}</span>}
      </h1>
      <ChangeForm change={change} offered={changesOf(of)} />
      {!scope && (
        <p className="warning" role="alert">
          {t('invalidScope')}
        </p>
      )}
      {result.error && <Failure error={result.error} retry={() => void result.refetch()} />}
      {scope && !impact && !result.error && <Loading />}
      {impact && (
        <div className="headline">
          <div>
            {workOf(impact) && <p className="work">{workOf(impact)}</p>}
            <p role="status">{headlineOf(impact, hidden)}</p>
          </div>
          {impact.affected.length + impact.tests.length + impact.fixes.length > 0 && (
            <button className="action" onClick={() => download(impact, notes)}>
              <Download size={14} aria-hidden="true" /> {t('download')}
            </button>
          )}
        </div>
      )}
      {impact?.affected.length === 0 && <p>{t('unseenReaders')}</p>}
      {impact && <OwnersToTell impact={impact} />}
      {impact && <Observed impact={impact} />}
      <Notes notes={notes} />
      {change === 'DATA' && !view.at && <Backfill key={of} id={of} dependencies={dependencies} />}
      {impact && shown && <ImpactFilter whole={impact} shown={shown} />}
      {shown && <Fixes fixes={shown.fixes} />}
      {shown && <Outcomes impact={shown} />}
      {impact && impact.excluded.length > 0 && <Excluded flows={impact.excluded} />}
    </main>
  )
}

function Outcomes({impact: {affected, tests}}: {impact: Impact}) {
  const hasRegions = useHasRegions()
  const {shared, own} = splitFacts(affected, ({node}) => [
    term(kindOf(node)),
    ...whereabouts(node, hasRegions),
    environmentOf(node),
  ])
  const hasOwners = new Set(affected.map(e => e.owners.join())).size > 1
  return (
    <>
      {outcomes.map(outcome => (
        <Fragment key={outcome}>
          <AffectedRows
            outcome={outcome}
            list={affected.filter(e => outcomeOf(e) === outcome)}
            factsOf={own}
            hasOwners={hasOwners}
          />
          {outcome === 'breaks' && tests.length > 0 && <BrokenTests tests={tests} />}
        </Fragment>
      ))}
      {shared && <p className="quiet">{t('allRows', shared)}</p>}
    </>
  )
}

function download({affected, tests, fixes}: Impact, notes: Note[]) {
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
    'lines',
    'stage',
    'needs',
    'logged days',
  ]
  const sparse = (cells: Record<string, string | null>) => header.map(field => cells[field] ?? '')
  const missing = notes.map(note => sparse({kind: 'INCOMPLETE', name: note.text}))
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
      e.lines.map(({number, text}) => `${number}: ${text}`).join('\n'),
      '', // Only fixes have a stage and needs.
      '',
      String(e.usage?.loggedDays ?? ''),
    ]
  }
  const lines = affected.flatMap(e => (e.owners.length > 0 ? e.owners : ['']).map(owner => line(owner, e)))
  lines.push(...tests.map(test => sparse({...test, kind: 'TEST', effect: 'BREAKS'})))
  lines.push(...fixes.flatMap(fixRows).map(sparse))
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

function BrokenTests({tests}: {tests: Impact['tests']}) {
  return (
    <section className="outcome is-tests">
      <h2>
        {t('brokenTests')} <Count of={tests.length} />
      </h2>
      <Paged list={tests}>
        {shown => (
          <table className="stacking">
            <thead>
              <tr>
                <th className="name">{t('name')}</th>
                <th>{t('because')}</th>
              </tr>
            </thead>
            <tbody>
              {shown.map(({name, dataStore, reason, doubt}, i) => (
                <tr key={i}>
                  <td>
                    <Link className="subject" to={{about: dataStore, tab: 'tests'}}>
                      <Breakable text={name} />
                    </Link>
                  </td>
                  <td>
                    {reason}
                    {doubt && <div className="warning">{t('inDoubt', doubt)}</div>}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Paged>
    </section>
  )
}

function Excluded({flows}: {flows: Impact['excluded']}) {
  return (
    <section>
      <h2>{t('excluded')}</h2>
      <Paged list={flows}>
        {shown => shown.map((f, i) => <p key={i}>{`${shownName(f.from)} → ${shownName(f.to)}: ${f.reason}`}</p>)}
      </Paged>
    </section>
  )
}
