// The filters and groupings of SQL, by the query that they belong to.
import type {PlanOperatorFragment as Operator} from '../api/generated'

export interface Statement {
  sql: string
  plan: readonly Operator[]
}

interface Condition {
  kind: 'filter' | 'groupedBy'
  text: string
}

export interface Conditions {
  /** The conditions of each query that has any. Equal lists appear once. */
  queries: Condition[][]
  /** Whether the conditions must not be read as those of one query that makes all rows. */
  several: boolean
}

const squeezed = (text: string): string => text.replace(/\s+|…$/g, '').toLowerCase()

/**
 * Reports whether an AGGREGATE is a GROUP BY. The snippet of an aggregation of all rows is its whole SELECT, and that
 * of a DISTINCT repeats the select list before it.
 */
function isGroupBy({snippet, inputs}: Operator, {sql, plan}: Statement): boolean {
  if (!snippet || /^(select|from|with)\b/i.test(snippet)) return false
  const input = plan.find(p => p.number === inputs[0])
  const repeatsList = input?.operator === 'PROJECT' && input.snippet === snippet
  return !repeatsList || squeezed(sql).includes(`groupby${squeezed(snippet)}`)
}

/** Returns the number of the operator that ends the query of another: the next select list that its rows reach. */
function queryOf(operator: Operator, plan: readonly Operator[]): number {
  const next = plan.find(p => p.number > operator.number && p.inputs.includes(operator.number))
  return operator.operator === 'PROJECT' || !next ? operator.number : queryOf(next, plan)
}

function queriesOf(statement: Statement): Condition[][] {
  const queries = new Map<number, Condition[]>()
  for (const p of statement.plan) {
    const groups = p.operator === 'AGGREGATE' && isGroupBy(p, statement)
    if (!p.snippet || (!groups && p.operator !== 'FILTER')) continue
    const query = queryOf(p, statement.plan)
    queries.set(query, [...(queries.get(query) ?? []), {kind: groups ? 'groupedBy' : 'filter', text: p.snippet}])
  }
  return [...queries.values()]
}

/** Returns the conditions of the statements that write a column. */
export function conditionsOf(statements: Statement[]): Conditions {
  const all = statements.flatMap(queriesOf)
  const branches = statements.length > 1 || statements.some(s => s.plan.some(p => p.operator === 'SET'))
  return {
    queries: [...new Map(all.map(query => [JSON.stringify(query), query])).values()],
    several: all.length > 1 || (all.length > 0 && branches),
  }
}
