// The successor function of the exhaustive search, with its memo. One query runs the guard and the effect of an action
// together, and its answer stands for a list of transitions. A transition is a step with its writes, such as "slot 3
// gets value 7", so it applies to every row that has the same values in the components that were read.
//
// The hot loops read the results directly, so they are stored in flat lists of integers.

import type { Rank } from "../canonical.ts"
import type { Action, EnabledStep, Model } from "../model.ts"
import { isEnabled, listEnabledAmong, staticStepsOf } from "../walk.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { type ChoiceBounds, listRanges } from "./choice-ranges.ts"
import type { RowWrites } from "./effect-runner.ts"
import { combineLow } from "./hash.ts"
import { IntList, sortFirst } from "./int-list.ts"
import { newQueryMemo, type QueryMemo } from "./query-memo.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { oneState } from "./row-reader.ts"
import { newRowView } from "./row-view.ts"
import type { StepNumbers } from "./step-numbers.ts"
import { newStepRunner } from "./step-runner.ts"

/** Finds all transitions of a row. A transition is a step together with what it writes. */
export interface Transitions<S> {
  /**
   * Writes the numbers of the transitions to `found`, in the order of actions and choices, and returns how many there are. `only` is
   * a list from `queriesOf`.
   */
  find(row: Int32Array, only?: readonly number[]): number
  /** Like `find`, but it may leave out the memo. So the numbers are valid only until either is called again. */
  findOnce(row: Int32Array): number
  /** The queries of some actions. Call it once for them. */
  queriesOf(isWanted: (action: Action<S>) => boolean): readonly number[]
  readonly found: IntList
  stepOf(transition: number): EnabledStep<S>
  /** By answer of the memo: its query, and its first transition. */
  readonly queryOf: IntList
  readonly firstTransition: IntList
  /** By transition: the number of its step, and the index of its action in the model. */
  readonly stepNumbers: IntList
  readonly actionNumbers: IntList
  /** By transition: where its part of `written` begins. It ends where that of the next transition begins. */
  readonly from: IntList
  /** Pairs of a component and the number of its new value. */
  readonly written: IntList
  readonly steps: StepNumbers<S>
  /** How many queries are answered for each row. */
  readonly queryCount: number
  readonly memo: QueryMemo
}

/** A query finds the transitions of an action with one of its choices, or with a range of them where they depend on the state. */
interface ActionQuery<S> {
  readonly definition: Action<S>
  /** The number of the step, where the choice does not depend on the state. */
  readonly step?: number
  readonly isInRange?: (choice: unknown) => boolean
}

interface FoundTransition {
  readonly step: number
  readonly writes: RowWrites
}

const listChoiceQueries = <S>(definition: Action<S>, bounds?: readonly Rank[]): ActionQuery<S>[] =>
  bounds === undefined ? [{ definition }] : listRanges(bounds).map((isInRange) => ({ definition, isInRange }))

function hashTransitions(query: number, transitions: readonly FoundTransition[]): number {
  let hash = query
  for (const { step, writes } of transitions) {
    hash = combineLow(hash, step)
    for (const word of writes) hash = combineLow(hash, word)
  }
  return hash
}

interface TransitionOptions {
  readonly choiceBounds?: ChoiceBounds | undefined
  /** A row for which this has an answer has no transitions. */
  readonly constraint?: QueryMemo | undefined
}

const everyChoice = (): boolean => true

export function newTransitions<S extends object>(
  { actions }: Pick<Model<S>, "actions">,
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  steps: StepNumbers<S>,
  { choiceBounds, constraint }: TransitionOptions = {},
): Transitions<S> {
  const state = newRowView(catalogue, recorder, oneState)
  const runner = newStepRunner(catalogue, recorder)
  const { list } = steps
  const queries = actions.flatMap((definition): ActionQuery<S>[] =>
    typeof definition.choices === "function"
      ? listChoiceQueries(definition, choiceBounds?.get(definition.name))
      : staticStepsOf(definition, definition.choices).map((step) => ({ definition, step: steps.numberOf(step) })),
  )

  const queryOf = new IntList()
  const firstTransition = new IntList()
  const stepNumbers = new IntList()
  const actionNumbers = new IntList()
  const from = new IntList()
  const written = new IntList()
  /** The answers by the hash of their transitions. After a collision, an answer has the next key that was free. */
  const answers = new Map<number, number>()
  const found = new IntList()
  /** How many of the last answers the memo does not have. */
  let temporary = 0
  from.add(0)
  // The answer 0 is reserved: it has no query and no transitions.
  queryOf.add(-1)
  firstTransition.push(0, 0)

  function run(query: number): readonly FoundTransition[] {
    const { definition, step, isInRange = everyChoice } = queries[query] as ActionQuery<S>
    if (step === undefined)
      return listEnabledAmong(definition, state(), isInRange).map((one) => ({
        writes: runner.run(one),
        step: steps.numberOf(one),
      }))
    const one = list[step] as EnabledStep<S>
    return isEnabled(state(), one) ? [{ writes: runner.run(one), step }] : []
  }

  /** The answer that stands for these transitions. */
  function answerFor(query: number, transitions: readonly FoundTransition[]): number {
    if (transitions.length === 0) return 0
    let key = hashTransitions(query, transitions)
    for (let known = answers.get(key); known !== undefined; known = answers.get(key)) {
      if (queryOf.all[known] === query && standsFor(known, transitions)) return known
      key += 1
    }
    // Temporary answers are removed from the end of the lists. If a lasting answer, such as a fact of another thread, is added after
    // them, they cannot be removed any more, and so they stay.
    temporary = 0
    answers.set(key, queryOf.length)
    return addAnswer(query, transitions)
  }

  /** For a query that bypasses the memo. The next `find` or `findOnce` removes its answer, so the lists do not grow. */
  function answerOnce(query: number): number {
    const transitions = run(query)
    if (transitions.length === 0) return 0
    temporary += 1
    return addAnswer(query, transitions)
  }

  function dropTemporary(): void {
    if (temporary === 0) return
    queryOf.length -= temporary
    firstTransition.length -= temporary
    temporary = 0
    const count = firstTransition.all[queryOf.length] as number
    stepNumbers.length = count
    actionNumbers.length = count
    from.length = count + 1
    written.length = from.all[count] as number
  }

  function addAnswer(query: number, transitions: readonly FoundTransition[]): number {
    queryOf.add(query)
    for (const { step, writes } of transitions) {
      stepNumbers.add(step)
      actionNumbers.add(actions.indexOf((list[step] as EnabledStep<S>).definition))
      written.push(...writes)
      from.add(written.length)
    }
    firstTransition.add(stepNumbers.length)
    return queryOf.length - 1
  }

  function standsFor(number: number, transitions: readonly FoundTransition[]): boolean {
    let transition = firstTransition.all[number] as number
    if (firstTransition.all[number + 1] !== transition + transitions.length) return false
    for (const { step, writes } of transitions) {
      const begin = from.all[transition] as number
      if (stepNumbers.all[transition] !== step || from.all[transition + 1] !== begin + writes.length) return false
      for (let at = 0; at < writes.length; at += 1) if (written.all[begin + at] !== writes[at]) return false
      transition += 1
    }
    return true
  }

  /**
   * The writes of an answer, for other threads. They end with -1, so that a step which writes nothing differs from one
   * that is not enabled. Null if the choices depend on the state, because each thread numbers such steps differently.
   */
  function encode(number: number): readonly number[] | null {
    if (number === 0) return []
    const transition = firstTransition.all[number] as number
    const isStatic = queries[queryOf.all[number] as number]?.step !== undefined
    if (!isStatic) return null
    const words: number[] = []
    for (let at = from.all[transition] as number; at < (from.all[transition + 1] as number); at += 1)
      words.push(written.all[at] as number)
    words.push(-1)
    return words
  }

  function decode(query: number, words: readonly number[]): number {
    const { step } = queries[query] as ActionQuery<S>
    return words.length === 0 || step === undefined ? 0 : answerFor(query, [{ step, writes: words.slice(0, -1) }])
  }

  const memo = newQueryMemo(catalogue, recorder, {
    count: queries.length,
    nameOf: (query) => `action ${(queries[query] as ActionQuery<S>).definition.name}`,
    answer: (query) => answerFor(query, run(query)),
    answerOnce,
    slotOf: (position) => position,
    codec: { encode, decode, isPortable: () => true, isRetired: () => false },
  })

  function listFound(count: number): number {
    sortFirst(memo.answers, count, (number) => queryOf.all[number] as number)
    found.length = 0
    for (let i = 0; i < count; i += 1) {
      const one = memo.answers[i] as number
      const end = firstTransition.all[one + 1] as number
      for (let transition = firstTransition.all[one] as number; transition < end; transition += 1) found.add(transition)
    }
    return found.length
  }

  return {
    queriesOf: (isWanted) => queries.flatMap(({ definition }, query) => (isWanted(definition) ? [query] : [])),
    find(row, only) {
      dropTemporary()
      return listFound(constraint?.lookUp(row) ? 0 : memo.lookUp(row, only))
    },
    findOnce(row) {
      dropTemporary()
      return listFound((constraint?.bypass ?? constraint)?.lookUp(row) ? 0 : (memo.bypass ?? memo).lookUp(row))
    },
    found,
    stepOf: (transition) => list[stepNumbers.all[transition] as number] as EnabledStep<S>,
    queryOf,
    firstTransition,
    stepNumbers,
    actionNumbers,
    from,
    written,
    steps,
    queryCount: queries.length,
    memo,
  }
}
