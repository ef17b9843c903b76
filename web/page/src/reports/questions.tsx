// The names of reports in the reader's language, and the questions that lead to them.
import {useApi} from '../api/client'
import {ReportListDocument, type ReportListQuery} from '../api/generated'
import {t} from '../messages'
import {showReport} from '../view'

export type ReportInfo = ReportListQuery['reports'][number]

const translated = [
  'security',
  'quality',
  'heat',
  'cost',
  'unused',
  'layers',
  'drift',
  'connections',
  'owners',
] as const

/** Returns the title of a report and the question that it answers. One that the page does not know has the server's title for both. */
export function wordsOf({name, title}: ReportInfo): {title: string; question: string} {
  const known = translated.find(n => n === name)
  return known ? {title: t(`report ${known}`), question: t(`question ${known}`)} : {title, question: title}
}

const featured = ['security', 'unused', 'quality']

/** The most common questions, for the first page. */
export function Questions() {
  const reports = useApi(ReportListDocument, {}).data?.reports ?? []
  return (
    <nav className="questions" aria-label={t('reports')}>
      {featured
        .flatMap(name => reports.find(r => r.name === name) ?? [])
        .map(report => (
          <button key={report.name} onClick={() => showReport(report.name)}>
            {wordsOf(report).question}
          </button>
        ))}
    </nav>
  )
}
