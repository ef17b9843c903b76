// Narrows the answer of an impact analysis to one kind of node and one owner.
import type {ReactNode} from 'react'
import type {AffectedQuery} from '../api/generated'
import {t, term} from '../messages'
import {show, useView, type View} from '../view'
import {kindOf} from './graph'
import {groupBy} from '../groupby'
import {Count} from '../outage'
import {isActive} from './aside'

type Impact = AffectedQuery['impact']
type Filter = Pick<View, 'kind' | 'owner'>

/** The values of the filters for broken tests, and for rows without an owner. */
const [testKind, noOwner] = ['TEST', '(none)']

interface Facts {
  kind: string
  owners: readonly string[]
}

/** Returns the kind and the owners of each row. A test belongs to the owners of its data store. */
function factsOf({root, affected, fixes, tests}: Impact): Record<'affected' | 'fixes' | 'tests', Facts[]> {
  const owners = new Map(affected.map(e => [e.node.id, e.owners]))
  const facts = (kind: string, own: readonly string[]) => ({kind, owners: own.length > 0 ? own : [noOwner]})
  return {
    affected: affected.map(e => facts(kindOf(e.node), e.owners)),
    fixes: fixes.map(f => facts(f.needs[0]?.kind === 'TEST' ? testKind : kindOf(f.node), f.owners)),
    tests: tests.map(test => facts(testKind, owners.get(test.dataStore) ?? root.owners)),
  }
}

export function filtered(impact: Impact, {kind, owner}: Filter): Impact {
  const facts = factsOf(impact)
  const matches = (row: Facts) => (!kind || row.kind === kind) && (!owner || row.owners.includes(owner))
  return {
    ...impact,
    affected: impact.affected.filter((_, i) => matches(facts.affected[i]!)),
    fixes: impact.fixes.filter((_, i) => matches(facts.fixes[i]!)),
    tests: impact.tests.filter((_, i) => matches(facts.tests[i]!)),
  }
}

/** Lists the owners of what is affected or must be fixed, each with a count of nodes. A click shows only their rows. */
export function OwnersToTell({impact: {affected, fixes}}: {impact: Impact}): ReactNode {
  const view = useView()
  const rows = [...affected.filter(isActive), ...fixes.filter(f => f.active)]
  const pairs = rows.flatMap(({owners, node}) => (owners.length > 0 ? owners : [noOwner]).map(owner => ({owner, node})))
  const counts = [...groupBy(pairs, pair => pair.owner)]
    .map(([owner, own]) => ({owner, count: new Set(own.map(pair => pair.node.id)).size}))
    .sort((a, b) => Number(a.owner === noOwner) - Number(b.owner === noOwner) || b.count - a.count)
  if (counts.every(c => c.owner === noOwner)) return null
  return (
    <p className="owners-to-tell">
      {t('ownersToTell')}
      {counts.map(({owner, count}) => (
        <button
          key={owner}
          className="link"
          aria-pressed={view.owner === owner}
          onClick={() => show({owner: view.owner === owner ? '' : owner})}
        >
          {owner === noOwner ? t('noOwner') : owner} <Count of={count} />
        </button>
      ))}
    </p>
  )
}

/** Offers the kinds and the owners that the answer has, and says how much they leave. */
export function ImpactFilter({whole, shown}: {whole: Impact; shown: Impact}): ReactNode {
  const view = useView()
  const {affected, fixes, tests} = factsOf(whole)
  const rows = [...affected, ...fixes, ...tests]
  const select = (key: keyof Filter, values: string[], label: (value: string) => string) => {
    const offered = [...new Set([...values, view[key]])].filter(Boolean).sort()
    if (offered.length < 2 && !view[key]) return null
    return (
      <label>
        {t(key)}
        <select value={view[key]} onChange={e => show({[key]: e.target.value})}>
          <option value="">{t('all')}</option>
          {offered.map(value => (
            <option key={value} value={value}>
              {label(value)}
            </option>
          ))}
        </select>
      </label>
    )
  }
  const count = (impact: Impact) => impact.affected.length + impact.tests.length
  return (
    <div className="fields">
      {select(
        'kind',
        rows.map(row => row.kind),
        kind => (kind === testKind ? t('tests').toLowerCase() : term(kind)),
      )}
      {select(
        'owner',
        rows.flatMap(row => row.owners),
        owner => (owner === noOwner ? t('noOwner') : owner),
      )}
      {(view.kind || view.owner) && <span aria-live="polite">{t('shownOf', count(shown), count(whole))}</span>}
    </div>
  )
}
