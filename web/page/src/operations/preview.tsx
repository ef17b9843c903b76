// The messages that a rule would cause.
import type {ReactNode} from 'react'
import {isForbidden, useApi} from '../api/client'
import {AlertPreviewDocument, type AlertFragment, type NotificationRuleInput} from '../api/generated'
import {DataTable, Time} from '../datatable'
import {Answer} from './answer'
import {word} from './words'

export function Message({message: {title, lines}}: {message: AlertFragment}): ReactNode {
  if (lines.length === 0) return title
  return (
    <details>
      <summary>{title}</summary>
      {lines.map((line, i) => (
        <small key={i}>{line}</small>
      ))}
    </details>
  )
}

/** Shows the messages of a rule that is not saved yet, or else of the saved one with the name. */
export function Preview({name, rule}: {name: string; rule?: NotificationRuleInput}): ReactNode {
  const result = useApi(AlertPreviewDocument, rule ? {rule} : {name})
  // The server refuses previews to restricted readers, who have not asked for that of a new rule.
  if (rule && result.error && isForbidden(result.error)) return null
  return (
    <Answer result={result}>
      {({notificationDryRun: {messages, totalCount}}) => (
        <>
          <h2>{word('wouldSend', name, totalCount)}</h2>
          {messages.length > 0 && (
            <DataTable label={word('preview')} headings={[word('time'), word('message')]}>
              {messages.toReversed().map((message, i) => (
                <tr key={i}>
                  <td>
                    <Time at={message.time} />
                  </td>
                  <td>
                    <Message message={message} />
                  </td>
                </tr>
              ))}
            </DataTable>
          )}
          {totalCount > messages.length && <p className="quiet">{word('newest', messages.length)}</p>}
        </>
      )}
    </Answer>
  )
}
