// The rows of a report.
import {ArrowDown, ArrowUp, Users} from 'lucide-react'
import type {ReportValueType} from '../api/generated'
import {KindIcon} from '../lineage/card'
import {iconOf} from '../lineage/graph'
import {language, t} from '../messages'
import {shownName, splitFacts, whereabouts} from '../names'
import {show, showOnly, useView} from '../view'
import {spaced} from './filters'
import {filledColumns, formatValue, nextOrder, pictureOf, reasonOf, type Report, type Row} from './rows'
import {word} from './words'

const alignmentOf = (type: ReportValueType): string => (type === 'TEXT' ? '' : 'number')

const isPlaced = (row: Row): boolean => Boolean(row.namespace) && !row.node?.restricted

/** Jobs and groups keep their whole names. */
const isData = (node: Row['node']): boolean => node !== null && node.__typename !== 'Process'

const placeOf = ({node, namespace}: Row): string[] =>
  whereabouts({name: node && isData(node) ? node.name : '', namespace: namespace ?? '', region: null}, false)

/** The certainty of a tag is only that of its flow: the tag itself may be a guess. */
function cellText(cell: Row['cells'][number], key: string, type: ReportValueType): string {
  if (key === 'certainty' && (cell.text === 'certain' || cell.text === 'possible')) return word(cell.text)
  return formatValue(cell, type, language)
}

export function ReportTable({report}: {report: Report}) {
  const columns = filledColumns(report, useView().sort)
  const kinds = new Map(report.kinds.map(k => [k.name, k]))
  const places = splitFacts(report.rows.filter(isPlaced), placeOf)
  return (
    <div className="rows">
      {places.shared && <p className="quiet">{places.shared}</p>}
      <table>
        <thead>
          <tr>
            <Heading sort="name" title={t('name')} type="TEXT" />
            {kinds.size > 1 && <Heading sort="kind" title={t('kind')} type="TEXT" />}
            {columns.map(c => (
              <Heading key={c.key} sort={c.key} title={c.title} type={c.type} />
            ))}
          </tr>
        </thead>
        <tbody>
          {report.rows.map((row, i) => (
            <tr key={i}>
              <td>
                <Subject row={row} /> {isPlaced(row) && <small>{places.own(row)}</small>}
                <p className="quiet">{reasonOf(row)}</p>
              </td>
              {kinds.size > 1 && (
                <td className={kinds.get(row.kind)?.finding ? 'finding' : ''} title={kinds.get(row.kind)?.description}>
                  {spaced(row.kind)}
                </td>
              )}
              {columns.map(({key, type, index}) => (
                <td key={key} className={alignmentOf(type)}>
                  {cellText(row.cells[index]!, key, type)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Heading({sort, title, type}: {sort: string; title: string; type: ReportValueType}) {
  const view = useView()
  const order = view.sort !== sort ? undefined : view.descending ? 'descending' : 'ascending'
  const Arrow = view.descending ? ArrowDown : ArrowUp
  return (
    <th className={alignmentOf(type)} aria-sort={order}>
      <button onClick={() => show(nextOrder(view, sort, type))}>
        {title} {order && <Arrow size={12} aria-hidden="true" />}
      </button>
    </th>
  )
}

/** The name of the group of nodes that have no owner, which is no value for the filter. */
const noOwner = '(none)'

/** The name of a row. That of a node leads into the picture, and that of an owner selects the owner's rows. */
function Subject({row: {node, path, kind, name}}: {row: Row}) {
  const view = useView()
  if (node) {
    return (
      <button onClick={() => showOnly(pictureOf(node, path))}>
        <KindIcon kind={iconOf(node)} size={13} /> {isData(node) ? shownName(node) : name}
      </button>
    )
  }
  if (kind !== 'owner' || [noOwner, t('restricted'), view.owner].includes(name)) return <b>{name}</b>
  return (
    <button title={t('onlyOwner')} onClick={() => show({owner: name, kind: ''})}>
      <Users size={13} aria-hidden="true" /> {name}
    </button>
  )
}
