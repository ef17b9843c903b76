// The page of a data store or a job.
import {Ellipsis, ExternalLink, Workflow} from 'lucide-react'
import {Popover, Tabs} from 'radix-ui'
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {ColumnsDocument, DetailsDocument, RunsDocument, TestResultsDocument, type RunsQuery} from '../api/generated'
import {Runs} from '../health/runs'
import {Why} from '../health/why'
import {JobActivity} from '../lineage/activity'
import {KindIcon} from '../lineage/card'
import {Curation} from '../lineage/curation'
import {Declarations} from '../lineage/declarations'
import {OpenFlags} from '../lineage/flags'
import {environmentOf, iconOf, kindOf, splitName} from '../lineage/graph'
import {Plan} from '../lineage/plan'
import {ReportedBy} from '../lineage/reportedby'
import {platformOf, productOf} from '../lineage/systems'
import {Tags} from '../lineage/tags'
import {isWebUrl} from '../lineage/text'
import {ChangeLink, isModel, Link} from '../link'
import {formatShortTime, formatTime, t, term, type Message} from '../messages'
import {incompleteTag, missingFrom} from '../missing'
import {ownersOf} from '../owners'
import {useHasRegions} from '../regions'
import {isSite} from '../site/mode'
import {Notes, Paged} from '../state'
import {useTagSettings} from '../tagsettings'
import {useTitle} from '../title'
import {everything, show, useView} from '../view'
import {ActionList} from './actions'
import {Columns} from './columns'
import {Description} from './description'
import {Definition, History, Links, Neighbours, type Details} from './sections'
import {TestList} from './testlist'
import {mergeTests, type Test} from './tests'

/** isWhole is false if a region that may know more of the node is missing. */
export function About({node, isWhole}: {node: Details; isWhole: boolean}): ReactNode {
  const [path, last] = splitName(node.name)
  const runs = useApi(RunsDocument, {of: {id: node.id}, at: null}).data?.runs
  const hasRuns = runs !== undefined && runs.runs.length + runs.writes.length + runs.tests.length > 0
  const tags = node.tags.filter(tag => tag.name !== incompleteTag && (tag.name !== 'title' || tag.value !== last))
  const problem = node.tags.find(tag => tag.name === incompleteTag)
  const hasFlags =
    useTagSettings() !== undefined && node.__typename === 'DataStore' && !node.deletedAt && !node.restricted
  const system = node.__typename === 'DataStore' && productOf(platformOf(node))
  const region = useHasRegions() && node.region
  const enabled = node.__typename === 'DataStore'
  const defined = useApi(ColumnsDocument, {of: {id: node.id}}, {enabled})
  const results = useApi(TestResultsDocument, {of: {id: node.id}}, {enabled})
  const store = defined.data?.node
  const tests = mergeTests(store && 'tests' in store ? store.tests : [], results.data?.runs.tests ?? [])
  useTitle(last)
  return (
    <>
      <div className="heading">
        <div>
          <h1>
            <KindIcon kind={iconOf(node)} size={20} /> {last}
          </h1>
          <p className="quiet">
            {[
              node.__typename === 'Process' && kindOf(node) === 'UNKNOWN' ? t('job') : term(kindOf(node)),
              system,
              path.replace(/[./]$/, ''),
              !node.restricted && node.namespace,
              region,
            ]
              .filter(Boolean)
              .join(' · ')}
          </p>
        </div>
        <Link className="action primary" to={{of: node.id}}>
          <Workflow size={14} aria-hidden="true" /> {t('lineage')}
        </Link>
        {!isSite && (
          <Link className="action" to={{of: node.id, table: 'down', change: 'DROP'}}>
            {t('impact')}
          </Link>
        )}
        {!node.restricted && !isSite && <Actions node={node} hasFlags={hasFlags} />}
      </div>
      {node.deletedAt && <p className="notice">{`${t('deleted')}: ${formatTime(node.deletedAt)}`}</p>}
      {node.restricted && <p>{t('restrictedHint')}</p>}
      <Curation node={node} />
      {!node.restricted && <Facts node={node} runs={runs} isWhole={isWhole} />}
      <Description text={node.description} />
      {node.__typename === 'Process' && <JobActivity id={node.id} />}
      {!node.deletedAt && !isSite && <Why id={node.id} />}
      {problem && (
        <p className="notice" role="note">
          <b>{t('incomplete')}</b> {problem.value}
        </p>
      )}
      <Tags node={node} tags={tags} />
      {hasFlags && <OpenFlags node={node} />}
      <Declarations node={node} editable={!isSite && !node.restricted} />
      {isWhole && <Notes notes={missingFrom(defined, results)} />}
      <Sections sections={sectionsOf(node, hasRuns, tests)} />
    </>
  )
}

function Facts({node, runs, isWhole}: {node: Details; isWhole: boolean; runs: RunsQuery['runs'] | undefined}) {
  const [run, write] = [runs?.runs[0], runs?.writes[0]]
  const url = node.__typename === 'DataStore' ? node.url : null
  // The tags of a model's job are its settings, such as unique_key.
  const model = node.__typename === 'DataStore' ? node.producers.find(isModel) : undefined
  const job = useApi(DetailsDocument, {of: {id: model?.id ?? ''}}, {enabled: model !== undefined}).data?.node
  const settings = job?.tags.filter(tag => tag.value && !tag.from && tag.name !== incompleteTag) ?? []
  const {names, ofJobs} = ownersOf(node)
  const owners = names.map(owner => (
    <Link key={owner} to={{find: everything, owner}}>
      {owner}
    </Link>
  ))
  if (ofJobs) owners.push(<small key="">{t('ownerOfJob')}</small>)
  const facts: [Message, ReactNode][] = [
    ['owner', owners.length > 0 ? owners : t(isWhole ? 'noOwner' : 'notKnown')],
    ['environment', environmentOf(node)],
    ['lastRun', run && `${term(run.state)} · ${formatShortTime(run.endedAt ?? run.startedAt)}`],
    ['lastWritten', write && formatShortTime(write.time)],
    ['due', runs?.due && <span title={runs.due.why}>{formatShortTime(runs.due.time)}</span>],
    [
      'changed',
      node.updatedAt && !isSite && (
        <>
          {formatShortTime(node.updatedAt)} <ChangeLink id={node.id} time={node.updatedAt} />
        </>
      ),
    ],
    [
      'link',
      url && isWebUrl(url) ? (
        <a href={url} target="_blank" rel="noreferrer">
          {url} <ExternalLink size={12} aria-hidden="true" />
        </a>
      ) : (
        url
      ),
    ],
  ]
  return (
    <dl className="facts">
      {facts
        .filter(([, value]) => value)
        .map(([name, value]) => (
          <div key={name}>
            <dt>{t(name)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      {settings.map(({name, value}, i) => (
        <div key={i}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Has all that changes something, behind one button. */
function Actions({node, hasFlags}: {node: Details; hasFlags: boolean}) {
  return (
    <Popover.Root>
      <Popover.Trigger className="action">
        <Ellipsis size={14} aria-hidden="true" /> {t('actions')}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content className="popover pane actions" sideOffset={6} align="end" aria-label={t('actions')}>
          <ActionList node={node} hasFlags={hasFlags} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  )
}

interface Section {
  key: string
  title: string
  content: ReactNode
}

/** Returns the sections for which something is known about a node. */
function sectionsOf(node: Details, hasRuns: boolean, tests: Test[]): Section[] {
  const sections: Section[] = []
  const add = (key: string, title: Message, content: ReactNode, count?: number) => {
    if (content) sections.push({key, title: count ? `${t(title)} ${count}` : t(title), content})
  }
  const partitions = node.__typename === 'DataStore' ? node.partitions.nodes : []
  if (node.__typename === 'DataStore') {
    const {id, columns, producers} = node
    add(
      'columns',
      'columns',
      columns.totalCount > 0 && <Columns id={id} isWritten={producers.length > 0} tests={tests} />,
      columns.totalCount,
    )
    add(
      'sql',
      'code',
      producers.length > 0 && (
        <Paged list={producers} size={3}>
          {shown => shown.map(p => <Definition key={p.id} id={p.id} named />)}
        </Paged>
      ),
    )
    add('tests', 'tests', tests.length > 0 && <TestList tests={tests} />, tests.length)
    add('use', 'inputsAndReaders', <Neighbours store={node} />)
  } else if (node.__typename === 'Process') {
    add('sql', node.sql || node.source ? 'code' : 'task', <Definition id={node.id} named={false} />)
    add(
      'use',
      'readsAndWrites',
      node.reads.length + node.writes.length > 0 && (
        <>
          <Links title={t('reads')} list={node.reads} />
          <Links title={t('writes')} list={node.writes} />
        </>
      ),
    )
    add('plan', 'operators', node.plan.length > 0 && !isSite && <Plan process={node.id} plan={node.plan} />)
  }
  add(
    'runs',
    'runsTab',
    (hasRuns || partitions.length > 0) && (
      <>
        {hasRuns && <Runs key={node.id} id={node.id} chart={node.__typename === 'Process'} />}
        {partitions.length > 0 && (
          <section>
            <h2>{t('partitions')}</h2>
            {partitions.map((p, i) => (
              <div key={i}>{p.name}</div>
            ))}
          </section>
        )}
      </>
    ),
  )
  add('history', 'history', !node.deletedAt && !node.restricted && !isSite && <History node={node} />)
  add('sources', 'reportedBy', !node.restricted && <ReportedBy node={node} editable={!isSite} always />)
  return sections
}

function Sections({sections}: {sections: Section[]}) {
  const {tab} = useView()
  const chosen = sections.find(s => s.key === tab) ?? sections[0]
  if (!chosen) return null
  return (
    <Tabs.Root value={chosen.key} onValueChange={key => show({tab: key}, true)}>
      <Tabs.List className="tabs" aria-label={t('details')}>
        {sections.map(s => (
          <Tabs.Trigger key={s.key} value={s.key}>
            {s.title}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {sections.map(s => (
        <Tabs.Content key={s.key} value={s.key} className="tab">
          {s.content}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  )
}
