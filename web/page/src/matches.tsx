// The nodes that a name may mean, to choose from.
import {useEffect, type ReactNode} from 'react'
import {useApi} from './api/client'
import {ResultsDocument, type NodeKind, type NodeSummaryFragment} from './api/generated'
import {KindIcon} from './lineage/card'
import {iconOf} from './lineage/graph'
import {t} from './messages'
import {missingFrom} from './missing'
import {shownName, whereabouts} from './names'
import {None} from './outage'
import {useHasRegions} from './regions'
import {Notes} from './state'

interface Props {
  text: string
  kinds: NodeKind[]
  choose: (node: NodeSummaryFragment) => void
  /** Chooses the first match of this text, as soon as it has arrived. */
  chooseFirst?: boolean
}

export function Matches({text, kinds, choose, chooseFirst}: Props): ReactNode {
  const result = useApi(ResultsDocument, {text, kinds, first: 10, counted: true}, {keep: true})
  const hasRegions = useHasRegions()
  const {edges = [], similar = [], totalCount} = result.data?.search ?? {}
  const nodes = edges.length > 0 ? edges.map(edge => edge.node) : similar
  const left = (totalCount ?? 0) - edges.length
  const chosen = chooseFirst && !result.isPlaceholderData ? edges[0]?.node : undefined
  useEffect(() => {
    if (chosen) choose(chosen)
  }, [chosen, choose])
  return (
    <div className="matches">
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      {result.data && nodes.length === 0 && <None className="quiet">{t('noResults', text)}</None>}
      {nodes === similar && similar.length > 0 && <p className="warning">{t('nearNames')}</p>}
      <ul>
        {nodes.map(node => (
          <li key={node.id}>
            <button type="button" className="link" onClick={() => choose(node)}>
              <KindIcon kind={iconOf(node)} size={13} /> {shownName(node)}{' '}
              <small>{whereabouts(node, hasRegions).filter(Boolean).join(' · ')}</small>
            </button>
          </li>
        ))}
      </ul>
      {left > 0 && <p className="quiet">{t('moreProblems', left)}</p>}
    </div>
  )
}
