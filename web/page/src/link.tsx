import type {ComponentProps, ReactNode} from 'react'
import {t} from './messages'
import {addressOf, changeView, showOnly, useView, type View} from './view'

/** A link to another view, which the browser can also open in a new tab. */
export function Link({to, ...rest}: ComponentProps<'a'> & {to: Partial<View>}): ReactNode {
  return (
    <a
      {...rest}
      href={addressOf(to)}
      onClick={e => {
        if (e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return
        e.preventDefault()
        showOnly(to)
      }}
    />
  )
}

/** Links to what a change did to a node: its former SQL, columns and edges beside the present ones. */
export const ChangeLink = ({id, time}: {id: string; time: string}): ReactNode => (
  <Link className="text-link" to={changeView(id, time)}>
    {t('showChange')}
  </Link>
)

/** Links to the change that a finding is about, if it is about one. */
export const FindingLink = ({
  finding: {kind, node, since},
}: {
  finding: {kind: string; node: {id: string}; since: string}
}): ReactNode => kind.startsWith('CHANGED_') && <ChangeLink id={node.id} time={since} />

export interface Job {
  id: string
  processKind: string
}

/** Reports whether a job builds a model, whose SQL is compiled from a template. */
export const isModel = ({processKind}: Job): boolean => ['DBT', 'SQLMESH', 'DATAFORM'].includes(processKind)

/** Links a line of the SQL of a job. The job's page has the present SQL, so a line of the past is not linked. */
export function LineLink({job, line}: {job: Job; line: number | null}): ReactNode {
  const {at} = useView()
  if (!line) return null
  const text = t(isModel(job) ? 'compiledLine' : 'line', String(line))
  return (
    <small className="line-link">
      {at ? text : <Link to={{about: job.id, tab: 'sql', line: String(line)}}>{text}</Link>}
    </small>
  )
}
