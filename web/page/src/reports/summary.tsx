// What a report begins with: its answer, and then its other figures.
import {language, t} from '../messages'
import {formatValue, type Report} from './rows'
import {word} from './words'

type Figure = Report['summary'][number]

/** The figures count all rows, so they are left out if an owner or a tag is selected. */
export function Summary({report, name, isFiltered}: {report: Report; name: string; isFiltered: boolean}) {
  const figures = isFiltered ? [] : report.summary
  const lead = figures.find(f => f.label === report.headline && f.value.number !== null)
  // A report without findings may still have rows to look at, or have had nothing to check.
  const isOpen = report.findingCount === 0 && (!report.complete || report.doubts.length + report.notes.length > 0)
  const missing = report.gaps.map(gap => gap.region).join(', ')
  return (
    <div className="summary">
      {missing && <p className="warning">{word('figuresWithout', missing)}</p>}
      {lead && <Figures figures={[{...roundedDown(lead), ...(name === 'quality' && {label: word('understood')})}]} />}
      {report.kinds.some(k => k.finding) && (
        <p className={lead ? '' : 'finding-count'}>
          {!isOpen
            ? t('findings', report.findingCount)
            : t(report.totalCount > 0 ? 'rowsToReview' : 'nothingToReview', report.totalCount)}{' '}
          {!isOpen && !report.complete && <small>{word('notAll')}</small>}
        </p>
      )}
      {lead ? (
        <details className="other-figures">
          <summary>{word('otherFigures')}</summary>
          <Figures figures={figures.filter(f => f !== lead)} />
        </details>
      ) : (
        <Figures figures={figures} />
      )}
    </div>
  )
}

/** Rounds a share as the summary of a scan does, so that only all is 100%. */
function roundedDown(figure: Figure): Figure {
  if (figure.type !== 'PERCENT') return figure
  return {...figure, value: {...figure.value, number: Math.floor((figure.value.number ?? 0) * 100 + 1e-9) / 100}}
}

function Figures({figures}: {figures: Figure[]}) {
  if (figures.length === 0) return null
  return (
    <dl className="figures">
      {figures.map(({label, type, value}) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{formatValue(value, type, language)}</dd>
        </div>
      ))}
    </dl>
  )
}
