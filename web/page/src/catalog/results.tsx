// The page of a search's results.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {ResultsDocument, type NodeKind} from '../api/generated'
import {unseenNotes} from '../lineage/unseen'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {Input} from '../reports/filters'
import {parseSearch} from '../search'
import {isSite} from '../site/mode'
import {Failure, Loading, Notes, type Note} from '../state'
import {useTitle} from '../title'
import {everything, show, useView} from '../view'
import {byExposure} from './exposure'
import {More, useLength} from './more'
import {NodeTable, useProblemsOf} from './nodetable'
import {useMissingRegions} from '../outage'

const kinds = ['TABLE', 'VIEW', 'COLUMN', 'JOB', 'TOPIC', 'FILE', 'DASHBOARD', 'METRIC', 'PAGE', 'ENDPOINT']

/** Returns the arguments of a search for a kind. A column has the type and the owners of its data store, so it is left out. */
function selectKind(kind: string, hasWords: boolean): {kinds: NodeKind[] | null; type: string | null} {
  if (kind === 'COLUMN' || kind === 'JOB') return {kinds: [kind === 'JOB' ? 'PROCESS' : kind], type: null}
  return {kinds: kind || !hasWords ? ['DATASTORE', 'PROCESS'] : null, type: kind || null}
}

export function Results(): ReactNode {
  const view = useView()
  const typed = view.find === everything ? '' : view.find
  const asked = parseSearch(typed)
  const tag = view.tag || asked.tag
  const selection = {
    ...asked,
    ...selectKind(view.kind || (asked.type ?? '').toUpperCase(), asked.text !== '' || tag !== null),
    owner: view.owner || asked.owner,
    tag,
  }
  // The server can't search by health or by the exact name of a column, so a long list is narrowed here.
  const [first, grow] = useLength([selection, view.unhealthy, view.filter], view.unhealthy || view.filter ? 1000 : 100)
  const result = useApi(
    ResultsDocument,
    {...selection, first, counted: true},
    {keep: true, refresh: d => (d?.search.indexing ? 3000 : 0)},
  )
  const search = result.data?.search
  const found = search?.edges.map(edge => edge.node) ?? []
  const namesakes = new Map(search?.edges.map(edge => [edge.node.id, edge.namesakes]))
  const [problems, health] = useProblemsOf(found, view.unhealthy)
  useTitle(typed, t('searchResults'))

  const named = found.filter(n => !view.filter || ('path' in n && n.path.toLowerCase() === view.filter.toLowerCase()))
  const matches = named.filter(n => !view.unhealthy || problems.has(n.id))
  const {first: likely, unseen} = byExposure(matches, tag)
  const nodes = view.unseen ? [...likely, ...unseen] : likely
  const notes: Note[] = missingFrom(result, health)
  if (search?.indexing) notes.push({kind: 'cut', text: t('indexing')})
  if (view.unhealthy && search?.pageInfo.hasNextPage) notes.push({kind: 'cut', text: t('checkedFirst', first)})
  if (named.length < found.length)
    notes.push({kind: 'info', text: t('otherNames', found.length - named.length), action: () => show({filter: ''})})
  notes.push(...unseenNotes(view, unseen.length, unseen.length > 0, show))
  const busy = result.isPlaceholderData || (view.unhealthy && health.isLoading)
  const isNarrowed = view.unhealthy || view.filter !== ''
  const isPartial = useMissingRegions().length > 0
  const count = !isNarrowed ? (search?.totalCount ?? null) : search?.pageInfo.hasNextPage ? null : matches.length
  return (
    <>
      <h1>{t('searchResults')}</h1>
      <Filters typed={typed} found={found.flatMap(n => (n.__typename === 'DataStore' ? n.storeKind : []))} />
      <Notes notes={notes} busy={busy} />
      {!search && (result.error ? <Failure error={result.error} retry={() => void result.refetch()} /> : <Loading />)}
      {search && !busy && (
        <p className="quiet" role="status">
          {count === null || isPartial ? t('atLeastMatches', count ?? matches.length) : t('matches', count)}
        </p>
      )}
      {search && search.similar.length > 0 && <p className="warning">{t('nearNames')}</p>}
      <NodeTable nodes={nodes.length > 0 ? nodes : (search?.similar ?? [])} problems={problems} namesakes={namesakes} />
      {search?.pageInfo.hasNextPage && (
        <More left={search.totalCount ? search.totalCount - found.length : null} length={first} grow={grow} />
      )}
    </>
  )
}

/** found has the kinds of the results, which are offered beside the usual ones. */
function Filters({typed, found}: {typed: string; found: string[]}) {
  const view = useView()
  return (
    <div className="fields">
      <label>
        {t('words')}
        <Input type="search" value={typed} apply={text => show({find: text || everything, filter: ''})} />
      </label>
      <label>
        {t('kind')}
        <select value={view.kind} onChange={e => show({kind: e.target.value, filter: ''})}>
          <option value="">{t('all')}</option>
          {[...new Set([...kinds, ...found, view.kind])].filter(Boolean).map(kind => (
            <option key={kind} value={kind}>
              {kind === 'JOB' ? t('job') : term(kind)}
            </option>
          ))}
        </select>
      </label>
      <label>
        {t('owner')}
        <Input type="search" value={view.owner} placeholder={t('all')} apply={owner => show({owner})} />
      </label>
      <label>
        {t('tag')}
        <Input type="search" value={view.tag} placeholder={t('all')} apply={tag => show({tag})} />
      </label>
      {!isSite && (
        <label>
          <input type="checkbox" checked={view.unhealthy} onChange={e => show({unhealthy: e.target.checked})} />
          {t('onlyProblems')}
        </label>
      )}
    </div>
  )
}
