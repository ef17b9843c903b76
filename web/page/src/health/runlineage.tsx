// What one run has read and written, and the runs before and after it.
import type {ReactNode} from 'react'
import {useApi} from '../api/client'
import {RunLineageDocument, type RunLineageQuery} from '../api/generated'
import {Link} from '../link'
import {formatShortTime, t, term} from '../messages'
import {missingFrom} from '../missing'
import {Notes} from '../state'

type Producer = RunLineageQuery['runLineage']['producers'][number]

const evidenceTexts = {
  PARTITION: 'runByPartition',
  TIME: 'runByTime',
  OVERLAP: 'runByOverlap',
  JOB: 'runByJob',
} as const

export function RunLineage({id, runId}: {id: string; runId: string}): ReactNode {
  const result = useApi(RunLineageDocument, {of: {id}, runId})
  const answer = result.data?.runLineage
  return (
    <div className="run-lineage" role="group" aria-label={t('runLineage')}>
      <code>{runId}</code>
      <Notes notes={missingFrom(result)} busy={result.isLoading} />
      {answer && (
        <dl>
          <Part title={t('runInputs')}>
            {answer.run.inputs.map((d, i) => (
              <Data key={i} data={d} />
            ))}
          </Part>
          <Part title={t('runOutputs')}>
            {answer.run.outputs.map((d, i) => (
              <Data key={i} data={d} />
            ))}
          </Part>
          <Part title={t('runProducers')}>
            {answer.producers.map((l, i) => (
              <Linked key={i} run={l.writer} evidence={l.evidence} data={[l.through]} />
            ))}
          </Part>
          <Part title={t('runConsumers')}>
            {answer.consumers.map((l, i) => (
              <Linked key={i} run={l.reader} evidence={l.evidence} data={l.reader.outputs} />
            ))}
          </Part>
        </dl>
      )}
    </div>
  )
}

function Part({title, children}: {title: string; children: ReactNode[]}) {
  return (
    <>
      <dt>{title}</dt>
      <dd>{children.length > 0 ? children : <span className="quiet">{t('runNone')}</span>}</dd>
    </>
  )
}

function Data({data}: {data: Producer['through']}) {
  const {partitions} = data
  const notes = [
    partitions.length > 3 ? `${partitions[0]} … ${partitions.at(-1)}` : partitions.join(', '),
    data.basis === 'JOB' && t('runByJob'),
    data.replacedAt && t('runReplaced', formatShortTime(data.replacedAt)),
  ]
  return (
    <div>
      {data.nodeId ? <Link to={{of: data.nodeId}}>{data.name}</Link> : data.name}{' '}
      <span className="quiet">{notes.filter(Boolean).join(' · ')}</span>
    </div>
  )
}

interface LinkedProps {
  run: Producer['writer']
  evidence: Producer['evidence']
  data: Producer['through'][]
}

function Linked({run, evidence, data}: LinkedProps) {
  return (
    <div title={run.runId}>
      <Link to={{of: run.process.id}}>{run.process.name}</Link>{' '}
      <span className="quiet">
        {[formatShortTime(run.startedAt), term(run.state), t(evidenceTexts[evidence])].join(' · ')}
      </span>
      {data.map((d, i) => (
        <Data key={i} data={d} />
      ))}
    </div>
  )
}
