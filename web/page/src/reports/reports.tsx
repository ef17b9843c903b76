// The reports on the whole graph. They all have one shape, so nothing here depends on which is shown.
import {LoaderCircle} from 'lucide-react'
import {lazy, useState} from 'react'
import {useApi} from '../api/client'
import {ReportDocument, ReportListDocument, type ReportQuery} from '../api/generated'
import {Doubts} from '../doubts/doubts'
import {formatDuration} from '../health/format'
import {formatTime, t} from '../messages'
import {missingFrom, type Result} from '../missing'
import {Failure, Loading, Notes, type Note} from '../state'
import {useTitle} from '../title'
import {doubtsReport, firstReport, readsReport, showReport, useView} from '../view'
import {Download} from './download'
import {Filters, TagFilter} from './filters'
import {wordsOf, type ReportInfo} from './questions'
import {parseOptions, type Report} from './rows'
import {Starter} from './starter'
import {Summary} from './summary'
import {ReportTable} from './table'
import {CopyCommand} from './copycommand'

const Reads = lazy(() => import('../operations/reads').then(m => ({default: m.Reads})))

export function Reports() {
  const view = useView()
  const {data, error, refetch} = useApi(ReportListDocument, {})
  if (error && !data) return <Failure error={error} retry={() => void refetch()} />
  if (!data) return <Loading />
  const showsDoubts = view.report === doubtsReport
  const chosen = view.report === firstReport ? data.reports[0] : data.reports.find(r => r.name === view.report)
  return (
    <main className="list reports">
      <nav className="toolbar" aria-label={t('reports')}>
        {data.reports.map(r => (
          <button
            key={r.name}
            aria-current={r === chosen}
            title={wordsOf(r).question}
            onClick={() => showReport(r.name)}
          >
            {wordsOf(r).title}
          </button>
        ))}
        <button aria-current={view.report === readsReport} onClick={() => showReport(readsReport)}>
          {t('readsTab')}
        </button>
        <button aria-current={showsDoubts} onClick={() => showReport(doubtsReport)}>
          {t('doubts')}
        </button>
      </nav>
      {showsDoubts ? (
        <Doubts />
      ) : view.report === readsReport ? (
        <Reads />
      ) : chosen ? (
        <ReportView key={chosen.name} info={chosen} />
      ) : (
        <p className="empty">{t('noReport')}</p>
      )}
    </main>
  )
}

const pageSize = 100
/** The most rows that the server returns at once. */
const mostRows = 10_000

/** Returns the milliseconds until a report is read again: soon while a result is being computed. */
const refresh = (data?: ReportQuery): number =>
  data?.report.ready === false ? 1000 : data?.report.computing ? 5000 : 60_000

function ReportView({info}: {info: ReportInfo}) {
  const view = useView()
  const selection = {
    name: info.name,
    options: parseOptions(view.options),
    kinds: view.kind ? [view.kind] : null,
    owner: view.owner || null,
    namespace: view.namespace || null,
    tag: view.tag || null,
    sort: view.sort || 'finding',
    descending: view.descending,
  }
  // More rows are one longer page, so that all are of the same result. Another selection begins with a short one.
  const key = JSON.stringify(selection)
  const [length, setLength] = useState({key, first: pageSize})
  const first = length.key === key ? length.first : pageSize
  const result = useApi(ReportDocument, {...selection, first}, {keep: true, refresh})
  const report = result.data?.report
  useTitle(wordsOf(info).title, t('reports'))
  return (
    <>
      <div className="title">
        <h1>{wordsOf(info).question}</h1>
        <p className="quiet">{info.description}</p>
      </div>
      {report?.ready && (
        <Summary report={report} name={info.name} isFiltered={Boolean(view.owner || view.namespace || view.tag)} />
      )}
      {info.name === 'security' && <Starter />}
      {report?.ready && <Notes notes={notesOf(report, result)} />}
      <Filters
        options={info.options}
        kinds={report?.kinds ?? []}
        status={report?.ready && <Status report={report} busy={result.isPlaceholderData} />}
      >
        {(view.tag || report?.columns.some(c => c.key === 'tag')) && <TagFilter />}
        {report?.ready && <Download variables={{...selection, first: mostRows}} notes={notesOf(report, result)} />}
        <CopyCommand name={info.name} />
      </Filters>
      {!report && (result.error ? <Failure error={result.error} retry={() => void result.refetch()} /> : <Loading />)}
      {report?.ready === false && <Computing result={result} />}
      {report?.ready && (
        <>
          {report.rows.length > 0 && <ReportTable report={report} />}
          {report.totalCount > report.rows.length && (
            <More
              left={report.totalCount - report.rows.length}
              first={first}
              load={next => setLength({key, first: next})}
            />
          )}
        </>
      )}
    </>
  )
}

/** Lists what a report lacks. It can be incomplete without being cut, which its own notes then explain. */
function notesOf({gaps, doubts, complete, omittedCount, notes}: Report, result: Result): Note[] {
  const data = {...result.data, report: {gaps, doubts}}
  const list = missingFrom({data, error: result.error, refetch: result.refetch})
  if (omittedCount > 0) list.push({kind: 'cut', text: t('omittedRows', omittedCount)})
  else if (!complete && gaps.length === 0) list.push({kind: 'gap', text: t('incompleteReport')})
  return [...list, ...notes.map((text): Note => ({kind: 'info', text}))]
}

const Spinner = ({size}: {size: number}) => <LoaderCircle className="spin" size={size} aria-hidden="true" />

function Computing({result: {error, refetch}}: {result: Result}) {
  if (error) return <Failure error={error} retry={() => void refetch()} />
  return (
    <p className="empty" role="status">
      <Spinner size={18} /> {t('computing')}
    </p>
  )
}

/** Counts the selected rows, and tells the age of the result. */
function Status({report, busy}: {report: Report; busy: boolean}) {
  const {totalCount, time, ageSeconds, computing} = report
  const parts = [
    report.gaps.length === 0 ? t('rowCount', totalCount) : totalCount > 0 && t('atLeast', t('rowCount', totalCount)),
    time && t('reportAge', formatTime(time), formatDuration((ageSeconds ?? 0) * 1000)),
    computing && t('computingNewer'),
  ]
  return (
    <p className="quiet status">
      {parts.filter(Boolean).join(' · ')} {(busy || computing) && <Spinner size={13} />}
    </p>
  )
}

function More({left, first, load}: {left: number; first: number; load: (first: number) => void}) {
  if (first >= mostRows) return <p className="warning">{t('omittedRows', left)}</p>
  return (
    <button className="action" onClick={() => load(Math.min(mostRows, 2 * first))}>
      {t('more', left)}
    </button>
  )
}
