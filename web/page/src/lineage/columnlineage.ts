import type {UseQueryResult} from '@tanstack/react-query'
import {useApi} from '../api/client'
import {ColumnLineageDocument, type ColumnLineageQuery} from '../api/generated'
import type {View} from '../view'
import {valueKinds} from './graph'

/** Reads the lineage of a column, as it was at a time unless that is empty. */
export function useColumnLineage(
  id: string,
  at: string,
  {direct, unimportant}: View,
): UseQueryResult<ColumnLineageQuery & {warning?: string}> {
  const variables = {of: {id}, asOf: at || null, dependencies: direct ? valueKinds : null, unimportant}
  return useApi(ColumnLineageDocument, variables, {enabled: id !== ''})
}
