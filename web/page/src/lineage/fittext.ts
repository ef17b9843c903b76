import {componentFont, isComponent} from '../component/mode'
import {elide} from './label'

const context = document.createElement('canvas').getContext('2d')!
// Reading the font again would make the browser compute styles.
const family = isComponent ? componentFont : getComputedStyle(document.documentElement).fontFamily
const widths = new Map<string, number>()

/** Returns the width of a text in pixels. */
export function textWidth(text: string, size: number, weight = 400): number {
  if (text === '') return 0
  const key = `${size} ${weight} ${text}`
  let width = widths.get(key)
  if (width !== undefined) return width
  context.font = `${weight} ${size}px ${family}`
  width = context.measureText(text).width
  if (widths.size > 50_000) widths.clear()
  widths.set(key, width)
  return width
}

/** Shortens a text in the middle until it fits into a width. */
export const fitText = (text: string, width: number, size: number, weight = 400): string =>
  elide(text, short => textWidth(short, size, weight) <= width)
