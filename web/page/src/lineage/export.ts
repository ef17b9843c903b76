import {t} from '../messages'
import type {Note} from '../state'
import {arrange, dashes, headHeight, lineHeight, opacity, rowHeight, rowsInSight, toLayout} from './arrange'
import {fitText, textWidth} from './fittext'
import {layout} from './layout'
import type {Picture} from './model'

export function save(name: string, content: Blob) {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(content)
  link.download = name
  link.click()
  URL.revokeObjectURL(link.href)
}

const escape = (text: string) => text.replace(/[&<>"]/g, c => `&#${c.charCodeAt(0)};`)

/** Saves a picture as a file that any drawing program opens. */
export const saveSvg = (picture: Picture, notes: Note[]) => save('lineage.svg', new Blob([toSvg(picture, notes)], {type: 'image/svg+xml'}))

/** Saves a picture as an image, at twice its size if the browser can draw that. */
export async function savePng(picture: Picture, notes: Note[]) {
  const image = new Image()
  image.src = URL.createObjectURL(new Blob([toSvg(picture, notes)], {type: 'image/svg+xml'}))
  await image.decode()
  const scale = Math.min(2, 16_000 / Math.max(image.width, image.height))
  const canvas = document.createElement('canvas')
  canvas.width = image.width * scale
  canvas.height = image.height * scale
  const g = canvas.getContext('2d')!
  g.fillStyle = '#fff'
  g.fillRect(0, 0, canvas.width, canvas.height)
  g.drawImage(image, 0, 0, canvas.width, canvas.height)
  URL.revokeObjectURL(image.src)
  canvas.toBlob(blob => blob && save('lineage.png', blob))
}

/** Draws a picture with its notes below it, so that the file, too, says what is missing. */
function toSvg(picture: Picture, notes: Note[]): string {
  const {nodes, edges, options} = toLayout(picture)
  const l = layout(nodes, edges, options), arranged = arrange(picture, l)
  const colours = {selected: '#0f766e', up: '#15803d', down: '#c2410c', plain: '#94a3b8', dim: '#e2e8f0',
    added: '#1d6fd1', gone: '#8d6bb8', changed: '#b0509a', gap: '#925400', cut: '#925400', info: '#64748b', legend: '#64748b', line: '#64748b'}
  const lines = arranged.routes.map(({line, path, arrow}) => {
    const colour = colours[line.status || line.tone], double = line.via.length > 0
    return `<path d="${path}" opacity="${opacity(line)}" stroke="${colour}" stroke-width="${double ? 4 : 1.5}" stroke-dasharray="${dashes(line).join(' ') || 'none'}"/>` +
      `${double ? `<path d="${path}" stroke="#fff"/>` : ''}<path d="${arrow}" fill="${colour}"/>`
  })
  const boxes = picture.cards.map(c => {
    const {x, y, width, height} = arranged.boxes.get(c.id)!, {prefix, lines, qualifier} = c.label
    const text = (top: number, style: string, text: string) => `<text x="${x + 12}" y="${y + top}" ${style}>${escape(text)}</text>`
    const small = [...qualifier.slice(0, -1), fitText([qualifier.at(-1), c.summary].filter(Boolean).join(' · '), width - 24, 11)]
    const inSight = c.rows.slice(0, rowsInSight(c)), left = c.moreRows + c.rows.length - inSight.length
    const rows = [...inSight.map(r => r.name), ...left > 0 ? [t('more', left)] : [], ...c.copies.length > 0 ? [t('copies', c.copies.length)] : []]
    return [
      `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="4" fill="${c.problems ? '#fdf0f2' : '#fff'}" stroke="${colours[c.status || (c.faded ? 'dim' : c.tone)]}"${c.possible ? ' stroke-dasharray="4 3"' : ''}/>`,
      ...lines.map((line, i) => text(19 + i * lineHeight, 'font-size="13" font-weight="600"', prefix + line)),
      ...small.map((line, i) => text(19 + (lines.length + i) * lineHeight, 'font-size="11" fill="#64748b"', line)),
      ...rows.map((row, i) => text(headHeight(c) + 6 + (i + 0.5) * rowHeight, 'font-size="11"', fitText(row, width - 24, 11))),
    ].join('')
  })
  const below = notes.filter(n => n.kind !== 'legend').map((n, i) => `<text y="${l.height + (i + 1.5) * rowHeight}" font-size="12" fill="${colours[n.kind]}">${escape(n.text)}</text>`)
  const width = Math.ceil(Math.max(l.width, ...notes.map(n => textWidth(n.text, 12)))) + 40, height = l.height + notes.length * rowHeight + 40
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="-20 -20 ${width} ${height}" font-family="Inter, Helvetica, Arial, sans-serif">` +
    `<g fill="none" stroke-width="1.5">${lines.join('')}</g>${boxes.join('')}${below.join('')}</svg>`
}
