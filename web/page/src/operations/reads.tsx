// Who has read tagged data, by tag, table or user.
import {useState, type ReactNode} from 'react'
import {ApiError, useApi} from '../api/client'
import {FindDocument, ReadsDocument, type ReadsQuery, type ReadStoreFragment} from '../api/generated'
import {More, useLength} from '../catalog/more'
import {DataTable, Time} from '../datatable'
import {save} from '../lineage/export'
import {toCsv} from '../lineage/text'
import {Link} from '../link'
import {formatTime, t} from '../messages'
import {missingFrom} from '../missing'
import {Input} from '../reports/filters'
import {WithRole} from '../roles'
import {Paged} from '../state'
import {useTitle} from '../title'
import {show, useView} from '../view'
import {Answer} from './answer'
import {word} from './words'
import {None} from '../outage'
import {Matches} from '../matches'
import {useTagSettings} from '../tagsettings'

const periods = [7, 30, 90]
const day = 86_400_000

export function Reads(): ReactNode {
  useTitle(t('readsTab'), t('reports'))
  return (
    <>
      <h1>{word('readsQuestion')}</h1>
      <WithRole role="auditor">
        <Selection />
      </WithRole>
    </>
  )
}

function Selection(): ReactNode {
  const {tag: chosenTag, filter: typed, selected, user, days} = useView()
  const table = useApi(FindDocument, {of: {id: selected}}, {enabled: selected !== ''}).data?.node?.name ?? typed

  // The server needs something to select by. The default tag gives way to a table or a user, whose reads it would hide.
  const {definitions = [], levels = []} = useTagSettings() ?? {}
  const tags = [...new Set([...definitions.map(d => d.name), ...levels])].filter(name => name !== levels[0])
  const defaultTag = selected || typed || user ? '' : (tags.find(name => name === 'pii') ?? tags[0] ?? '')
  const tag = chosenTag || defaultTag
  const [now] = useState(Date.now)
  const selection = {
    tag: tag || null,
    user: user || null,
    of: selected ? {id: selected} : typed ? {name: typed} : null,
    from: new Date(now - days * day).toISOString(),
  }
  const [first, grow] = useLength([tag, selected, typed, user, days], 100)
  const enabled = Boolean(tag || selected || typed || user)
  const result = useApi(ReadsDocument, {...selection, first}, {enabled})
  const isUnclear =
    !selected && result.error instanceof ApiError && ['AMBIGUOUS', 'NOT_FOUND'].includes(result.error.code)
  const download = ({readers}: ReadsQuery['reads']) => {
    const rows = [
      ['user', 'region', 'namespace', 'table', 'tags', 'reads', 'last_read'],
      ...readers.map(({dataStore: d, ...r}) => [
        r.user,
        d.region ?? '',
        d.namespace,
        d.name,
        r.tags.join(' '),
        String(r.reads),
        r.lastRead,
      ]),
      ...missingFrom(result).map(note => [note.text]),
    ]
    save('reads.csv', new Blob([toCsv(rows)], {type: 'text/csv'}))
  }
  return (
    <>
      <div className="controls">
        <label>
          {t('tag')}{' '}
          <Input type="search" value={chosenTag} placeholder={defaultTag || t('all')} apply={tag => show({tag})} />
        </label>
        <label>
          {word('table')}{' '}
          <Input type="search" value={table} placeholder={t('all')} apply={filter => show({filter, selected: ''})} />
        </label>
        <label>
          {word('user')} <Input type="search" value={user} placeholder={t('all')} apply={user => show({user})} />
        </label>
        <label>
          {word('period')}
          <select value={days} onChange={e => show({days: Number(e.target.value)})}>
            {[...new Set([...periods, days])].map(n => (
              <option key={n} value={n}>
                {word('lastDays', n)}
              </option>
            ))}
          </select>
        </label>
        {result.data && (
          <button className="action" onClick={() => download(result.data.reads)}>
            {t('download')}
          </button>
        )}
      </div>
      {tag && (
        <p className="controls">
          {word('readsOfTag', tag)}
          {tags
            .filter(name => name !== tag)
            .map(name => (
              <button key={name} className="action" onClick={() => show({tag: name})}>
                {word('otherTag', name)}
              </button>
            ))}
        </p>
      )}
      {isUnclear ? (
        <>
          <h2>{word('whichTable', typed)}</h2>
          <Matches text={typed} kinds={['DATASTORE']} choose={node => show({selected: node.id, filter: ''})} />
        </>
      ) : enabled ? (
        <Answer result={result}>
          {({reads}) => (
            <>
              <Tables answer={reads} />
              <More left={reads.next ? null : 0} length={first} grow={grow} />
            </>
          )}
        </Answer>
      ) : (
        <p className="quiet">{word('chooseReads')}</p>
      )}
    </>
  )
}

const Store = ({store}: {store: ReadStoreFragment}): ReactNode => (
  <Link to={{about: store.id}} title={[store.region, store.namespace].filter(Boolean).join(' · ')}>
    {store.name}
  </Link>
)

function Tables({answer: {from, readers, reads}}: {answer: ReadsQuery['reads']}): ReactNode {
  const title = word('readers', formatTime(from))
  if (readers.length === 0)
    return (
      <>
        <h2>{title}</h2>
        <None>{word('noReads')}</None>
      </>
    )
  return (
    <>
      <h2>{title}</h2>
      <Paged list={readers}>
        {shown => (
          <DataTable
            label={title}
            headings={[word('user'), word('table'), t('tag'), word('reads'), word('lastRead')]}
            numbers={[3]}
          >
            {shown.map((r, i) => (
              <tr key={i}>
                <td>{r.user || word('unknown')}</td>
                <td>
                  <Store store={r.dataStore} />
                </td>
                <td>{r.tags.join(', ')}</td>
                <td className="number">{r.reads}</td>
                <td>
                  <Time at={r.lastRead} />
                </td>
              </tr>
            ))}
          </DataTable>
        )}
      </Paged>
      <h2>{word('eachRead')}</h2>
      <DataTable
        label={word('eachRead')}
        headings={(['time', 'user', 'table', 'columns', 'statement'] as const).map(key => word(key))}
      >
        {reads.map((r, i) => (
          <tr key={i}>
            <td>
              <Time at={r.time} />
            </td>
            <td>{r.user || word('unknown')}</td>
            <td>
              <Store store={r.dataStore} /> {r.through && <small>{word('through', r.through)}</small>}
            </td>
            <td>{[...r.columns, ...(r.allColumnsKnown ? [] : ['…'])].join(', ')}</td>
            <td>
              <code>{r.statement}</code>
            </td>
          </tr>
        ))}
      </DataTable>
    </>
  )
}
