import {useApi} from './api/client'
import {RecentChangesDocument, type RecentChangesQuery} from './api/generated'
import {labelChanges, type ChangeLabel} from './changelabel'
import {KindIcon} from './lineage/card'
import {iconOf, kindOf} from './lineage/graph'
import {formatClock, language, t} from './messages'
import {missingFrom} from './missing'
import {Notes} from './state'
import {changeView, showLineage, showOnly} from './view'
import {Overviews} from './catalog/project'
import {More, useLength} from './catalog/more'
import {usePlaceState} from './place'

type Change = RecentChangesQuery['recentChanges']['changes'][number]
type Labelled = Change & {label: ChangeLabel}

/** The jobs and tables that changed last, by day. A click shows what is different since then. */
export function Changes() {
  const [every, setEvery] = usePlaceState('every change', false)
  const [first, grow] = useLength(['changes', every], 40)
  const result = useApi(RecentChangesDocument, {first, meaningful: !every}, {keep: true, refresh: 15_000})
  const found = result.data?.recentChanges.changes ?? []
  const isSifted = found.every(c => c.cosmetic !== null)
  const missing = missingFrom(result)
  // A directory lists the services of all applications. It stays if it heads nodes that were added together.
  const listed = found.filter(c => every || kindOf(c.node) !== 'DIRECTORY' || c.others > 0)
  const labels = labelChanges(listed.map(c => c.node))
  const days = new Map<string, Labelled[]>()
  for (const [i, c] of listed.entries()) {
    const day = new Date(c.time).toDateString()
    days.set(day, [...days.get(day) ?? [], {...c, label: labels[i]!}])
  }
  const dayName = (day: string) =>
    day === new Date().toDateString() ? t('today') : new Date(day).toLocaleDateString(language, {weekday: 'short', day: 'numeric', month: 'short'})
  return (
    <aside className="changes" aria-label={t('recentChanges')}>
      <Overviews brief />
      <h2>{t('recentChanges')}</h2>
      {days.size > 0 && <p className="quiet">{t(every ? 'everyChange' : isSifted ? 'meaningfulChanges' : 'unsiftedChanges')} <button className="link" onClick={() => setEvery(!every)}>{t(every ? 'showLess' : 'showEveryChange')}</button></p>}
      <Notes notes={missing} busy={result.isLoading || result.isPlaceholderData} />
      {result.data && days.size === 0 && missing.length === 0 && <p className="quiet">{t('noChanges')}</p>}
      {[...days].map(([day, changes]) => (
        <section key={day}>
          <h3>{dayName(day)}</h3>
          <ul>{changes.map(c => <li key={c.node.id}><Row change={c} />{c.cosmetic && <small className="cosmetic">{t('cosmeticChange')}</small>}{c.others > 0 && <button className="link together" onClick={() => setEvery(true)}>{t('addedWith', c.others)}</button>}</li>)}</ul>
        </section>
      ))}
      {found.length >= first && <p>{t('moreChanges')} <More left={null} length={first} grow={grow} /></p>}
    </aside>
  )
}

function Row({change: {node, time, kind, label}}: {change: Labelled}) {
  return (
    <button onClick={() => kind === 'MODIFIED' ? showOnly(changeView(node.id, time)) : showLineage(node.id)}>
      <time dateTime={time}>{formatClock(time)}</time>
      <KindIcon kind={label.storeKind ?? iconOf(node)} size={14} />
      <span className="short" title={label.fullName}>{label.name}<small>{label.place}</small></span>
      <em className={kind.toLowerCase()}>{t(kind)}</em>
    </button>
  )
}
