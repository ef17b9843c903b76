// Reads the lineage of a view and makes its picture, for the page and for the web component.
import {useQueries} from '@tanstack/react-query'
import {useContext, useMemo, useState} from 'react'
import {ConnectionContext, request, useApi} from '../api/client'
import {LineageDocument, PathsDocument, type Direction, type LineageQuery} from '../api/generated'
import {t} from '../messages'
import {missingFrom} from '../missing'
import type {Note} from '../state'
import type {Show, View} from '../view'
import type {CardActions} from './card'
import {useColumnLineage} from './columnlineage'
import {unimportantNotes} from './curation'
import {environmentOf, graphOfPaths, isColumn, kindOf, mergeAnswers} from './graph'
import {hopsOfGroup, isGroup} from './groups'
import {countIndirect, indirectNotes} from './indirect'
import type {Drawn} from './question'
import {sensitivityOf} from './sensitivity'
import {useLevels} from '../tagsettings'
import {asideNotes, foldPossible, shownColumns, shownStores, skipsUnseen, unseenPictureNotes} from './shown'
import {probedEdges} from './unseen'
import {omissionNotes, toDepth, unfold, usePicture, useRoom} from './usepicture'

const nodeLimit = 1000
/** How many columns are read of each card, and of one that is opened. */
const [someColumns, allColumns] = [200, 10_000]

/** Reads the lineage that a view needs, at one time: one hop more than is shown, to know what is behind. */
function useGraph(view: View, at: string, enabled: boolean, endpoints: string[] = []) {
  // The list stays the same as long as the answers do, so that the picture is not drawn again.
  const [answers, setAnswers] = useState<LineageQuery['lineage'][]>([])
  const isWide = (id: string) =>
    answers.some(a =>
      a.nodes.some(({node}) => node.id === id && 'columns' in node && node.columns.totalCount > someColumns),
    )
  const parts: {of: string; direction: Direction; depth: number; unimportant?: boolean}[] = [
    {of: view.of, direction: 'UPSTREAM', depth: view.up + 1},
    {of: view.of, direction: 'DOWNSTREAM', depth: view.down + 1},
    ...view.grown.map(g => ({
      of: g.slice(0, -1),
      direction: g.endsWith('<') ? ('UPSTREAM' as const) : ('DOWNSTREAM' as const),
      depth: 2,
    })),
    ...view.pinned.map(of => ({of, direction: 'BOTH' as const, depth: 1})),
    ...view.trail.map(of => ({of, direction: 'BOTH' as const, depth: 1, unimportant: true})), // reports ignore filters
    ...endpoints.map(of => ({of, direction: 'BOTH' as const, depth: 1, unimportant: true})),
    ...view.open.filter(isWide).map(of => ({of, direction: 'BOTH' as const, depth: 0})),
  ]
  const connection = useContext(ConnectionContext)
  const read = useQueries({
    queries: parts.map(p => ({
      queryKey: ['Lineage', p, at, view.unimportant, skipsUnseen(view)],
      enabled,
      queryFn: ({signal}: {signal: AbortSignal}) =>
        request(
          LineageDocument,
          {
            of: {id: p.of},
            direction: p.direction,
            depth: p.depth,
            limit: p.depth === 0 ? 1 : nodeLimit,
            columns: p.depth === 0 ? allColumns : someColumns,
            asOf: at || null,
            unimportant: p.unimportant ?? view.unimportant,
            skipUnseen: skipsUnseen(view),
          },
          signal,
          connection,
        ),
    })),
  })
  // The first picture waits for both sides, so that it is laid out once.
  const latest =
    answers.length === 0 && read.some(r => r.isLoading && r.failureCount === 0)
      ? []
      : read.flatMap(r => (r.data ? [r.data.lineage] : []))
  if (latest.length !== answers.length || latest.some((a, i) => a !== answers[i])) setAnswers(latest)
  return {
    results: enabled ? read : [],
    answers,
    error: read.some(r => r.isLoading) ? null : (read.find(r => r.error)?.error ?? null),
    loading: read.some(r => r.isLoading),
    retry: () => read.forEach(r => void r.refetch()),
  }
}

/** Returns the props of the canvas for a view, its notes, and the ref for the element around both. */
export function useLineage(view: View, show: Show) {
  // Data flow only one way, but which?
  const ends = [{id: view.of}, {id: view.path}] as const,
    asOf = view.at || null
  const there = useApi(PathsDocument, {from: ends[0], to: ends[1], asOf}, {enabled: view.path !== ''})
  const back = useApi(PathsDocument, {from: ends[1], to: ends[0], asOf}, {enabled: view.path !== ''})
  const [forward, backward] = view.path === '' ? [] : [there.data?.paths, back.data?.paths]
  const paths = useMemo(() => forward && backward && [forward, backward], [forward, backward])

  // Paths have no verdicts of probes. These are on the edges of endpoints, which are therefore read too.
  const endpoints = paths?.flatMap(p => p.nodes.filter(n => kindOf(n) === 'ENDPOINT').map(n => n.id))
  const now = useGraph(view, view.compare ? '' : view.at, true, [...new Set(endpoints)])
  const then = useGraph(view, view.at, view.compare && view.at !== '')
  const column = isColumn(view.selected) ? view.selected : ''
  const path = useColumnLineage(column, view.compare ? '' : view.at, view)
  const earlierPath = useColumnLineage(view.compare && view.at ? column : '', view.at, view)
  const fullPath = useColumnLineage(path.data ? column : '', view.compare ? '' : view.at, {...view, direct: false})
  const indirect = useMemo(
    () =>
      path.data &&
      fullPath.data &&
      countIndirect(foldPossible(view, path.data.lineage).lineage, foldPossible(view, fullPath.data.lineage).lineage),
    [path.data, fullPath.data, view],
  )

  const graph = useMemo(
    () =>
      paths
        ? graphOfPaths(
            paths,
            view.of,
            now.answers.flatMap(a => a.edges),
          )
        : mergeAnswers(now.answers, view.of),
    [now.answers, view.of, paths],
  )
  const earlier = useMemo(
    () => (view.compare && !view.path && then.answers.length > 0 ? mergeAnswers(then.answers, view.of) : undefined),
    [then.answers, view.compare, view.path, view.of],
  )
  const onTrail = view.trail.length > 0
  const stores = useMemo(() => {
    const stores = shownStores(view, graph)
    if (earlier) for (const id of shownStores(view, earlier).shown) stores.shown.add(id)
    return stores
  }, [graph, earlier, view])
  const columns = useMemo(
    () => (column && path.data ? shownColumns(view, path.data.lineage) : undefined),
    [column, path.data, view],
  )
  const aside = columns ?? stores
  const [room, drawing] = useRoom()
  const {picture, depth, health} = usePicture(
    {graph, earlier, ...stores, faded: aside.faded, view},
    columns?.lineage,
    earlierPath.data?.lineage,
    room,
  )

  // The card at which the path of a column was last extended stays in sight.
  const [extended, setExtended] = useState({column: '', card: ''})
  const anchor =
    picture.cards.find(c => extended.column === column && c.id === extended.card) ??
    picture.cards.find(c => c.tone === 'selected')

  const actions = useMemo(
    (): CardActions => ({
      select: (card, row) => {
        if (card.kind === 'GROUP' && !row) show({open: [...view.open, card.id]})
        else show({selected: row ?? card.id, process: ''})
      },
      grow: (card, side) => {
        if (isGroup(card.id)) return show({[side === '<' ? 'up' : 'down']: Math.abs(hopsOfGroup(card.id)) + 1})
        if (!depth) return show({grown: [...view.grown, card.id + side], selected: card.id})
        setExtended({column: view.selected, card: card.id})
        show(toDepth({up: depth.shown.up + Number(side === '<'), down: depth.shown.down + Number(side === '>')}))
      },
      unfold: card => {
        setExtended({column: view.selected, card: card.id})
        unfold(
          card.copies.map(c => c.id),
          view,
          depth,
          show,
        )
      },
      selectLine: (line, ends) => {
        const groups = ends.filter(c => c.kind === 'GROUP').map(c => c.id)
        show(groups.length > 0 ? {open: [...view.open, ...groups]} : {process: line.process})
      },
      showProcess: process => show({process}),
      showRows: card => show({open: [...view.open, card.id]}),
    }),
    [view, depth, show],
  )

  const results = [...now.results, ...then.results, path, earlierPath, there, back]
  const levels = useLevels()
  const hasDots = picture.cards.some(c => sensitivityOf(c.tags, levels))
  const missing = missingFrom(...results, health, {error: fullPath.error, refetch: fullPath.refetch}),
    openGroups = view.open.filter(isGroup)
  const unseen = columns ? columns.lineage.hidden.unseen : graph.unseen
  const probed = useMemo(() => probedEdges(columns ? [columns.lineage] : now.answers), [columns, now.answers])
  const notes: Note[] = [
    ...missing,
    ...(earlier && missing.some(n => n.kind !== 'info')
      ? [{kind: 'gap' as const, text: t('uncertainDifference')}]
      : []),
    ...(indirect && fullPath.data ? indirectNotes(indirect, fullPath.data.lineage.complete, show) : []),
    ...(hasDots ? [{kind: 'legend' as const, text: t('dotLegend')}] : []),
    ...omissionNotes(picture, view, depth, show),
    ...(view.path || onTrail
      ? []
      : unimportantNotes(view, column && path.data ? path.data.lineage.hidden.unimportant : graph.unimportant, show)),
    ...asideNotes(view, aside, show),
    ...unseenPictureNotes(view, unseen, probed, show),
    ...(picture.lines.some(l => l.unseen) ? [{kind: 'line' as const, text: t('unseenLine')}] : []),
    ...(picture.lines.some(l => l.faded) ? [{kind: 'line' as const, text: t('fadedLine')}] : []),
    ...(graph.temporary > 0 ? [{kind: 'info' as const, text: t('temporary', graph.temporary)}] : []),
    ...(picture.lines.some(l => l.coarse && !l.unseen) ? [{kind: 'line' as const, text: t('coarse')}] : []),
    ...(picture.lines.some(l => l.provisional) ? [{kind: 'line' as const, text: t('provisional')}] : []),
    ...(picture.lines.some(l => l.declared) ? [{kind: 'line' as const, text: t('declaredLine')}] : []),
    ...(earlier
      ? [
          {kind: 'added' as const, text: t('added')},
          {kind: 'changed' as const, text: t('differs')},
          {kind: 'gone' as const, text: t('gone')},
        ]
      : []),
    ...(openGroups.length > 0
      ? [
          {
            kind: 'info' as const,
            text: t('openGroups', openGroups.length),
            action: () => show({open: view.open.filter(id => !isGroup(id))}),
          },
        ]
      : []),
    ...(view.hidden.length > 0
      ? [{kind: 'info' as const, text: t('hiddenCards', view.hidden.length), action: () => show({hidden: []})}]
      : []),
  ]

  const shape = [
    view.of,
    view.path,
    view.up,
    view.down,
    onTrail,
    view.allLines,
    view.inactive,
    view.unseen,
    view.possible,
    view.production,
  ]
  const canvas = {
    picture,
    actions,
    label: [t('picture'), graph.nodes.get(view.of)?.name].filter(Boolean).join(': '),
    lean: column ? 0 : Math.sign(view.down - view.up),
    anchor: anchor?.id ?? graph.starts.values().next().value ?? '',
    fitKey: [shape, room.width, !!paths, now.loading, column && path.data && [column, picture.cards.length]].join(),
  }
  const answers = useMemo(() => [...now.answers, ...(path.data ? [path.data.lineage] : [])], [now.answers, path.data])
  const loaded = now.answers.length > 0
  const busy = loaded && [...results, fullPath].some(r => r.isLoading)
  const environments = [
    'production',
    ...new Set([...graph.starts].flatMap(id => environmentOf(graph.nodes.get(id)) || [])),
  ]
  const drawn: Drawn = {
    depth: depth?.shown,
    activeOnly: aside.folded > 0 && !view.inactive,
    skipUnseen: unseen > 0,
    environments: aside.foreign > 0 && view.production ? environments : undefined,
  }
  return {
    canvas,
    notes,
    answers,
    depth,
    drawn,
    indirect,
    faded: aside.faded,
    probed,
    drawing,
    loaded,
    busy,
    error: now.error,
    retry: now.retry,
  }
}
