// Copies the command that prints the selected rows of a report.
import type {ReactNode} from 'react'
import {serverUrl, shellWord, useCopy} from '../copy'
import {t} from '../messages'
import {useView} from '../view'

export function CopyCommand({name}: {name: string}): ReactNode {
  const {kind, owner, namespace, tag, sort, descending, options} = useView()
  const [copied, copy] = useCopy()
  const flags = {server: serverUrl(), kind, owner, namespace, tag, sort: (descending ? '-' : '') + (sort || 'finding')}
  const words = [
    ...Object.entries(flags).flatMap(([flag, value]) => (value ? `--${flag}=${value}` : [])),
    ...options.map(option => `--set=${option}`),
    name,
  ]
  return (
    <button className="action" onClick={() => void copy(`headwater report ${words.map(shellWord).join(' ')}`)}>
      {t(copied ? 'copied' : 'copyCommand')}
    </button>
  )
}
