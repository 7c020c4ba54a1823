// Collects all that the memos say about one row, so that it can be compared with plain execution (compare-row.ts) or
// with a symmetric row (compare-image.ts).

import { listMembers } from "../../leads-to-members.ts"
import { afterAt, beforeAt, newRowStateChecker, newRowStepChecker, stepAt } from "../../memo/checkers.ts"
import type { QueryMemo } from "../../memo/query-memo.ts"
import type { RowModel } from "../../memo/row-model.ts"
import type { EnabledStep } from "../../model.ts"
import { type Always, always, type Property } from "../../property.ts"
import { listTransitions, rowAfter } from "../parts/path.ts"

/**
 * Everything that an engine finds in one row. `findings` are the indices of the properties that are violated, or of the
 * goals that are reached.
 */
export interface RowOutcome<S> {
  readonly findings: readonly number[]
  /** Whether the row is at the depth limit, so that its transitions are left out. */
  readonly isLast: boolean
  readonly transitions: readonly RowTransition<S>[]
}

export interface RowTransition<S> {
  readonly step: EnabledStep<S>
  readonly row: Int32Array
  /** Among the row model's `stepProperties`. */
  readonly findings: readonly number[]
}

/** Each function of a property that takes one state, as an invariant. */
export function listStateTests<S>(properties: readonly Property<S>[]): readonly Always<S>[] {
  return properties.flatMap((property): readonly Always<S>[] => {
    const { name, says } = property
    const test = (isTrue: (state: S) => unknown) =>
      always<S>({ name, says, broken: (one) => (isTrue(one) ? {} : null) })
    switch (property.kind) {
      case "always":
        return [property]
      case "leadsTo":
        return listMembers(property).flatMap(({ whenever, eventually }) =>
          [whenever, eventually].filter((one) => typeof one === "function").map(test),
        )
      case "afterHealing":
        return [test(whereDefined((state) => property.broken(state)))]
      case "noDeadlock":
        return [test(whereDefined((state) => property.isEnd(state)))]
      default:
        return []
    }
  })
}

/** For a function that is meant only for states at rest, and may fail in others. */
const whereDefined =
  <S>(test: (state: S) => unknown) =>
  (state: S): unknown => {
    try {
      return test(state)
    } catch {
      return false
    }
  }

/** For the last state of a path, the outcome has no transitions. */
export function newOutcomeFinder<S extends object>(
  rowModel: RowModel<S>,
  stateTests: readonly Always<S>[],
): (row: Int32Array, isLast?: boolean) => RowOutcome<S> {
  const { catalogue, recorder, transitions, stepProperties } = rowModel
  const ofStates = newRowStateChecker(stateTests, catalogue, recorder)
  // This needs a new checker, because that of the row model has stopped checking the goals that were reached.
  const ofSteps = newRowStepChecker(stepProperties, catalogue, recorder, transitions.steps).memo

  function checkStep(before: Int32Array, after: Int32Array, transition: number): readonly number[] {
    if (stepProperties.length === 0) return []
    const both = new Int32Array(after.length * afterAt.times + 1)
    both[stepAt] = transitions.stepNumbers.all[transition] as number
    for (const [slot, number] of after.entries()) {
      both[slot * beforeAt.times + beforeAt.plus] = before[slot] ?? 0
      both[slot * afterAt.times + afterAt.plus] = number
    }
    return listFindings(ofSteps, both)
  }

  return (row, isLast = false) => ({
    findings: listFindings(ofStates, row),
    isLast,
    transitions: (isLast ? [] : listTransitions(rowModel, row)).map((transition) => {
      const after = rowAfter(rowModel, row, transition)
      return { step: transitions.stepOf(transition), row: after, findings: checkStep(row, after, transition) }
    }),
  })
}

function listFindings(memo: QueryMemo, row: Int32Array): readonly number[] {
  const count = memo.lookUp(row)
  return count === 0 ? [] : [...new Set(memo.answers.slice(0, count).sort())].map((answer) => answer - 1)
}
