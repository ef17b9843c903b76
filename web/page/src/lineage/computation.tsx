// How a column is computed, step by step from the column to its sources.
import {lazy, Suspense, useMemo, useState, type ReactNode} from 'react'
import {flushSync} from 'react-dom'
import {isWithheld, useApi} from '../api/client'
import {ComputationDocument, PlanOfSqlDocument, SqlOfColumnDocument, type SqlOfColumnQuery} from '../api/generated'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {Failure, Loading, Notes} from '../state'
import {show, showLineage, useView} from '../view'
import {KindIcon} from './card'
import {briefName, iconOf, kindOf, valueKinds} from './graph'
import {stepsOf, type Formula, type Step} from './steps'
import {platformOf, productOf} from './systems'

const Sql = lazy(() => import('./sql'))

type Clip = SqlOfColumnQuery['sqlChain']['steps'][number]

/** Each step that is shown has its SQL analysed, so a long chain is shown in parts. */
const stepsPerPage = 30

export function Computation({column}: {column: string}): ReactNode {
  const {at} = useView()
  const result = useApi(ComputationDocument, {of: {id: column}, asOf: at || null, dependencies: valueKinds})
  const chain = useApi(SqlOfColumnDocument, {of: {id: at ? `${column}@${at}` : column}, depth: 100, limit: 500})
  const lineage = result.data?.lineage
  const steps = useMemo(() => lineage && stepsOf(lineage, column), [lineage, column])
  const [length, setLength] = useState(stepsPerPage)
  if (result.error && !steps) return <Failure error={result.error} retry={() => void result.refetch()} />
  if (!steps) return <Loading />
  const numbers = new Map(steps.map((step, i) => [step.store.id, i + 1]))
  const clips = chain.data?.sqlChain.steps ?? []
  const complete = lineage?.complete ?? false
  const goTo = (number: number) => {
    flushSync(() => setLength(Math.max(length, number)))
    const step = document.getElementById(`step-${number}`)
    step?.scrollIntoView()
    step?.focus()
  }
  return (
    <section className="computation" aria-label={t('howComputed')}>
      <Notes notes={missingFrom(result, chain)} busy={chain.isLoading} />
      <p className="quiet">{t('stepsHint', steps.length)}</p>
      <ol>
        {steps.slice(0, length).map(step => (
          <StepView
            key={step.store.id}
            step={step}
            numbers={numbers}
            clips={clips.filter(clip => clip.dataStore.id === step.store.id)}
            complete={complete}
            goTo={goTo}
          />
        ))}
      </ol>
      {steps.length > length && (
        <button className="action" onClick={() => setLength(length + stepsPerPage)}>
          {t('more', steps.length - length)}
        </button>
      )}
    </section>
  )
}

interface Context {
  /** The number of the step of each data store. */
  numbers: Map<string, number>
  clips: Clip[]
  /** Whether the lineage is complete. Otherwise a column without inputs need not be a source. */
  complete: boolean
  goTo: (step: number) => void
}

function StepView({step: {store, formulas, processes}, ...context}: {step: Step} & Context) {
  const system = (store.__typename === 'DataStore' && productOf(platformOf(store))) || term(kindOf(store))
  const number = context.numbers.get(store.id)
  const computes = formulas.some(f => f.how === 'COMPUTED')
  return (
    <li className={computes ? 'step computes' : 'step'} id={`step-${number}`} tabIndex={-1}>
      <span className="step-number">{number}</span>
      <div className="step-head">
        <h2>
          <button title={`${store.namespace} ${store.name}`} onClick={() => showLineage(store.id, formulas[0]!.id)}>
            <KindIcon kind={iconOf(store)} /> {briefName(store.name)}
          </button>
        </h2>
        <span className="quiet">{[system, store.region, store.owners[0]].filter(Boolean).join(' · ')}</span>
        {processes.map(p => (
          <button
            key={p.id}
            className="process"
            title={t('producers')}
            onClick={() => show({of: store.id, selected: formulas[0]!.id, process: p.id, table: ''})}
          >
            <KindIcon kind="" size={13} /> {p.name}
          </button>
        ))}
      </div>
      {formulas.map(formula => (
        <FormulaView key={formula.id} formula={formula} {...context} />
      ))}
    </li>
  )
}

function FormulaView({formula, numbers, clips, complete, goTo}: {formula: Formula} & Context) {
  const {column, how, kinds, expressions, inputs} = formula
  // The same task can run in several regions.
  const own = [...new Map(clips.filter(c => c.column === column).map(c => [c.sql, c])).values()]
  const unexplained = kinds.filter(kind => valueKinds.includes(kind)).map(term)
  const words = {
    SOURCE: t(complete ? 'isSource' : 'noInputShown'),
    COPY: t('copiedFrom'),
    COARSE: t('coarseFrom'),
    COMPUTED: expressions.length > 0 ? t('madeFrom') : t('noExpression', unexplained.join(', ') || term('UNKNOWN')),
  }
  const explained = how === 'COMPUTED' && expressions.length > 0
  return (
    <div className="formula">
      <div>
        {explained &&
          expressions.map(expression => (
            <code key={expression} className="expression">
              <b>{column}</b> = {expression}
            </code>
          ))}
        <p className="inputs">
          {!explained && column && <code>{column}</code>}
          <span className="quiet">{words[how]}</span>
          {inputs.map(input => (
            <button key={input.store} title={input.name} onClick={() => goTo(numbers.get(input.store)!)}>
              {briefName(input.name)}
              {input.columns.length > 0 && `#${input.columns.join(', ')}`}{' '}
              <small>{t('stepNumber', numbers.get(input.store)!)}</small>
            </button>
          ))}
        </p>
        {own.map(clip => !isWithheld(clip.sql) && <Conditions key={clip.sql} clip={clip} />)}
      </div>
      <div>
        {own.map(clip => (
          <ClippedSql key={clip.sql} clip={clip} initiallyOpen={how === 'COMPUTED'} />
        ))}
      </div>
    </div>
  )
}

/** Lists the filters and the grouping of the SQL that computes a column. */
function Conditions({clip: {sql, dialect}}: {clip: Clip}) {
  const result = useApi(PlanOfSqlDocument, {sql, dialect: dialect || 'auto'})
  const analysis = result.data?.analyzeSql
  const plan = analysis?.targets.flatMap(target => target.plan) ?? []
  const snippets = (operator: string) => [
    ...new Set(plan.flatMap(p => (p.operator === operator && p.snippet ? [p.snippet] : []))),
  ]
  const lines = [
    ...snippets('FILTER').map(snippet => [t('filter'), snippet]),
    ...snippets('AGGREGATE').map(snippet => [t('groupedBy'), snippet]),
  ]
  const unread = result.error || analysis?.timedOut || analysis?.targets.length === 0
  return (
    <>
      {lines.map(([label, snippet]) => (
        <p key={`${label} ${snippet}`} className="condition">
          <span className="quiet">{label}</span> <code>{snippet}</code>
        </p>
      ))}
      {unread && <p className="warning">{t('filtersUnknown')}</p>}
    </>
  )
}

function ClippedSql({clip, initiallyOpen}: {clip: Clip; initiallyOpen: boolean}) {
  const [open, setOpen] = useState(initiallyOpen)
  return (
    <details open={open} onToggle={e => setOpen(e.currentTarget.open)}>
      <summary>
        {t('sql')} <small>{clip.dialect}</small>
      </summary>
      {open && (
        <Suspense fallback={<Loading />}>
          <Sql text={clip.sql} />
        </Suspense>
      )}
      {clip.assumes.length > 0 && <p className="quiet">{t('assumes', clip.assumes.join(', '))}</p>}
    </details>
  )
}
