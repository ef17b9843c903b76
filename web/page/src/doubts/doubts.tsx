// The Doubts view: the causes of all doubts in the graph.
import {useState, type ReactNode} from 'react'
import {isForbidden, useApi} from '../api/client'
import {DoubtCausesDocument} from '../api/generated'
import {refreshList} from '../catalog/folders'
import {More, useLength} from '../catalog/more'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {Failure, Loading, Notes, Paged} from '../state'
import {useTitle} from '../title'
import {Accept, PlaceItem, type RankedCause} from './places'
import {word} from './words'

export function Doubts(): ReactNode {
  useTitle(t('doubts'), t('reports'))
  return (
    <>
      <div>
        <h1>{word('question')}</h1>
        <p className="quiet">{word('intro')}</p>
      </div>
      <Causes />
    </>
  )
}

function Causes() {
  const [first, grow] = useLength('causes', 100)
  const {data, error, refetch, isPlaceholderData} = useApi(
    DoubtCausesDocument,
    {first},
    {keep: true, refresh: d => refreshList(d?.doubtCauses.doubts)},
  )
  if (error && isForbidden(error)) return <p role="alert">{word('forbidden')}</p>
  if (!data) return error ? <Failure error={error} retry={() => void refetch()} /> : <Loading />

  // An incomplete list is not necessarily truncated, so it gets its own note.
  const {causes, totalCount, complete, doubts, gaps} = data.doubtCauses
  const coverage = {...data, doubtCauses: {doubts, gaps}}
  const notes = missingFrom({data: coverage, error, refetch})
  if (!complete || doubts.length > 0) notes.push({kind: 'gap', text: word('incomplete')})
  return (
    <>
      <Notes notes={notes} busy={isPlaceholderData} />
      {totalCount === 0 && notes.length === 0 && <p>{word('none')}</p>}
      <ol className="doubt-causes">
        {causes.map(ranked => (
          <CauseItem key={ranked.cause.id} ranked={ranked} />
        ))}
      </ol>
      <More left={totalCount - causes.length} length={first} grow={grow} />
    </>
  )
}

function CauseItem({ranked: {cause, affectedCount, places}}: {ranked: RankedCause}) {
  const [isExpanded, setExpanded] = useState(false)
  const open = places.filter(p => !p.acceptance)
  const expired = open.filter(p => p.acceptanceExpired).length
  const canAccept = cause.kind !== 'FAILING_SOURCE'
  const counts = [
    open.length > 0 && word('openCount', open.length),
    open.length < places.length && word('acceptedCount', places.length - open.length),
    expired > 0 && word('expiredCount', expired),
  ]
  return (
    <li className={open.length > 0 ? '' : 'quiet'}>
      <div className="cause-title">
        <h2>{cause.summary}</h2>
        {affectedCount > 0 && <span className="warning">{word('affected', affectedCount)}</span>}
      </div>
      {open.length > 0 && <p>{cause.remedy}</p>}
      <details onToggle={e => setExpanded(e.currentTarget.open)}>
        <summary>{counts.filter(Boolean).join(' · ')}</summary>
        {canAccept && open.length > 1 && <Accept places={open} label={word('acceptAll', open.length)} />}
        {isExpanded && (
          <Paged list={places}>
            {shown => (
              <ul>
                {shown.map(place => (
                  <PlaceItem
                    key={place.stableId + place.checksum}
                    place={place}
                    summary={cause.summary}
                    canAccept={canAccept}
                  />
                ))}
              </ul>
            )}
          </Paged>
        )}
      </details>
    </li>
  )
}
