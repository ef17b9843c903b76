// The dead letters of all regions.
import {useState, type ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {
  DeadLettersDocument,
  DropDeadLetterDocument,
  ReplayDeadLetterDocument,
  type DeadLettersQuery,
} from '../api/generated'
import {DataTable, Time} from '../datatable'
import {useChange} from '../health/change'
import {t} from '../messages'
import {Paged} from '../state'
import {Answer, refresh} from './answer'
import {word} from './words'
import {None} from '../outage'

/** The most that the server lists for a region. */
const first = 1000

export function Rejected(): ReactNode {
  const result = useApi(DeadLettersDocument, {first}, {refresh: 3 * refresh})
  const headings = (['time', 'region', 'subject', 'reason', 'actions'] as const).map(key => word(key))
  return (
    <Answer result={result}>
      {({deadLetters: {letters, hasMore}}) =>
        letters.length === 0 ? (
          <None>{word('noRejected')}</None>
        ) : (
          <>
            {hasMore && <p className="warning">{word('onlyOldest', first)}</p>}
            <Paged list={letters}>
              {shown => (
                <DataTable label={word('rejected')} headings={headings}>
                  {shown.map(letter => (
                    <Letter key={`${letter.region} ${letter.key}`} letter={letter} />
                  ))}
                </DataTable>
              )}
            </Paged>
          </>
        )
      }
    </Answer>
  )
}

function Letter({letter}: {letter: DeadLettersQuery['deadLetters']['letters'][number]}): ReactNode {
  const {region, key, at, subject, reason} = letter
  const [dropping, setDropping] = useState(false)
  const change = useChange()
  const replay = () => change.send(() => request(ReplayDeadLetterDocument, {region, key}))
  const drop = () => change.send(() => request(DropDeadLetterDocument, {region, key}))
  return (
    <tr>
      <td>
        <Time at={at} /> <small>{key}</small>
      </td>
      <td>{region}</td>
      <td>{subject}</td>
      <td>
        {reason}{' '}
        {change.error && (
          <p className="problem" role="alert">
            {change.error.message}
          </p>
        )}
      </td>
      <td>
        <button className="action" disabled={change.pending} onClick={replay}>
          {word('replay')}
        </button>
        <button className="action" onClick={() => setDropping(!dropping)}>
          {dropping ? t('cancel') : word('drop')}
        </button>
        {dropping && (
          <button className="action danger" disabled={change.pending} onClick={drop}>
            {word('dropForGood')}
          </button>
        )}
      </td>
    </tr>
  )
}
