// The columns of a data store, with all that is known of each.
import {useDeferredValue, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {ColumnsDocument, UsageDocument, type ColumnsQuery} from '../api/generated'
import {LockMark} from '../lineage/marks'
import {Chip} from '../lineage/tags'
import {Link} from '../link'
import {language, t} from '../messages'
import {missingFrom} from '../missing'
import {isSite} from '../site/mode'
import {Failure, Loading, Notes, Paged} from '../state'
import {show, useView} from '../view'
import {BriefDescription, Description} from './description'
import {useFolding} from './folding'
import {briefType} from './nesting'
import {TestChips} from './testlist'
import type {Test} from './tests'
import {Breakable} from '../breakable'
import {groupBy} from '../groupby'

type Column = Extract<ColumnsQuery['node'], {columns: unknown}>['columns']['nodes'][number]

/** Up to this many columns have their whole descriptions. */
const fewColumns = 8

export function Columns({id, isWritten, tests}: {id: string; isWritten: boolean; tests: Test[]}): ReactNode {
  const {filter} = useView()
  const wanted = useDeferredValue(filter.trim().toLowerCase())
  const result = useApi(ColumnsDocument, {of: {id}})
  const usage = useApi(UsageDocument, {of: {id}}).data?.usage
  const store = result.data?.node
  const all = store && 'columns' in store ? store.columns.nodes : []
  const textOf = (c: Column) => [c.path, c.type, c.description, ...c.tags.map(tag => tag.name)].join(' ').toLowerCase()
  const columns = all.filter(c => wanted.split(' ').every(word => textOf(c).includes(word)))
  const [rows, handleOf] = useFolding(columns, wanted !== '')
  if (result.error && !store) return <Failure error={result.error} retry={() => void result.refetch()} />
  if (!store || !('columns' in store)) return <Loading />

  const tested = groupBy(
    tests.flatMap(test => test.columns.map(column => ({...test, column}))),
    test => test.column.toLowerCase(),
  )
  const reads = usage?.logged ? new Map(usage.columns.map(c => [c.path.toLowerCase(), c.reads])) : undefined
  const {totalCount} = store.columns
  const hasTypes = all.some(c => c.type)
  const hasTests = all.some(c => tested.has(c.path.toLowerCase()))
  return (
    <>
      <div className="fields">
        <input
          type="search"
          value={filter}
          placeholder={t('filterColumns')}
          aria-label={t('filterColumns')}
          onChange={e => show({filter: e.target.value}, true)}
        />
        {wanted && <span role="status">{t('hopsOf', columns.length, all.length)}</span>}
      </div>
      <Notes notes={missingFrom(result)} />
      <Paged list={rows} size={500}>
        {shown => (
          <table className="column-list stacking">
            <thead>
              <tr>
                <th className="name">{t('name')}</th>
                {hasTypes && <th className="type">{t('type')}</th>}
                <th className="meaning">{t('description')}</th>
                {hasTests && <th className="tests">{t('tests')}</th>}
                {usage && reads && (
                  <th className="reads number">
                    {t('queries')} <small>{t('inLoggedDays', usage.days.length)}</small>
                  </th>
                )}
                {!isSite && <th className="questions-of">{t('lineage')}</th>}
              </tr>
            </thead>
            <tbody>
              {shown.map(row => {
                const c = row.column
                return (
                  <tr key={c.id}>
                    <td>
                      {handleOf(row)}
                      {c.restricted && <LockMark />}{' '}
                      <Link to={{of: id, selected: c.id}}>
                        <Breakable text={row.name} />
                      </Link>
                    </td>
                    {hasTypes && <td className="quiet">{briefType(row)}</td>}
                    <td className="meaning">
                      {rows.length > fewColumns ? (
                        <BriefDescription id={c.id} text={c.description} />
                      ) : (
                        <Description text={c.description} />
                      )}
                      <span className="tags">
                        {c.tags.map((tag, i) => (
                          <Chip key={i} tag={tag} />
                        ))}
                      </span>
                    </td>
                    {hasTests && (
                      <td>
                        <span className="tags">
                          <TestChips tests={tested.get(c.path.toLowerCase()) ?? []} />
                        </span>
                      </td>
                    )}
                    {reads && (
                      <td className="number">{(reads.get(c.path.toLowerCase()) ?? 0).toLocaleString(language)}</td>
                    )}
                    {!isSite && (
                      <td className="questions-of">
                        {isWritten && <Link to={{of: id, selected: c.id, table: 'up'}}>{t('howComputed')}</Link>}
                        <Link to={{of: id, selected: c.id, table: 'down', change: 'DROP'}}>{t('whatBreaks')}</Link>
                      </td>
                    )}
                  </tr>
                )
              })}
            </tbody>
          </table>
        )}
      </Paged>
      {totalCount > all.length && <p className="warning">{t('moreColumns', totalCount - all.length)}</p>}
      {usage && usage.readsOfUnknownColumns > 0 && (
        <p className="warning">{t('unknownColumns', usage.readsOfUnknownColumns)}</p>
      )}
    </>
  )
}
