// Checks the types that graphql-codegen generates: this file has to compile.
import type { ResultOf } from '@graphql-typed-document-node/core'
import { graphql } from './generated'

export const lineage = graphql(`
  query TypedLineage($of: NodeRef!, $asOf: DateTime) {
    lineage(of: $of, asOf: $asOf, granularity: COLUMN) {
      root { __typename id ... on Column { path dataStore { name columns { edges { cursor node { path ordinal } } } } } }
      nodes { distance node { __typename id name updatedAt facets } }
      edges { from to kinds }
    }
  }
`)

export function paths(answer: ResultOf<typeof lineage>): (string | undefined)[] {
  const root = answer.lineage.root
  const updated: string | null | undefined = answer.lineage.nodes[0]?.node.updatedAt
  return [updated ?? undefined, root.__typename === 'Column' ? root.path : root.id]
}
