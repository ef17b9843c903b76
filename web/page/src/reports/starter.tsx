// Finds personal data for the report on security: by rules with a preview, and by suggestions that are accepted one by one.
import {useState, type ReactNode} from 'react'
import {request, useApi} from '../api/client'
import {
  DeclareTagsDocument,
  DefineStarterTagDocument,
  SetStarterRulesDocument,
  StarterPreviewDocument,
  StarterRulesDocument,
  type DeclarationInput,
  type StarterMatchesFragment,
} from '../api/generated'
import {useChange} from '../health/change'
import {Link} from '../link'
import {certaintyOf} from '../lineage/sensitivity'
import {t} from '../messages'
import {missingFrom} from '../missing'
import {excerptOf, shownName, splitFacts, whereabouts} from '../names'
import {Notes, Paged} from '../state'
import {awaitTags, useTagSettings} from '../tagsettings'
import {word} from './words'

type Match = StarterMatchesFragment['matches'][number]

/** Returns the first match of each column, sorted by name. */
const columnsOf = (matches: Match[] = []): Match[] =>
  [...new Map([...matches].reverse().map(m => [m.node.id, m])).values()].sort((a, b) =>
    shownName(a.node).localeCompare(shownName(b.node)),
  )

const unlisted = (found: StarterMatchesFragment): number => found.totalCount - found.matches.length

export function Starter(): ReactNode {
  const settings = useTagSettings()
  const [asked, setAsked] = useState(false)
  const offered = useApi(StarterRulesDocument, {}, {enabled: settings !== undefined}).data?.tagSettings
  const {starterRules: rules = [], suggestionRules = []} = offered ?? {}
  const preview = useApi(StarterPreviewDocument, {rules, suggestionRules}, {enabled: asked})
  const tag = rules[0]?.tag
  if (!settings || !tag) return null
  const isDefined = settings.definitions.some(d => d.name === tag)
  const ask = (
    <button className="action" onClick={() => setAsked(true)}>
      {isDefined ? word('lookForMore') : t('starterPreview')}
    </button>
  )
  if (isDefined && !asked) return <div>{ask}</div>

  // Installed rules may have been edited, so they are never set again.
  const found = asked ? preview.data : undefined
  const isInstalled = found?.tagSettings.rules.some(own => rules.some(r => r.name === own.name))
  const byRules = columnsOf(found?.byRules.matches)
  const covered = new Set(byRules.map(m => m.node.id))
  const suggested = columnsOf(found?.suggested.matches).filter(
    ({node}) => !covered.has(node.id) && !node.tags.some(own => own.name === tag && certaintyOf(own) === 'certain'),
  )

  const declare = async (changes: DeclarationInput[]) => {
    const level = settings.levels[Math.max(1, settings.levels.length - 2)] ?? null
    if (!isDefined) await request(DefineStarterTagDocument, {tag, level})
    if (changes.length > 0) await request(DeclareTagsDocument, {changes})
  }
  // Exceptions come first, so that their columns never have the tag.
  const install = async (unticked: Match[]) => {
    await declare(unticked.map(m => ({kind: 'TAG', action: 'REMOVE', of: {id: m.node.id}, value: tag})))
    await request(SetStarterRulesDocument, {rules})
  }
  const accept = async (ticked: Match[]) => {
    const valueOf = (m: Match) => `${tag}=${suggestionRules.find(r => r.name === m.rule)?.value ?? ''}`
    await declare(ticked.map(m => ({kind: 'TAG', action: 'DECLARE', of: {id: m.node.id}, value: valueOf(m)})))
    await awaitTags(ticked[0]!.node.id)
  }
  return (
    <section className="starter">
      {!isInstalled && <p>{t('starterHint', tag)}</p>}
      {asked ? <Notes notes={missingFrom(preview)} busy={preview.isLoading} /> : ask}
      {found && !isInstalled && (
        <>
          <p role="status">{t('starterMatches', byRules.length + unlisted(found.byRules))}</p>
          {byRules.length > 0 && <p className="quiet">{word('untick')}</p>}
          <Checklist matches={byRules} ticked label={t('starterApply')} submit={install} />
          <Unlisted count={unlisted(found.byRules)} />
        </>
      )}
      {found && suggested.length > 0 && (
        <>
          <p>{word('suggestions')}</p>
          <Checklist matches={suggested} ticked={false} label={word('accept')} submit={accept} />
        </>
      )}
      {found?.suggested.complete && suggested.length + unlisted(found.suggested) === 0 && (
        <p>{word('noSuggestions')}</p>
      )}
      {found && <Unlisted count={unlisted(found.suggested)} />}
    </section>
  )
}

const Unlisted = ({count}: {count: number}) => count > 0 && <p className="warning">{t('omittedRows', count)}</p>

interface ChecklistProps {
  matches: Match[]
  /** The state in which all boxes begin. submit gets the matches whose boxes differ from it. */
  ticked: boolean
  label: string
  submit: (toggled: Match[]) => Promise<void>
}

function Checklist({matches, ticked, label, submit}: ChecklistProps) {
  const [boxes, setBoxes] = useState<Record<string, boolean>>({})
  const change = useChange()
  const toggled = matches.filter(m => boxes[m.node.id] === !ticked)
  const places = splitFacts(matches, m => whereabouts(m.node, true))
  const item = (m: Match) => (
    <li key={m.node.id}>
      <input
        type="checkbox"
        aria-label={shownName(m.node)}
        checked={boxes[m.node.id] ?? ticked}
        onChange={e => setBoxes({...boxes, [m.node.id]: e.target.checked})}
      />{' '}
      <Link to={{about: m.node.id}}>{shownName(m.node)}</Link>{' '}
      <small>{[places.own(m), excerptOf(m.node.description) || m.rule].filter(Boolean).join(' · ')}</small>
    </li>
  )
  return (
    <>
      <Paged list={matches}>{shown => <ul>{shown.map(item)}</ul>}</Paged>
      <button
        className="action"
        disabled={change.pending || (!ticked && toggled.length === 0)}
        onClick={() => change.send(() => submit(toggled))}
      >
        {label}
      </button>
      {change.failure}
    </>
  )
}
