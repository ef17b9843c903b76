// The note that expands to the doubts of an answer.
import type {ReactNode} from 'react'
import {isComponent} from '../component/mode'
import {Link} from '../link'
import {t} from '../messages'
import {isSite} from '../site/mode'
import {doubtsReport} from '../view'
import {countDoubts, type Cause} from './causes'

/** These causes depend on the question, so the list for the whole graph leaves them out. */
const unlisted: Cause['kind'][] = ['NOT_CONNECTED', 'INCOMPLETE_ANSWER']

export function DoubtNote({text, causes}: {text: string; causes: Cause[]}): ReactNode {
  const isListed = !isSite && !isComponent && causes.some(c => !unlisted.includes(c.kind))
  return (
    <details>
      <summary>{text}</summary>
      <div tabIndex={0} role="group" aria-label={text}>
        {causes.map(cause => (
          <CauseDetails key={cause.id} cause={cause} isOnly={causes.length === 1} />
        ))}
      </div>
      {isListed && (
        <p>
          <Link to={{report: doubtsReport}}>{t('allDoubts')}</Link>
        </p>
      )}
    </details>
  )
}

/** If there is only one cause, the note's own text already describes it, unless it is accepted. */
function CauseDetails({cause: {summary, remedy, doubts}, isOnly}: {cause: Cause; isOnly: boolean}) {
  const isAccepted = doubts.every(d => d.acceptance)
  const messages = doubts.map(d => {
    const remark = d.acceptance ? d.acceptance.reason : d.remedy !== remedy && d.remedy
    return (
      <p key={d.message}>
        {d.message}
        {remark && <em> — {remark}</em>}
      </p>
    )
  })
  const advice = !isAccepted && (
    <p>
      <em>{remedy}</em>
    </p>
  )
  if (isOnly)
    return (
      <>
        {advice}
        {(isAccepted || doubts.length > 1) && messages}
      </>
    )
  return (
    <section className="cause">
      {doubts.length === 1 ? (
        messages
      ) : (
        <details>
          <summary>{t('causeCount', countDoubts(doubts), summary)}</summary>
          {messages}
        </details>
      )}
      {advice}
    </section>
  )
}
