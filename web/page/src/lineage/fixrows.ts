// The fixes of an impact answer in its CSV file.
import type {AffectedQuery} from '../api/generated'
import {environmentOf, nameOf} from './graph'

type Fix = AffectedQuery['impact']['fixes'][number]

function describeNeed({kind, name, file, line, statement}: Fix['needs'][number]): string {
  const subject = [kind, name, file && line ? `${file}:${line}` : file].filter(Boolean).join(' ')
  return statement ? `${subject}: ${statement}` : subject
}

/** Returns a row for each owner of a fix, with its cells by heading. */
export function fixRows({
  stage,
  node,
  process,
  reason,
  doubt,
  owners,
  active,
  needs,
}: Fix): Record<string, string | null>[] {
  return (owners.length > 0 ? owners : ['']).map(owner => ({
    owner,
    kind: 'FIX',
    region: node.region,
    namespace: node.namespace,
    name: nameOf(node),
    reason,
    doubt,
    task: process?.name ?? null,
    activity: active ? 'ACTIVE' : 'INACTIVE',
    environment: environmentOf(node),
    stage,
    needs: needs.map(describeNeed).join('\n'),
  }))
}
