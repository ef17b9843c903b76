import {useMutation} from '@tanstack/react-query'
import type {ReactNode} from 'react'
import {queries} from '../api/client'
import {Failure} from '../state'

export interface Change {
  /** Sends a mutation, and then reads again what the page shows. */
  send: (mutation: () => Promise<unknown>) => void
  pending: boolean
  /** Shows why the last one failed, or is null. */
  failure: ReactNode
  error: Error | null
}

export function useChange(): Change {
  const {mutate, error, variables, isPending} = useMutation({
    mutationFn: (mutation: () => Promise<unknown>) => mutation(),
    networkMode: 'always',
    onSuccess: () => queries.invalidateQueries(),
  })
  return {
    send: mutate,
    pending: isPending,
    error,
    failure: error && <Failure error={error} retry={() => mutate(variables)} />,
  }
}
