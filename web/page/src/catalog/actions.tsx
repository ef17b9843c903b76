import type {ReactNode} from 'react'
import {Core} from '../health/runs'
import {Watch} from '../health/watch'
import {NewDeclaration} from '../lineage/declarations'
import {NewFlag} from '../lineage/flags'
import type {Details} from './sections'
import {Link} from '../link'
import {t} from '../messages'
import {backfillTab} from '../view'

/** Lists what can be done about a node. Flags need a catalog. */
export function ActionList({node, hasFlags}: {node: Details; hasFlags: boolean}): ReactNode {
  const isWatchable = node.__typename !== 'Column' && !node.deletedAt
  return (
    <>
      {isWatchable && <Watch node={node} />}
      {isWatchable && <Core id={node.id} name={node.name} />}
      {isWatchable && (
        <p>
          <Link className="text-link" to={{of: node.id, table: 'down', change: 'DATA', tab: backfillTab}}>
            {t('backfill')}
          </Link>
        </p>
      )}
      <NewDeclaration node={node} />
      {hasFlags && <NewFlag node={node} />}
    </>
  )
}
