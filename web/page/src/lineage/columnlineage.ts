import type {UseQueryResult} from '@tanstack/react-query'
import {useApi} from '../api/client'
import {ColumnLineageDocument, type ColumnLineageQuery} from '../api/generated'
import type {View} from '../view'
import {valueKinds} from './graph'
import {skipsUnseen} from './shown'

/** Reads the lineage of a column, as it was at a time unless that is empty. */
export function useColumnLineage(
  id: string,
  at: string,
  view: View,
): UseQueryResult<ColumnLineageQuery & {warning?: string}> {
  const filter = {unimportant: view.unimportant, skipUnseen: skipsUnseen(view)}
  const variables = {of: {id}, asOf: at || null, dependencies: view.direct ? valueKinds : null, ...filter}
  return useApi(ColumnLineageDocument, variables, {enabled: id !== ''})
}
