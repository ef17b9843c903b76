/** A condition that changed rows satisfy, as the API takes it. */
export interface Condition {
  column: string
  values?: string[]
  from?: string
  to?: string
}

const unquote = (text: string) => text.trim().replace(/^'|'$/g, '')

/** Parses conditions such as `country=JP,US; dt=2026-03-01..2026-03-07`. It returns undefined if one has another form. */
export function parseScope(text: string): Condition[] | undefined {
  const conditions: Condition[] = []
  for (const part of text.split(';').filter(p => p.trim() !== '')) {
    const [, column, value] = /^\s*([^=<>!\s]+)\s*=\s*(\S.*)$/.exec(part) ?? []
    if (column === undefined || value === undefined) return undefined
    const [from = '', to] = value.split('..').map(unquote)
    conditions.push(to === undefined ? {column, values: value.split(',').map(unquote)} : {column, from, to})
  }
  return conditions
}
