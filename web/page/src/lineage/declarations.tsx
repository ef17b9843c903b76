// What people have declared about a node, and the way to declare more.
import {useMutation} from '@tanstack/react-query'
import {Pencil, Tag} from 'lucide-react'
import {useState, type ReactNode} from 'react'
import {queries, request} from '../api/client'
import {DeclareDocument, type DeclarationInput, type DetailsQuery} from '../api/generated'
import {formatTime, t} from '../messages'
import {columnName} from '../names'
import {Failure} from '../state'
import {awaitTags} from '../tagsettings'
import {DeclarationForm} from './declarationform'

type Details = NonNullable<DetailsQuery['node']>
type Declaration = Details['declarations'][number]

const editLabels = {DataStore: 'correct', Column: 'correctColumn', Process: 'correctProcess'} as const

/** Sends a declaration about a node, and reads the page's answers again. */
function useDeclare(node: Details, done?: () => void) {
  return useMutation({
    mutationFn: (change: DeclarationInput) => request(DeclareDocument, {change}),
    networkMode: 'always',
    onSuccess: async () => {
      await awaitTags(node.id)
      await queries.invalidateQueries()
      done?.()
    },
  })
}

export function Declarations({node, editable}: {node: Details; editable: boolean}): ReactNode {
  const {mutate, error, variables, isPending} = useDeclare(node)
  if (node.declarations.length === 0) return null
  return (
    <section className="declarations">
      <h2>{t('declarations')}</h2>
      <ul>
        {node.declarations.map((d, i) => (
          <li key={i}>
            <span>{summary(d, node)}</span>
            {editable && (
              <button disabled={isPending} onClick={() => mutate(withdrawal(d, node))}>
                {t('withdraw')}
              </button>
            )}
            <small>{[d.who, formatTime(d.time), d.why].filter(Boolean).join(' · ')}</small>
          </li>
        ))}
      </ul>
      {error && <Failure error={error} retry={() => mutate(variables)} />}
    </section>
  )
}

/** The buttons and the form with which an editor tags or corrects a node. */
export function NewDeclaration({node}: {node: Details}): ReactNode {
  const [editing, setEditing] = useState<false | 'tag' | 'any'>(false)
  const {mutate, error, variables, isPending, reset} = useDeclare(node, () => setEditing(false))
  const edit = (open: typeof editing) => {
    reset()
    setEditing(open)
  }
  return (
    <section className="declarations">
      {editing ? (
        <DeclarationForm
          node={node}
          tagging={editing === 'tag'}
          busy={isPending}
          save={mutate}
          cancel={() => edit(false)}
        />
      ) : (
        <div className="choices">
          <button className="link" onClick={() => edit('tag')}>
            <Tag size={12} aria-hidden="true" /> {t('DECLARE TAG')}
          </button>
          <button className="link" onClick={() => edit('any')}>
            <Pencil size={12} aria-hidden="true" /> {t(editLabels[node.__typename])}
          </button>
        </div>
      )}
      {error && <Failure error={error} retry={() => mutate(variables)} />}
    </section>
  )
}

function summary(d: Declaration, node: Details): string {
  const what = {
    FLOW: t('declaredFlow', d.from ? columnName(d.from.name, d.fromColumn) : ''),
    OWNER: t('declaredOwner', d.value ?? ''),
    DESCRIPTION: t('description'),
    TAG: t(d.removed ? 'tagException' : 'declaredTag', d.value ?? ''),
    JOB: t(d.from ? (d.removed ? 'notSameJob' : 'sameJobAs') : 'ownJob', d.of.name, d.from?.name ?? ''),
  }[d.kind]
  const text = d.column && node.__typename !== 'Column' ? `${what} (${d.column})` : what
  return d.removed && d.kind !== 'TAG' && d.kind !== 'JOB' ? t('removedFact', text) : text
}

/** Columns are named rather than identified, since they may no longer exist. */
function withdrawal(d: Declaration, {id, region, namespace, name}: Details): DeclarationInput {
  return {
    kind: d.kind,
    action: 'WITHDRAW',
    of: d.kind === 'JOB' ? d.of : d.column ? {region, namespace, name, column: d.column} : {id},
    from: d.from && {region: d.from.region, namespace: d.from.namespace, name: d.from.name, column: d.fromColumn},
    value: d.value,
  }
}
