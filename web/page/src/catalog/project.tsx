// What a scanned project begins with: its overview and its schemas.
import {useQuery} from '@tanstack/react-query'
import {Folder} from 'lucide-react'
import type {ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {BranchesDocument, SourcesDocument} from '../api/generated'
import {Breakable} from '../breakable'
import {groupBy} from '../groupby'
import {Link} from '../link'
import {t} from '../messages'
import {Loading} from '../state'
import {Description} from './description'
import {folderView, type TreeKind} from './folders'
import {excerptOf} from '../names'
import {Count} from '../outage'

/**
 * Shows the descriptions that sources have of themselves, such as the overview of a dbt project. A brief one is plain
 * text, which spares the first page 47 kB for Markdown.
 */
export function Overviews({brief = false}: {brief?: boolean}): ReactNode {
  const sources = useApi(SourcesDocument, {}).data?.regions.flatMap(region => region.sources ?? []) ?? []
  return sources.map(
    ({name, description}, i) =>
      description && (
        <section key={i} className="overview">
          <h2>{name}</h2>
          {brief ? (
            <p className="description">
              {excerptOf(description)} … <Link to={{browse: 'DATASTORE'}}>{t('showAll')}</Link>
            </p>
          ) : (
            <Description text={description} />
          )}
        </section>
      ),
  )
}

export interface Tile {
  path: string[]
  count: number
}

export function Tiles({kind, tiles}: {kind: TreeKind; tiles: Tile[]}): ReactNode {
  if (tiles.length === 0) return null
  return (
    <ul className="folders">
      {tiles.map(({path, count}) => (
        <li key={path.at(-1)}>
          <Link to={folderView(kind, path)}>
            <Folder size={15} aria-hidden="true" /> <Breakable text={path.at(-1) || '–'} />
            <Count of={count} />
          </Link>
        </li>
      ))}
    </ul>
  )
}

/** Each folder that is opened takes a request, so a level with more than this stays closed. */
const mostOpened = 24
const mostTiles = 200

const sizeOf = (tiles: Tile[]) => tiles.reduce((sum, {count}) => sum + count, 0)

/** Replaces a folder by those in it, if they have most of its data stores. */
async function opened(tile: Tile): Promise<Tile[]> {
  const {browse} = await request(BranchesDocument, {kind: 'DATASTORE', path: tile.path, first: mostTiles})
  const inner = browse.nodes.flatMap(({name, count, node}) => (node ? [] : {path: [...tile.path, name], count}))
  return browse.totalCount <= mostTiles && 2 * sizeOf(inner) > tile.count ? inner : [tile]
}

async function schemasOf(servers: Tile[]): Promise<Tile[]> {
  let tiles = servers
  for (const depth of [1, 2]) {
    if (tiles.filter(tile => tile.path.length === depth).length > mostOpened) break
    tiles = (await Promise.all(tiles.map(tile => (tile.path.length === depth ? opened(tile) : [tile])))).flat()
  }
  return tiles
}

/** Lists the schemas of some servers by database, the largest first. If they can't be read, it lists the servers. */
export function Schemas({servers}: {servers: Tile[]}): ReactNode {
  const {data = servers, isLoading} = useQuery({queryKey: ['schemas', servers], queryFn: () => schemasOf(servers)})
  if (isLoading) return <Loading />
  const databases = [...groupBy(data, tile => JSON.stringify(tile.path.slice(0, -1)))]
  return databases
    .sort(([, a], [, b]) => sizeOf(b) - sizeOf(a))
    .map(([key, tiles]) => {
      const path = tiles[0]!.path.slice(0, -1)
      return (
        <section key={key}>
          {path.length > 0 && (
            <h2>
              <Link to={folderView('DATASTORE', path)}>{path.at(-1) || '–'}</Link>{' '}
              {path.length > 1 && <small>{path[0]}</small>}
            </h2>
          )}
          <Tiles kind="DATASTORE" tiles={tiles} />
        </section>
      )
    })
}
