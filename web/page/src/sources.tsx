// The sources that regions pull, or whose scans clients send.
import {FolderSync, TriangleAlert} from 'lucide-react'
import {Popover} from 'radix-ui'
import {useApi} from './api/client'
import {SourcesDocument, type SourcesQuery} from './api/generated'
import {formatTime, t} from './messages'

type Source = NonNullable<SourcesQuery['regions'][number]['sources']>[number]

/** A button that lists the sources, the failing ones first. It is amber while there are any of these. */
export function Sources() {
  const regions = useApi(SourcesDocument, {}, {refresh: 15_000}).data?.regions ?? []
  const sources = regions.flatMap(region => region.sources?.map(source => ({region: region.name, source})) ?? [])
  if (sources.length === 0) return null
  const failing = sources.filter(s => s.source.error)
  const problems = sources.reduce((sum, {source}) => sum + source.problemCount, 0)
  const label =
    failing.length > 0
      ? t('sourcesFailing', failing.length)
      : t(problems > 0 ? 'sourceProblems' : 'sourceList', problems)
  const Icon = failing.length > 0 ? TriangleAlert : FolderSync
  return (
    <Popover.Root>
      <Popover.Trigger className={failing.length > 0 ? 'source-state failing' : 'source-state'} aria-label={label}>
        <Icon size={14} aria-hidden="true" /> <span>{label}</span>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="popover source-list"
          aria-label={t('sourceList')}
          align="end"
          sideOffset={8}
          collisionPadding={8}
        >
          {[...failing, ...sources.filter(s => !s.source.error)].map(({region, source}) => (
            <SourceState key={`${region} ${source.name}`} source={source} region={regions.length > 1 ? region : ''} />
          ))}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  )
}

function SourceState({source, region}: {source: Source; region: string}) {
  const {name, kind, pulled, items, error, lastAttempt, lastSuccess} = source
  const facts = [kind, region, !pulled && t('sourceSent'), t('sourceItems', items)]
  return (
    <section>
      <h2>
        {name} <small>{facts.filter(Boolean).join(' · ')}</small>
      </h2>
      {error && <p className="notice">{lastAttempt ? t('sourceFailed', formatTime(lastAttempt), error) : error}</p>}
      <p className="quiet">{lastSuccess ? t('lastSuccess', formatTime(lastSuccess)) : t('neverRead')}</p>
      <SourceProblems source={source} />
    </section>
  )
}

export function SourceProblems({source: {problems, problemCount}}: {source: Source}) {
  if (problemCount === 0) return null
  return (
    <details>
      <summary>{t('problems', problemCount)}</summary>
      <ul>
        {problems.map(({where, line, reason}, i) => (
          <li key={i}>
            <b>{[where, line].filter(Boolean).join(':')}</b> {reason}
          </li>
        ))}
        {problemCount > problems.length && <li>{t('moreProblems', problemCount - problems.length)}</li>}
      </ul>
    </details>
  )
}
