import {Download} from 'lucide-react'
import {Fragment, useMemo, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {DetailsDocument, UpstreamDocument} from '../api/generated'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {Failure, Loading, Notes, Paged} from '../state'
import {show, showLineage, useView} from '../view'
import {isUnseen} from './aside'
import {KindIcon} from './card'
import {Computation} from './computation'
import {NoticeMark, unimportantNotes} from './curation'
import {save} from './export'
import {isColumn, kindOf, nameOf} from './graph'
import {toCsv} from './text'
import {Toolbar} from './toolbar'
import {unseenNotes} from './unseen'
import {shownName, splitFacts, whereabouts} from '../names'
import {useHasRegions} from '../regions'
import {Count, None} from '../outage'

/** Tells how a column is computed, and lists all that a node comes from, the sources first. */
export function LineageTable() {
  const view = useView()
  const of = view.selected || view.of
  const result = useApi(UpstreamDocument, {
    of: {id: of}, granularity: isColumn(of) ? 'COLUMN' : 'DATASTORE', asOf: view.at || null,
    unimportant: view.unimportant, skipUnseen: !view.unseen,
  })
  const {data, error, refetch} = result
  const details = useApi(DetailsDocument, {of: {id: view.at ? `${of}@${view.at}` : of}}, {enabled: !isColumn(of)}).data?.node
  const rows = useMemo(() => {
    const fed = new Set(data?.lineage.edges.filter(e => e.from !== e.to).map(e => e.to))
    const passedOn = new Set(data?.lineage.edges.filter(e => !isUnseen(e)).map(e => e.from))
    const verdicts = new Map(data?.lineage.edges.filter(e => !passedOn.has(e.from)).map(e => [e.from, e.probe]))
    return (data?.lineage.nodes ?? []).filter(n => n.node.id !== of).map(({distance, node}) => ({
      distance: Math.abs(distance), node, kind: node.__typename === 'Column' ? node.dataStore.storeKind : kindOf(node),
      verdict: verdicts.get(node.id), // only if all edges from the node are unseen
      isSource: data!.lineage.complete && !fed.has(node.id), // the end of an answer that was cut is no source
    })).sort((a, b) => Number(!!a.verdict) - Number(!!b.verdict))
  }, [data, of])
  const groups = [true, false].map(isSource => [t(isSource ? 'withoutInputs' : 'otherInputs'), rows.filter(r => r.isSource === isSource)] as const)
  const hasRegions = useHasRegions()
  const {shared, own} = splitFacts(rows, r => [...whereabouts(r.node, hasRegions), r.node.owners.join(', ')])
  if (error) return <Failure error={error} retry={() => void refetch()} />
  const lineage = data?.lineage
  const notes = missingFrom(result)
  const unimportant = lineage?.hidden.unimportant ?? 0, filterNotes = unimportantNotes(view, unimportant, show)
  const unseen = lineage?.hidden.unseen ?? 0, probeNotes = unseenNotes(view, unseen, lineage?.edges.some(isUnseen) ?? false, show)
  const csv = () => {
    const lines = rows.map(r => [r.node.owners.join(', '), r.kind, r.node.region ?? '', r.node.namespace, nameOf(r.node), String(r.distance)])
    const missing = [...notes, ...(unimportant > 0 ? filterNotes : []), ...(unseen > 0 ? probeNotes : [])].map(n => ['', 'INCOMPLETE', '', '', n.text, ''])
    const text = toCsv([['owner', 'kind', 'region', 'namespace', 'name', 'hops'], ...missing, ...lines])
    save('lineage.csv', new Blob([text], {type: 'text/csv'}))
  }
  const columns = details?.__typename === 'DataStore' ? details.columns.nodes : []
  const Inputs = isColumn(of) ? AllInputs : Fragment
  return (
    <main className="list">
      <Toolbar notes={notes} drawn={{skipUnseen: unseen > 0}} />
      <h1>{t('sources')} {lineage && <span className="quiet">{shownName(lineage.root)}</span>}</h1>
      {isColumn(of) && <Computation key={of} column={of} />}
      {columns.length > 0 && (
        <nav className="column-choice" aria-label={t('columns')}>
          <span className="quiet">{t('chooseColumn')}</span>
          <Paged list={columns} size={30}>{shown => shown.map(c => <button key={c.id} onClick={() => show({selected: c.id})}>{c.path}</button>)}</Paged>
        </nav>
      )}
      <Inputs>
        <Notes notes={[...notes, ...filterNotes, ...probeNotes]} />
        {!lineage ? <Loading /> : rows.length === 0 ? <None className="empty">{t('noFlows')}</None> : <>
          <button className="action" onClick={csv}><Download size={14} aria-hidden="true" /> {t('download')}</button>
          {groups.map(([title, rows]) => rows.length > 0 && <Paged key={title} list={rows}>{shown => (
            <table>
              <caption>{title} <Count of={rows.length} /></caption>
              <thead><tr><th>{t('name')}</th><th>{t('kind')}</th><th className="number">{t('distance')}</th></tr></thead>
              <tbody>
                {shown.map(r => (
                  <tr key={r.node.id} data-node={r.node.id}>
                    <td><button onClick={() => showLineage(r.node.id)}><KindIcon kind={r.node.restricted ? 'RESTRICTED' : r.kind} size={13} /> {shownName(r.node)} <NoticeMark notices={r.node.notices} /></button> <small>{[own(r), r.verdict && t(`probe ${r.verdict}`)].filter(Boolean).join(' · ')}</small></td>
                    <td>{term(r.kind)}</td><td className="number">{r.distance}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}</Paged>)}
          {shared && <p className="quiet">{t('allRows', shared)}</p>}
        </>}
      </Inputs>
    </main>
  )
}

const AllInputs = ({children}: {children: ReactNode}) => <details className="all-inputs"><summary>{t('allInputs')}</summary>{children}</details>
