import type {Note} from '../state'
import {dashes, linePoints, svgPath} from './canvas'
import {fitText, textWidth} from './fittext'
import {layout} from './layout'
import {cardHeight, headHeight, rowHeight, toLayout, type Picture} from './picture'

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
  const {nodes, edges} = toLayout(picture)
  const l = layout(nodes, edges)
  const cards = new Map(picture.cards.map(c => [c.id, c]))
  const colours = {selected: '#0f766e', up: '#15803d', down: '#c2410c', plain: '#94a3b8', dim: '#e2e8f0',
    added: '#1d6fd1', gone: '#8d6bb8', changed: '#b0509a', gap: '#925400', cut: '#925400', info: '#64748b'}
  const lines = picture.lines.map((line, i) =>
    `<path d="${svgPath(linePoints(line, l, cards, i))}" stroke="${colours[line.status || line.tone]}" stroke-dasharray="${dashes(line).join(' ') || 'none'}"/>`)
  const boxes = picture.cards.map(c => {
    const {x, y} = l.nodes[c.id]!
    const rows = c.rows.map((r, i) => `<text x="${x + 12}" y="${y + headHeight + 6 + (i + 0.5) * rowHeight}" font-size="11">${escape(fitText(r.name, c.width - 24, 11))}</text>`)
    return `<rect x="${x}" y="${y}" width="${c.width}" height="${cardHeight(c)}" rx="4" fill="${c.problems ? '#fdf0f2' : '#fff'}" stroke="${colours[c.status || c.tone]}"/>` +
      `<text x="${x + 12}" y="${y + 19}" font-size="13" font-weight="600">${escape(fitText(c.path + c.name + (c.count ? ` (${c.count})` : ''), c.width - 24, 13, 600))}</text>` +
      `<text x="${x + 12}" y="${y + 36}" font-size="11" fill="#64748b">${escape([c.system, c.owners[0]].filter(Boolean).join(' · '))}</text>${rows.join('')}`
  })
  const below = notes.map((n, i) => `<text y="${l.height + (i + 1.5) * rowHeight}" font-size="12" fill="${colours[n.kind]}">${escape(n.text)}</text>`)
  const width = Math.ceil(Math.max(l.width, ...notes.map(n => textWidth(n.text, 12)))) + 40, height = l.height + notes.length * rowHeight + 40
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="-20 -20 ${width} ${height}" font-family="Inter, Helvetica, Arial, sans-serif">` +
    `<g fill="none" stroke-width="1.5">${lines.join('')}</g>${boxes.join('')}${below.join('')}</svg>`
}
