// Folds the fields of nested columns under their parents.

/** A column or a field that is shown. */
export interface Nested<C> {
  column: C
  /** The path within its parent. */
  name: string
  depth: number
  /** The number of its direct fields. */
  fields: number
  isOpen: boolean
}

/** Returns the longest path, of some in lower case, that another begins with before a dot. */
function parentOf(path: string, paths: ReadonlySet<string>): string {
  for (let end = path.lastIndexOf('.'); end > 0; end = path.lastIndexOf('.', end - 1)) {
    if (paths.has(path.slice(0, end).toLowerCase())) return path.slice(0, end)
  }
  return ''
}

/** Returns the outermost columns, each followed by its fields if it is open. */
export function nest<C extends {path: string}>(columns: readonly C[], isOpen: (column: C) => boolean): Nested<C>[] {
  const paths = new Set(columns.map(c => c.path.toLowerCase()))
  const children = new Map<string, {column: C; name: string}[]>()
  for (const column of columns) {
    const parent = parentOf(column.path, paths)
    const siblings = children.get(parent.toLowerCase()) ?? []
    siblings.push({column, name: column.path.slice(parent ? parent.length + 1 : 0)})
    children.set(parent.toLowerCase(), siblings)
  }
  const rowsOf = (parent: string, depth: number): Nested<C>[] =>
    (children.get(parent) ?? []).flatMap(({column, name}) => {
      const path = column.path.toLowerCase()
      const fields = path ? (children.get(path)?.length ?? 0) : 0
      const row = {column, name, depth, fields, isOpen: fields > 0 && isOpen(column)}
      return row.isOpen ? [row, ...rowsOf(path, depth + 1)] : [row]
    })
  return rowsOf('', 0)
}

/** Returns the type of a row, without the list of fields that the rows below it repeat. */
export function briefType({column, fields}: Nested<{type?: string | null}>): string | undefined {
  const type = column.type?.toLowerCase()
  return fields > 0 ? type?.replace(/\s*[<(].*[>)]/s, '') : type
}
