const context = document.createElement('canvas').getContext('2d')!
const family = getComputedStyle(document.documentElement).fontFamily // reading it again would make the browser compute styles
const fitted = new Map<string, string>()

/** Returns the width of a text in pixels. */
export function textWidth(text: string, size: number, weight = 400): number {
  if (text === '') return 0
  context.font = `${weight} ${size}px ${family}`
  return context.measureText(text).width
}

/** Shortens a text in the middle until it fits into a width. */
export function fitText(text: string, width: number, size: number, weight = 400): string {
  const key = `${width} ${size} ${weight} ${text}`
  let short = fitted.get(key)
  if (short !== undefined) return short
  short = text
  const full = textWidth(text, size, weight)
  if (full > width) {
    for (let keep = Math.floor(text.length * width / full); keep > 0; keep--) {
      short = text.slice(0, Math.ceil(keep / 2)) + '…' + text.slice(text.length - Math.floor(keep / 2))
      if (textWidth(short, size, weight) <= width) break
    }
  }
  if (fitted.size > 20_000) fitted.clear()
  fitted.set(key, short)
  return short
}
