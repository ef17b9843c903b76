// Saves the selected rows of a report as a file.
import type {ReactNode} from 'react'
import {request} from '../api/client'
import {ReportDocument, type ReportQueryVariables} from '../api/generated'
import {useChange} from '../health/change'
import {save} from '../lineage/export'
import {toCsv} from '../lineage/text'
import {t} from '../messages'
import type {Note} from '../state'
import {csvRows} from './rows'

interface Props {
  /** The query for as many rows as the server returns at once. */
  variables: ReportQueryVariables
  notes: Note[]
}

export function Download({variables, notes}: Props): ReactNode {
  const change = useChange()
  const download = async () => {
    const {report} = await request(ReportDocument, variables)
    if (!report.ready) throw new Error(t('computing'))
    const left = report.totalCount - report.rows.length
    const missing = notes.filter(n => n.kind !== 'info' || n.causes).map(n => n.text)
    const rows = [
      ...csvRows(report),
      ...[...missing, ...(left > 0 ? [t('omittedRows', left)] : [])].map(text => [text]),
    ]
    save(`${variables.name}.csv`, new Blob([toCsv(rows)], {type: 'text/csv'}))
  }
  return (
    <>
      <button className="action" disabled={change.pending} onClick={() => change.send(download)}>
        {t('download')}
      </button>
      {change.failure}
    </>
  )
}
