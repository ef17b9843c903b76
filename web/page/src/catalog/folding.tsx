// The state and the button with which lists of columns fold fields.
import {ChevronDown, ChevronRight} from 'lucide-react'
import {useState, type ReactNode} from 'react'
import {t} from '../messages'
import {nest, type Nested} from './nesting'
import './folding.css'

/** Returns the rows of some columns, and a function for what precedes the name in each: its indent and its button. */
export function useFolding<C extends {id: string; path: string}>(
  columns: readonly C[],
  startsOpen = false,
): [Nested<C>[], (row: Nested<C>) => ReactNode] {
  const [chosen, setChosen] = useState<Record<string, boolean>>({})
  const keyOf = (c: C) => `${startsOpen} ${c.id}`
  const rows = nest(columns, c => chosen[keyOf(c)] ?? startsOpen)
  const isNested = rows.some(row => row.fields > 0)
  const handle = ({column, depth, fields, isOpen}: Nested<C>) =>
    isNested && (
      <span className="field-handle" style={{marginLeft: 14 * Math.min(depth, 8)}}>
        {fields > 0 && (
          <button
            aria-expanded={isOpen}
            aria-label={t('fieldsOf', column.path)}
            title={t('fieldsOf', column.path)}
            onClick={() => setChosen({...chosen, [keyOf(column)]: !isOpen})}
          >
            {isOpen ? <ChevronDown size={14} aria-hidden="true" /> : <ChevronRight size={14} aria-hidden="true" />}
          </button>
        )}
      </span>
    )
  return [rows, handle]
}
