import {ToggleGroup} from 'radix-ui'
import {useMemo, useState} from 'react'
import {useApi} from './api/client'
import {OverviewDocument, SourcesDocument} from './api/generated'
import {folderView} from './catalog/folders'
import {Changes} from './changes'
import {FirstSteps} from './firststeps'
import {Alarm} from './health/alarm'
import {Canvas} from './lineage/canvas'
import type {CardActions} from './lineage/card'
import {drawOverview} from './lineage/overview'
import {t} from './messages'
import {missingFrom} from './missing'
import {Questions} from './reports/questions'
import {Search} from './search'
import {Failure, Loading, Notes} from './state'
import {show, showLineage, showOnly, useView} from './view'
import {None} from './outage'

const levels = ['REGION', 'PLATFORM', 'NAMESPACE', 'DATABASE', 'SCHEMA'] as const

/** The levels that are tried for the first picture, until one has more than a few groups. */
const firstLevels = ['PLATFORM', 'NAMESPACE', 'DATABASE', 'SCHEMA'] as const
const fewGroups = 3

/** A database or schema with more tables than this opens as a list, since a picture of them would not be readable. */
const mostCards = 20

/** A scanned project begins with its schemas, if a window can show them all. */
const mostSchemas = 40

/** The whole platform in groups, with the state of its regions. */
export function Platform() {
  const view = useView()
  const [level, setLevel] = useState(0)
  const regions = useApi(SourcesDocument, {}).data?.regions
  const isProject = regions?.length === 1 && regions[0]!.sources?.length === 1
  const schemas = useApi(OverviewDocument, {by: 'SCHEMA', open: []}, {enabled: isProject}).data?.overview.groups
  const by = view.by || (isProject && (schemas?.length ?? 0) <= mostSchemas ? 'SCHEMA' : firstLevels[level]!)
  const result = useApi(OverviewDocument, {by, open: view.open}, {keep: true, refresh: 15_000})
  const {data, error, isPlaceholderData, refetch} = result
  if (!view.by && data && !isPlaceholderData && data.overview.groups.length <= fewGroups && level < firstLevels.length - 1) setLevel(level + 1)
  const picture = useMemo(() => data && drawOverview(data.overview), [data])
  const actions = useMemo((): CardActions => ({
    select: card => {
      const group = data?.overview.groups.find(g => g.id === card.id)
      if (group?.namespace && group.path.length > 0 && group.count > mostCards) showOnly(folderView('DATASTORE', [group.namespace, ...group.path]))
      else if (card.kind === 'GROUP') show({open: [...view.open, card.id]})
      else if (card.kind !== 'REST') showLineage(card.id)
    },
    selectLine: (_, ends) => {
      const groups = ends.filter(c => c.kind === 'GROUP').map(c => c.id)
      if (groups.length > 0) show({open: [...view.open, ...groups]})
      else if (ends[1].kind !== 'REST') showLineage(ends[1].id)
    },
    grow: () => {}, showProcess: () => {}, showRows: () => {}, unfold: () => {},
  }), [view, data])
  if (error && !data) return <Failure error={error} retry={() => void refetch()} />
  if (!data || !picture) return <Loading />
  const notes = missingFrom(result), hasRegions = data.regions.length > 1
  if (picture.cards.some(c => c.kind === 'REST') || data.overview.groups.some(g => g.open && g.count > 0)) notes.push({kind: 'cut', text: t('summedUp')})
  // The picture begins at what was opened last, or else at the group with the most flows.
  const opened = view.open.at(-1)
  const anchor = picture.cards.find(c => opened && c.id.startsWith(opened))?.id ?? data.overview.dataStores[0]?.id ?? picture.cards[0]?.id ?? ''
  return (
    <main className="platform">
      <section className="welcome">
        {picture.cards.length > 0 && <h1 className="unseen">{t('platformMap')}</h1>}
        <Search large />
        <Questions />
        <Alarm />
      </section>
      <div className="columns">
        <div className="drawing">
          <div className="toolbar" role="toolbar" aria-label={t('platformMap')}>
            <span className="quiet">{t('by')}</span>
            <ToggleGroup.Root type="single" className="toggle" value={by} onValueChange={v => v && show({by: v as typeof view.by, open: []})}>
              {levels.filter(l => l !== 'REGION' || hasRegions || by === l).map(l => <ToggleGroup.Item key={l} value={l}>{t(l)}</ToggleGroup.Item>)}
            </ToggleGroup.Root>
            {view.open.length > 0 && <button onClick={() => show({open: view.open.slice(0, -1)})}>{t('close')} {decodeURIComponent(view.open.at(-1)!.split('/').at(-1)!)}</button>}
            <span className="space" />
            {picture.cards.length > 0 && <span className="quiet hint">{t('platformHint')}</span>}
            <ul className="regions" aria-label={t('regions')}>
              {data.regions.filter(r => hasRegions || !r.healthy || error).map(r => <li key={r.name} className={r.healthy && !error ? '' : 'gap'} title={r.problem ?? ''}>{r.name}</li>)}
            </ul>
          </div>
          {picture.cards.length === 0 && data.overview.complete ? <FirstSteps />
            : picture.cards.length === 0 ? <None className="empty">{t('nothing')}</None>
            : <Canvas picture={picture} actions={actions} anchor={anchor} fitKey={[by, view.open, isPlaceholderData, data.overview.gaps.map(g => g.region)].join()} label={t('platformMap')} />}
          <Notes notes={notes} busy={isPlaceholderData} />
        </div>
        <Changes />
      </div>
    </main>
  )
}
