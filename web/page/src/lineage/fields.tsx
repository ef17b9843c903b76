// The fields that the forms for declarations and for flags share.
import {useDeferredValue, useState} from 'react'
import {useApi} from '../api/client'
import {InputsDocument, SearchColumnsDocument, type DetailsQuery} from '../api/generated'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {columnName} from '../names'
import {Notes} from '../state'
import {shortNamespace} from './graph'

type Details = NonNullable<DetailsQuery['node']>

export function FormButtons({label, busy, cancel}: {label: string; busy: boolean; cancel: () => void}) {
  return (
    <div className="links">
      <button className="action" disabled={busy}>
        {label}
      </button>
      <button type="button" className="quiet" onClick={cancel}>
        {t('cancel')}
      </button>
    </div>
  )
}

interface ChoiceProps {
  label: string
  name?: string
  optional?: boolean
  options: [value: string, text: string][]
  choose?: (value: string) => void
}

export function Choice({label, name, optional, options, choose}: ChoiceProps) {
  return (
    <label>
      {label}
      <select name={name} required={!optional} onChange={e => choose?.(e.target.value)}>
        <option value="">{t('choose')}</option>
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}

const place = (n: {namespace: string; region: string | null}) => `${shortNamespace(n.namespace)}, ${n.region}`

/** Chooses any data store, and one of its columns if the flow leads to a column. */
export function NewSource({node, optional = false}: {node: Details; optional?: boolean}) {
  const [text, setText] = useState('')
  const [chosen, choose] = useState('')
  const result = useApi(SearchColumnsDocument, {text: useDeferredValue(text)}, {enabled: text !== '', keep: true})
  const tables = result.data?.search.nodes.filter(n => n.__typename === 'DataStore').filter(n => n.id !== node.id) ?? []
  const columns = tables.find(n => n.id === chosen)?.columns.nodes ?? []
  const byColumn = node.__typename === 'Column' && columns.length > 0
  return (
    <>
      <label>
        {t('findSource')} <input type="search" value={text} onChange={e => setText(e.target.value)} />
      </label>
      <Choice
        label={t(optional ? 'flowSourceIfKnown' : 'flowSource')}
        optional={optional}
        name={byColumn ? '' : 'from'}
        choose={choose}
        options={tables.map(n => [n.id, `${n.name} (${place(n)})`])}
      />
      {byColumn && <Choice key={chosen} label={t('column')} name="from" options={columns.map(c => [c.id, c.path])} />}
      <Notes notes={missingFrom(result)} />
    </>
  )
}

/** Chooses one of the nodes that flow into a node now, except for placeholders. */
export function PresentSource({node}: {node: Details}) {
  const granularity = node.__typename === 'Column' ? 'COLUMN' : 'DATASTORE'
  const result = useApi(InputsDocument, {of: {id: node.id}, granularity})
  const {nodes = [], edges = []} = result.data?.lineage ?? {}
  const sources = nodes
    .map(n => n.node)
    .filter(n => !n.restricted && edges.some(e => e.from === n.id && e.to === node.id))
  return (
    <>
      <Choice
        label={t('flowSource')}
        name="from"
        options={sources.map(n => [n.id, `${columnName(n.name, 'path' in n ? n.path : null)} (${place(n)})`])}
      />
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
    </>
  )
}
