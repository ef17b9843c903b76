// The view for whoever runs Headwater.
import type {ReactNode} from 'react'
import {t} from '../messages'
import {WithRole} from '../roles'
import {useTitle} from '../title'
import {showOnly, useView} from '../view'
import {Alerts} from './alerts'
import {Cluster, SourceTable} from './cluster'
import {Rejected} from './rejected'
import {Retract} from './retract'
import {word} from './words'

const tabs = {
  cluster: <Cluster />,
  sources: <SourceTable />,
  rejected: (
    <WithRole role="editor">
      <Rejected />
    </WithRole>
  ),
  retract: (
    <WithRole role="editor">
      <Retract />
    </WithRole>
  ),
  alerts: <Alerts />,
}
const names = Object.keys(tabs) as (keyof typeof tabs)[]

export function Operations(): ReactNode {
  const {operations} = useView()
  const chosen = names.find(name => name === operations) ?? 'cluster'
  useTitle(word(chosen), t('operations'))
  return (
    <main className="list operations">
      <nav className="toolbar" aria-label={t('operations')}>
        {names.map(name => (
          <button key={name} aria-current={name === chosen} onClick={() => showOnly({operations: name})}>
            {word(name)}
          </button>
        ))}
      </nav>
      <h1>{word(chosen)}</h1>
      {tabs[chosen]}
    </main>
  )
}
