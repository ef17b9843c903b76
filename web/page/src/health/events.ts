// The events of notification rules, in the groups that people choose from.
import type {NotificationEvent} from '../api/generated'
import {word} from './words'

export const eventGroups = {
  failures: ['FAILED_RUN'],
  delays: ['MISSING_RUN', 'LATE_PARTITION', 'DEADLINE_AT_RISK'],
  badData: ['FAILED_TEST', 'ROW_DROP'],
  changes: ['SCHEMA_CHANGE', 'TAG_CHANGE', 'DESCRIPTION_CHANGE', 'SQL_CHANGE', 'PLANNED_CHANGE', 'TAG_SPREAD'],
} satisfies Record<string, NotificationEvent[]>

export type EventGroup = keyof typeof eventGroups

export const groupNames = Object.keys(eventGroups) as EventGroup[]

/** Names the whole groups among some events, and the other events one by one. */
export function describeEvents(events: readonly NotificationEvent[]): string {
  const parts = groupNames.flatMap(group => {
    const all: NotificationEvent[] = eventGroups[group]
    const chosen = all.filter(event => events.includes(event))
    return chosen.length === all.length ? [word(group)] : chosen.map(e => e.toLowerCase().replaceAll('_', ' '))
  })
  return parts.join(', ')
}
