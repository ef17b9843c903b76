import type {ReactNode} from 'react'
import {missingFrom, type Result} from '../missing'
import {Failure, Loading, Notes} from '../state'

/** How often the state of the servers is read again, in milliseconds. */
export const refresh = 5000

interface Props<Data> {
  result: Result & {data: Data | undefined}
  children: (data: Data) => ReactNode
}

/** Shows the data of a query with what it lacks, or why there is none. */
export function Answer<Data>({result, children}: Props<Data>): ReactNode {
  if (!result.data) return result.error ? <Failure error={result.error} retry={() => result.refetch()} /> : <Loading />
  return (
    <>
      <Notes notes={missingFrom(result)} />
      {children(result.data)}
    </>
  )
}
