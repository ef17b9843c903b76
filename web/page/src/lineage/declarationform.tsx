// The form that declares or removes a flow, an owner, a description or a tag.
import {useId, useState} from 'react'
import {isWithheld} from '../api/client'
import type {DeclarationInput, DetailsQuery} from '../api/generated'
import {t} from '../messages'
import {useTagSettings} from '../tagsettings'
import {Choice, FormButtons, NewSource, PresentSource} from './fields'

type Details = NonNullable<DetailsQuery['node']>
type Change = `${'DECLARE' | 'REMOVE'} ${DeclarationInput['kind']}`

const kinds = {
  DataStore: ['FLOW', 'OWNER', 'DESCRIPTION', 'TAG'],
  Column: ['FLOW', 'DESCRIPTION', 'TAG'],
  Process: ['OWNER', 'DESCRIPTION', 'TAG'],
} as const

interface Props {
  node: Details
  /** Whether the form begins with adding a tag. */
  tagging: boolean
  busy: boolean
  save: (change: DeclarationInput) => void
  cancel: () => void
}

export function DeclarationForm({node, tagging, busy, save, cancel}: Props) {
  const changes = kinds[node.__typename].flatMap(kind => [`DECLARE ${kind}`, `REMOVE ${kind}`] as const)
  const [change, setChange] = useState<Change>(tagging ? 'DECLARE TAG' : changes[0]!)
  const description = isWithheld(node.description) ? '' : (node.description ?? '')
  const submit = (form: HTMLFormElement) => {
    const [action, kind] = change.split(' ') as ['DECLARE' | 'REMOVE', DeclarationInput['kind']]
    const {from, value = null, why = null} = Object.fromEntries(new FormData(form)) as Record<string, string>
    save({kind, action, of: {id: node.id}, from: from ? {id: from} : null, value, why})
  }
  return (
    <form
      onSubmit={e => {
        e.preventDefault()
        submit(e.currentTarget)
      }}
    >
      <label>
        {t('correction')}
        <select autoFocus value={change} onChange={e => setChange(e.target.value as Change)}>
          {changes.map(c => (
            <option key={c} value={c}>
              {t(c)}
            </option>
          ))}
        </select>
      </label>
      {change === 'DECLARE FLOW' && <NewSource node={node} />}
      {change === 'REMOVE FLOW' && <PresentSource node={node} />}
      {change === 'DECLARE OWNER' && (
        <label>
          {t('owner')} <input name="value" required maxLength={80} /> <small>{t('ownerHint')}</small>
        </label>
      )}
      {change === 'REMOVE OWNER' && <Choice label={t('owner')} name="value" options={node.owners.map(o => [o, o])} />}
      {change === 'DECLARE DESCRIPTION' && (
        <label>
          {t('description')} <textarea name="value" required rows={4} defaultValue={description} />
        </label>
      )}
      {change === 'DECLARE TAG' && <NewTag />}
      {change === 'REMOVE TAG' && <PresentTag node={node} />}
      <label>
        {t('why')} <input name="why" />
      </label>
      <FormButtons label={t('save')} busy={busy} cancel={cancel} />
    </form>
  )
}

/** A field for any tag, which suggests those that are defined. */
function NewTag() {
  const list = useId()
  const settings = useTagSettings()
  const names = new Set([...(settings?.definitions.map(d => d.name) ?? []), ...(settings?.levels ?? [])])
  return (
    <label>
      {t('tag')} <input name="value" required list={list} autoComplete="off" /> <small>{t('tagHint')}</small>
      <datalist id={list}>
        {[...names].map(name => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </label>
  )
}

/** Chooses one of a node's tags. An exception on a data store also covers the tags that its columns receive. */
function PresentTag({node}: {node: Details}) {
  const tags = [...node.tags, ...(node.__typename === 'DataStore' ? node.columnTags : [])]
  const names = [...new Set(tags.map(tag => tag.name))]
  return (
    <>
      <Choice label={t('tag')} name="value" options={names.map(name => [name, name])} />
      <small>{t('exceptionHint')}</small>
    </>
  )
}
