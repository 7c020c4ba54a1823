// Checks invariants, step properties and goals on rows. Each property is a query of a memo, so its code runs only when
// the components that it reads have a new combination of values.

import { newGetterRecord } from "../getter-record.ts"
import { rootKey } from "../initial-states.ts"
import type { Step } from "../model.ts"
import type { Always, AlwaysNext, Sometimes } from "../property.ts"
import { isViolatedOrReached, locateViolation } from "../property-checker.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { newQueryMemo, type QueryMemo } from "./query-memo.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { oneState, type RowPositions, RowReader } from "./row-reader.ts"
import { newValueBuilder } from "./row-to-state.ts"
import { newRowView } from "./row-view.ts"
import type { StepNumbers } from "./step-numbers.ts"

/** The answers of checks are indices of properties, which mean the same in every thread. */
const plainAnswers = {
  encode: (answer: number) => [answer],
  decode: (_query: number, words: readonly number[]) => words[0] ?? 0,
} as const

/** Checks states. The answers are the indices, from 1, of the properties that are broken. */
export function newRowStateChecker<S extends object>(
  properties: readonly Always<S>[],
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
): QueryMemo {
  const state = newRowView(catalogue, recorder, oneState)
  const parts = properties.flatMap((property, index) => {
    const all = property.parts?.(catalogue.model.initial) ?? [(seen: S) => property.broken(seen)]
    return all.map((broken) => ({ property, broken, answer: index + 1 }))
  })
  const partOf = (query: number) => parts[query] as (typeof parts)[number]
  return newQueryMemo(catalogue, recorder, {
    count: parts.length,
    nameOf: (query) => `property ${partOf(query).property.name}`,
    answer: (query) => {
      const { property, broken, answer } = partOf(query)
      return locateViolation(property, () => broken(state())) === null ? 0 : answer
    },
    slotOf: (position) => position,
    codec: { ...plainAnswers, isPortable: () => true, isRetired: () => false },
  })
}

/**
 * Checks steps by properties of steps, and by goals. The answers are the indices, from 1, of the properties that are broken
 * and the goals that are reached. The rows that it looks up hold two states, see `stepAt`, `beforeAt` and `afterAt`.
 */
export interface RowStepChecker {
  readonly memo: QueryMemo
  /** Stops checking a goal that was reached. */
  retire(property: number): void
}

/** Where such a row holds the number of the step, and the components before and after the step. */
export const stepAt = 0
export const beforeAt = { times: 2, plus: 1 } as const satisfies RowPositions
export const afterAt = { times: 2, plus: 2 } as const satisfies RowPositions

export function newRowStepChecker<S extends object>(
  properties: readonly (AlwaysNext<S> | Sometimes<S>)[],
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  { list, fixed }: StepNumbers<S>,
): RowStepChecker {
  const isFinding = newStepTest(catalogue, recorder)
  const retired = new Set<number>()
  const readStep = () => {
    recorder.recordRead(stepAt)
    return list[recorder.row[stepAt] as number] as Step
  }
  const step: Step = {
    get action() {
      return readStep().action
    },
    get choice() {
      return readStep().choice
    },
  }
  const memo = newQueryMemo(catalogue, recorder, {
    count: properties.length,
    nameOf: (query) => `property ${properties[query]?.name}`,
    answer: (query) => {
      const property = properties[query] as AlwaysNext<S> | Sometimes<S>
      return !retired.has(query) && isFinding(property, step) ? query + 1 : 0
    },
    // Slot s is at the positions 2s + 1 (before the step) and 2s + 2 (after it).
    slotOf: (position) => (position === stepAt ? -1 : (position - 1) >> 1),
    codec: {
      ...plainAnswers,
      // Only the steps numbered below `fixed` have the same number in all threads.
      isPortable: (position, number) => position !== stepAt || number < fixed,
      isRetired: (query) => retired.has(query),
    },
  })
  return {
    memo,
    retire(property) {
      if (retired.has(property)) return
      retired.add(property)
      memo.forget(property)
    },
  }
}

type StepTest<S> = (property: AlwaysNext<S> | Sometimes<S>, step: Step) => boolean

/**
 * Returns a function that runs a step property or a goal on the recorder's row. `before.log === after.log` is a usual test for
 * "unchanged", but two views are never the same object. So unless the model declares `components`, a property that reads both states
 * gets each key as a plain value.
 */
export function newStepTest<S extends object>(catalogue: ComponentCatalogue<S>, recorder: ReadRecorder): StepTest<S> {
  const after = newRowView(catalogue, recorder, afterAt)
  if (catalogue.model.components !== undefined) {
    const before = newRowView(catalogue, recorder, beforeAt)
    return (property, step) => isViolatedOrReached(property, before(), after(), step)
  }
  const build = newValueBuilder()
  let hasReadBefore = false
  function newPlainView(positions: RowPositions): () => S {
    const reader = new RowReader(catalogue, recorder, positions)
    const getters = Array.from(catalogue.top, ([key, place]) => () => {
      // The engine itself reads `rootKey` before every property, so that read does not count.
      hasReadBefore ||= positions === beforeAt && key !== rootKey
      return reader.valueAt(place, build)
    })
    return recorder.lender.lending(newGetterRecord(Symbol("state"), [...catalogue.top.keys()], getters) as S, "a state")
  }
  const plain = { before: newPlainView(beforeAt), after: newPlainView(afterAt) }
  return (property, step) => {
    hasReadBefore = false
    // Most goals read only the state after the step, and its view records finer reads. If the goal turns out to read
    // the state before too, it runs again with plain values.
    if (property.kind === "sometimes") {
      const isReached = isViolatedOrReached(property, plain.before(), after(), step)
      if (!hasReadBefore) return isReached
    }
    return isViolatedOrReached(property, plain.before(), plain.after(), step)
  }
}
