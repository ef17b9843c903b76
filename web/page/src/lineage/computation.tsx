// How a column is computed, step by step from the column to its sources.
import {lazy, Suspense, useMemo, useState, type ReactNode} from 'react'
import {flushSync} from 'react-dom'
import {isWithheld, useApi} from '../api/client'
import {ComputationDocument, SqlOfColumnDocument} from '../api/generated'
import {t, term} from '../messages'
import {missingFrom} from '../missing'
import {useHasRegions} from '../regions'
import {Failure, Loading, Notes} from '../state'
import {show, showLineage, useView} from '../view'
import {KindIcon} from './card'
import {Conditions, type Clip} from './conditions'
import {briefName, iconOf, kindOf, valueKinds} from './graph'
import {innerFormulas, stepsOf, type Formula, type Step} from './steps'
import {platformOf, productOf} from './systems'
import {LineLink} from '../link'
import {shownName, splitFacts} from '../names'
import {usePlaceState} from '../place'

const Sql = lazy(() => import('./sql'))

/** Each step has a box of SQL, so a long chain is shown in parts. */
const stepsPerPage = 30

export function Computation({column}: {column: string}): ReactNode {
  const {at} = useView()
  const result = useApi(ComputationDocument, {of: {id: column}, asOf: at || null, dependencies: valueKinds})
  const chain = useApi(SqlOfColumnDocument, {of: {id: at ? `${column}@${at}` : column}, depth: 100, limit: 500})
  const lineage = result.data?.lineage
  const steps = useMemo(() => lineage && stepsOf(lineage, column), [lineage, column])
  const [length, setLength] = usePlaceState('steps', stepsPerPage)
  const hasRegions = useHasRegions()
  if (result.error && !steps) return <Failure error={result.error} retry={() => void result.refetch()} />
  if (!steps) return <Loading />
  const numbers = new Map(steps.map((step, i) => [step.store.id, i + 1]))
  const clips = chain.data?.sqlChain.steps ?? []
  const complete = lineage?.complete ?? false
  const {shared, own} = splitFacts(steps, ({store}) => [
    (store.__typename === 'DataStore' && productOf(platformOf(store))) || term(kindOf(store)),
    (hasRegions && store.region) || '',
    store.owners[0] ?? '',
  ])
  const goTo = (number: number) => {
    flushSync(() => setLength(Math.max(length, number)))
    const step = document.getElementById(`step-${number}`)
    step?.scrollIntoView()
    step?.focus()
  }
  return (
    <section className="computation" aria-label={t('howComputed')}>
      <Notes notes={missingFrom(result, chain)} busy={chain.isLoading} />
      <p className="quiet">
        {t('stepsHint', steps.length)} {shared && t('allRows', shared)}
      </p>
      <ol>
        {steps.slice(0, length).map(step => (
          <StepView
            key={step.store.id}
            step={step}
            facts={own(step)}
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

function StepView({step: {store, formulas, processes}, facts, ...context}: {step: Step; facts: string} & Context) {
  const number = context.numbers.get(store.id)
  const computes = formulas.some(f => f.how === 'COMPUTED' || f.how === 'NO_INPUT')
  return (
    <li className={computes ? 'step computes' : 'step'} id={`step-${number}`} tabIndex={-1} data-node={store.id}>
      <span className="step-number">{number}</span>
      <div className="step-head">
        <h2>
          <button title={`${store.namespace} ${store.name}`} onClick={() => showLineage(store.id, formulas[0]!.id)}>
            <KindIcon kind={iconOf(store)} /> {briefName(store.name)}
          </button>
        </h2>
        <span className="quiet">{facts}</span>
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
  const {column, how, kinds, expressions, lacksExpression, keepsRows, inputs} = formula
  // The same task can run in several regions.
  const own = [...new Map(clips.filter(c => c.column === column).map(c => [c.sql, c])).values()]
  const readable = own.filter(clip => !isWithheld(clip.sql))
  const unexplained = kinds.filter(kind => valueKinds.includes(kind)).map(term)
  const withoutExpression =
    readable.length > 0 ? t('inSubquery') : t('noExpression', unexplained.join(', ') || term('UNKNOWN'))
  const inner = innerFormulas(expressions, readable)
  const words = {
    SOURCE: t(complete ? 'isSource' : 'noInputShown'),
    NO_INPUT: t(!complete ? 'noInputShown' : inner.length > 0 ? 'readsNoColumn' : 'noColumnInput'),
    COPY: t('copiedFrom'),
    COARSE: t('coarseFrom'),
    COMPUTED: expressions.length + inner.length > 0 ? t('madeFrom') : withoutExpression,
  }
  const explained = how === 'COMPUTED' && expressions.length > 0
  const needsSql = how === 'COMPUTED' || how === 'NO_INPUT'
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
              {shownName({name: input.name, path: input.columns.join(', ')})}{' '}
              <small>{t('stepNumber', numbers.get(input.store)!)}</small>
            </button>
          ))}
          {readable.map(clip => (
            <LineLink key={clip.sql} job={clip.process} line={clip.line} />
          ))}
        </p>
        {inner.length > 0 && <p className="quiet">{t('innerFormulas')}</p>}
        {inner.map(({name, expression}) => (
          <code key={`${name} ${expression}`} className="expression">
            {name && <b>{name} = </b>}
            {expression}
          </code>
        ))}
        {explained && lacksExpression && inner.length === 0 && (
          <p className="quiet">{t(readable.length > 0 ? 'partlyInSubquery' : 'partlyNoExpression')}</p>
        )}
        {keepsRows && <p className="quiet">{t('keepsRows')}</p>}
        <Conditions clips={readable} />
      </div>
      <div>
        {own.map(clip => (
          <ClippedSql key={clip.sql} clip={clip} needed={needsSql} />
        ))}
      </div>
    </div>
  )
}

/** Shows SQL, which is open if it is needed to understand the step, until the reader decides otherwise. */
function ClippedSql({clip, needed}: {clip: Clip; needed: boolean}) {
  const [chosen, setOpen] = useState<boolean>()
  const open = chosen ?? needed
  return (
    <details open={open} onToggle={e => setOpen(e.currentTarget.open)}>
      <summary>
        {t('sql')} <small>{clip.dialect}</small>
      </summary>
      {open && (
        <Suspense fallback={<Loading />}>
          <Sql text={clip.sql} reveal={clip.formulas[0]?.expression || clip.column} />
        </Suspense>
      )}
      {clip.assumes.length > 0 && <p className="quiet">{t('assumes', clip.assumes.join('; '))}</p>}
    </details>
  )
}
