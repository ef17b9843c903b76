/** Formats milliseconds as 45s, 12m or 3h5m. */
export function formatDuration(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1000)
  const minutes = Math.round(seconds / 60)
  if (seconds < 60) return `${seconds}s`
  if (minutes < 60) return `${minutes}m`
  return `${Math.floor(minutes / 60)}h${minutes % 60 > 0 ? `${minutes % 60}m` : ''}`
}

/** Returns a name that the catalog accepts for the deadline of a node. It ends with a part of the ID, so that nodes with one name differ. */
export function nameOfDeadline(name: string, id: string): string {
  const plain = (text: string) => text.toLowerCase().replace(/[^a-z0-9._]+/g, '-')
  return `${plain(name).slice(-50)}-${plain(id.slice(1, 7))}`.replace(/^[-._]+/, '')
}

const minute = 60_000
const steps = [1, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440].map(minutes => minutes * minute)

/** Returns at most eight times between two others, at round distances from an anchor. All are in milliseconds. */
export function ticksOf(from: number, to: number, anchor: number): number[] {
  const step = steps.find(s => (to - from) / s < 8) ?? Math.ceil((to - from) / 7 / steps.at(-1)!) * steps.at(-1)!
  const first = anchor + Math.ceil((from - anchor) / step) * step
  return Array.from({length: Math.floor((to - first) / step) + 1}, (_, i) => first + i * step)
}
