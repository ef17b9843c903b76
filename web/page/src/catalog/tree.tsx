// The tree of all data stores or jobs. A folder is read when it is opened.
import {ChevronDown, ChevronRight} from 'lucide-react'
import {useMemo, useState, type CSSProperties, type KeyboardEvent, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {BranchesDocument} from '../api/generated'
import {KindIcon} from '../lineage/card'
import {fitText, textWidth} from '../lineage/fittext'
import {shortNamespace} from '../lineage/graph'
import {distinctElisions} from '../lineage/label'
import {useResizable, type Side} from '../lineage/resizable'
import {platformOf, systemOf} from '../lineage/systems'
import {Link} from '../link'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {useHasRegions} from '../regions'
import {Notes} from '../state'
import {folderView, refreshList, startsWith, type TreeKind} from './folders'
import {Count} from '../outage'

/** What the page beside the tree shows: a folder, or a node in it. */
export interface Place {
  kind: TreeKind
  path: string[]
  node: string
}

const side: Side = {side: 'left', storageKey: 'treeWidth', standard: 300, narrowest: 200}

export function Tree({place}: {place: Place}): ReactNode {
  const [width, handle] = useResizable(side, t('treeWidth'))
  return (
    <nav className="side browse" aria-label={t('browse')} style={{'--width': `${width}px`} as CSSProperties}>
      <div className="tree" onKeyDown={moveByArrow}>
        <button className="skip" onClick={() => document.querySelector('article')?.focus()}>
          {t('skipTree')}
        </button>
        <div className="kinds">
          {(['DATASTORE', 'PROCESS'] as const).map(kind => (
            <Link key={kind} to={folderView(kind, [])} aria-current={kind === place.kind}>
              {t(`tree ${kind}`)}
            </Link>
          ))}
        </div>
        <Branches key={place.kind} path={[]} place={place} width={width} />
      </div>
      {handle}
    </nav>
  )
}

/** Moves the focus up and down the entries, and opens and closes folders to the right and left. */
function moveByArrow(e: KeyboardEvent<HTMLElement>) {
  const row = (e.target as HTMLElement).closest('.folder, .leaf')
  const rows = [...e.currentTarget.querySelectorAll('.folder, .leaf')]
  const toggle = row?.querySelector('button')
  if (e.altKey || e.metaKey || !e.key.startsWith('Arrow')) return
  e.preventDefault()
  if (e.key === 'ArrowDown' || e.key === 'ArrowUp') {
    const next = rows[(row ? rows.indexOf(row) : -1) + (e.key === 'ArrowDown' ? 1 : -1)]
    const link = next?.querySelector('a') ?? (next as HTMLElement | undefined)
    link?.focus()
  } else if (toggle?.ariaExpanded === String(e.key === 'ArrowLeft')) toggle.click()
}

const reveal = (link: HTMLElement | null) => link?.scrollIntoView({block: 'nearest'})

/** How many entries of a folder the tree has. Its list has all. */
const shownEntries = 500

/** The size of the letters, and the width that each level and the rest of an entry take from a name, as in tree.css. */
const [fontSize, indent, frame] = [13, 14, 64]

/** Shortens the names that do not fit, so that they still differ. Those that begin alike lose their beginning. */
function shortNames(names: string[], room: number): Map<string, string> {
  const long = names.filter(name => textWidth(name, fontSize) > room)
  const parts = distinctElisions(long, text => textWidth(text, fontSize) <= room)
  return new Map(long.map(name => [name, fitText(parts.get(name) ?? name, room, fontSize)]))
}

function Branches({path, place, width}: {path: string[]; place: Place; width: number}) {
  const variables = {kind: place.kind, path, first: shownEntries}
  const result = useApi(BranchesDocument, variables, {refresh: data => refreshList(data?.browse.doubts)})
  const {nodes: entries = [], totalCount = 0} = result.data?.browse ?? {}
  const hasRegions = useHasRegions()
  const room = width - frame - indent * path.length
  const short = useMemo(() => shortNames(result.data?.browse.nodes.map(e => e.name) ?? [], room), [result.data, room])
  const isRepeated = (i: number) => [i - 1, i + 1].some(j => entries[j]?.node && entries[j].name === entries[i]!.name)
  return (
    <>
      {(path.length === 0 || result.error) && <Notes notes={missingFrom(result)} busy={result.isLoading} />}
      <ul>
        {entries.map(({name, count, node}, i) =>
          node ? (
            <li key={node.id}>
              <Link
                className="leaf"
                to={{about: node.id}}
                title={name}
                aria-label={short.has(name) ? name : undefined}
                aria-current={node.id === place.node && 'page'}
                ref={node.id === place.node ? reveal : undefined}
              >
                <KindIcon kind={node.__typename === 'DataStore' ? node.storeKind : 'JOB'} size={14} />
                <span>{short.get(name) ?? name}</span>
                {hasRegions && isRepeated(i) && <small>{node.region}</small>}
              </Link>
            </li>
          ) : (
            <Folder
              key={name}
              path={[...path, name]}
              count={count}
              place={place}
              alone={totalCount === 1}
              width={width}
            />
          ),
        )}
        {totalCount > entries.length && (
          <li>
            <Link className="leaf" to={folderView(place.kind, path)}>
              {t('more', totalCount - entries.length)}
            </Link>
          </li>
        )}
      </ul>
    </>
  )
}

interface FolderProps {
  path: string[]
  count: number
  place: Place
  alone: boolean
  width: number
}

function Folder({path, count, place, alone, width}: FolderProps) {
  // It stays open once the reader has been in it, until it is closed there.
  const onTheWay = startsWith(place.path, path)
  const [state, setState] = useState({open: onTheWay || alone, onTheWay})
  if (state.onTheWay !== onTheWay) setState({open: state.open || onTheWay, onTheWay})
  const name = path.at(-1)!
  const system = path.length === 1 ? systemOf(platformOf({platform: null, namespace: name})) : undefined
  const Chevron = state.open ? ChevronDown : ChevronRight
  const isShown = onTheWay && place.path.length === path.length && !place.node
  return (
    <li>
      <div className="folder">
        <button
          aria-expanded={state.open}
          aria-label={name || '–'}
          onClick={() => setState({open: !state.open, onTheWay})}
        >
          <Chevron size={14} aria-hidden="true" />
        </button>
        <Link
          to={folderView(place.kind, path)}
          title={name}
          aria-current={isShown && 'page'}
          ref={isShown ? reveal : undefined}
        >
          {system?.name && <b>{system.name}</b>}
          <span>{(system ? shortNamespace(name) : name) || '–'}</span>
          <Count of={count} />
        </Link>
      </div>
      {state.open && <Branches path={path} place={place} width={width} />}
    </li>
  )
}
