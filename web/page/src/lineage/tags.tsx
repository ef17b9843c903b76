// The tags of a node, with why it has them and how they got there.
import {useApi} from '../api/client'
import {TagPathsDocument, type DetailsQuery, type TagMarkFragment} from '../api/generated'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'
import {useLevels} from '../tagsettings'
import {showLineage} from '../view'
import {KindIcon} from './card'
import {iconOf} from './graph'
import {certaintyOf, sensitivityOf} from './sensitivity'
import {shownName} from '../names'

type Details = NonNullable<DetailsQuery['node']>
type Tag = Details['tags'][number]

/** Returns the words for a tag whose values may not be in the node. */
function caveatOf(tag: TagMarkFragment): string | undefined {
  const certainty = certaintyOf(tag)
  return certainty === 'certain' ? undefined : t(certainty === 'loads' ? 'onlyLoads' : 'possible')
}

export function Tags({node, tags}: {node: Details; tags: readonly Tag[]}) {
  if (tags.length === 0) return null
  const labels = tags.filter(tag => tag.why === null)
  const defined = tags.filter(tag => tag.why !== null)

  // An endpoint may only load some tagged values and show others in its columns. It then does not "only load" the tag.
  const certain = node.__typename === 'DataStore' ? node.columnTags.filter(tag => certaintyOf(tag) === 'certain') : []
  const inColumns = (tag: Tag) => (certaintyOf(tag) === 'loads' ? certain.find(c => c.name === tag.name) : undefined)
  return (
    <section className="tag-list" aria-label={t('tags')}>
      {labels.length > 0 && (
        <p className="tags">
          {labels.map((tag, i) => (
            <Chip key={i} tag={tag} />
          ))}
        </p>
      )}
      {defined.map((tag, i) => (
        <div key={i}>
          <p className="tags">
            <Chip tag={inColumns(tag) ?? tag} />
            <small>
              {[inColumns(tag) ? t('alsoLoads') : caveatOf(tag), tag.level !== tag.name && tag.level, tag.why]
                .filter(Boolean)
                .join(' · ')}
            </small>
          </p>
          {tag.from && <TagPath id={node.id} tag={tag.name} />}
        </div>
      ))}
    </section>
  )
}

export function Chip({tag}: {tag: TagMarkFragment}) {
  const sensitive = sensitivityOf([tag], useLevels()) !== ''
  const caveat = caveatOf(tag)
  return (
    <span className={`${sensitive ? 'violet' : ''} ${caveat ? 'possible' : ''}`} title={caveat}>
      {tag.value ? `${tag.name}=${tag.value}` : tag.name}
    </span>
  )
}

/** Lists the nodes by which a tag has reached a node, from its source on. */
function TagPath({id, tag}: {id: string; tag: string}) {
  const result = useApi(TagPathsDocument, {of: {id}, tag})
  const path = result.data?.tagged.places.find(place => place.node.id === id)?.path.slice(0, -1) ?? []
  return (
    <>
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      {path.length > 0 && (
        <ol aria-label={t('tagPath', tag)}>
          {path.map(n => (
            <li key={n.id}>
              <button
                onClick={() => (n.__typename === 'Column' ? showLineage(n.dataStore.id, n.id) : showLineage(n.id))}
              >
                <KindIcon kind={iconOf(n)} size={12} /> {shownName(n)}
              </button>
            </li>
          ))}
        </ol>
      )}
    </>
  )
}
