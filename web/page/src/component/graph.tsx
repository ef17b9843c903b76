// What the web component shows: the page's lineage graph, with a view of its own.
import {useCallback, useMemo, useState, type ReactNode} from 'react'
import {useApi} from '../api/client'
import {ComponentRootDocument} from '../api/generated'
import {Canvas} from '../lineage/canvas'
import type {CardActions} from '../lineage/card'
import {useLineage} from '../lineage/uselineage'
import {t} from '../messages'
import {Failure, Loading, Notes} from '../state'
import {initial, withChange, type Show, type View} from '../view'
import type {Subject} from './attributes'
import {describeNode, type ClickedNode} from './clicked'

/** Reports a click. It returns false if the graph should not react to it. */
type Click = (node: ClickedNode) => boolean

export function Graph({subject: {of, up, down}, click}: {subject: Subject; click: Click}): ReactNode {
  const {data, error, refetch} = useApi(ComponentRootDocument, {of})
  const root = data?.lineage.root
  const start = useMemo((): View | undefined => {
    if (!root) return undefined
    const place = root.__typename === 'Column' ? {of: root.dataStore.id, selected: root.id} : {of: root.id}
    return {...initial, ...place, up, down, columnUp: up, columnDown: down}
  }, [root, up, down])
  if (start) return <Drawing key={[root?.id, up, down].join()} start={start} click={click} />
  return error ? <Failure error={error} retry={() => void refetch()} /> : <Loading />
}

function Drawing({start, click}: {start: View; click: Click}): ReactNode {
  const [view, setView] = useState(start)
  const show: Show = useCallback(change => setView(before => withChange(before, change, start)), [start])
  const {canvas, notes, answers, drawing, loaded, busy, error, retry} = useLineage(view, show)

  const own = canvas.actions
  const actions = useMemo((): CardActions => {
    const report = (id: string) => {
      const node = describeNode(id, answers) // a group is no node
      return !node || click(node)
    }
    return {
      ...own,
      select: (card, row) => report(row ?? card.id) && own.select(card, row),
      showProcess: report,
      selectLine: (line, ends) =>
        ends.some(c => c.kind === 'GROUP') ? own.selectLine(line, ends) : report(line.process),
    }
  }, [own, answers, click])

  if (error && !loaded) return <Failure error={error} retry={retry} />
  const isEmpty = canvas.picture.cards.length === 0
  return (
    <div className="drawing" ref={drawing} onKeyDown={e => e.key === 'Escape' && show({selected: start.selected})}>
      {!loaded ? (
        <Loading />
      ) : isEmpty ? (
        <p className="empty">{t('noFlows')}</p>
      ) : (
        <Canvas {...canvas} actions={actions} />
      )}
      <Notes notes={notes} busy={busy} />
    </div>
  )
}
