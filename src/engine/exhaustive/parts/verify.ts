import { QuorateError } from "../../../support/errors.ts"
import { sameData } from "../../data.ts"
import { withCapacity } from "../../memo/row-capacity.ts"
import type { RowModel } from "../../memo/row-model.ts"
import type { EnabledStep } from "../../model.ts"
import { enabledSteps, take } from "../../walk.ts"
import type { Canonicaliser } from "./canon.ts"
import { listTransitions, rowAfter } from "./path.ts"

/** Compares memoized transitions with what the model's own code does. */
export interface TransitionVerifier {
  /** Fails with BAD_MODEL, naming the action, where the two differ. */
  verify(row: Int32Array): void
}

/** For model authors. It is slow, but finds every action that depends on anything except the state and its choice. */
export function newVerifier<S extends object>(
  rowModel: RowModel<S>,
  canon: Canonicaliser | undefined,
): TransitionVerifier {
  let permutation = 0

  function compare(row: Int32Array): void {
    const state = rowModel.stateOf(row)
    const plain = enabledSteps(rowModel.model, state)
    const transitions = listTransitions(rowModel, row)
    for (const [index, transition] of transitions.entries()) {
      const memoized = rowModel.transitions.stepOf(transition)
      const step = plain[index]
      if (step === undefined || step.action !== memoized.action || !sameData(step.choice, memoized.choice))
        throw mismatchError(rowModel, memoized, "is enabled by the cached result, but not by the model's own code")
      if (!sameData(take(state, step), rowModel.stateOf(rowAfter(rowModel, row, transition))))
        throw mismatchError(
          rowModel,
          memoized,
          "does something different in the model's own code than in the cached result",
        )
    }
    const missed = plain[transitions.length]
    if (missed !== undefined)
      throw mismatchError(rowModel, missed, "is enabled by the model's own code, but not by the cached result")
  }

  /** A state and its image must have the same transitions, up to renaming. */
  function compareImage(row: Int32Array, { canonise, imageOf, size }: Canonicaliser): void {
    permutation = (permutation + 1) % size
    const image = imageOf(row, permutation)
    const results = (from: Int32Array): readonly string[] =>
      listTransitions(rowModel, from)
        .map((transition) => {
          const next = withCapacity(rowAfter(rowModel, from, transition), rowModel.catalogue.slots.length)
          canonise(next)
          return `${rowModel.transitions.stepOf(transition).action} ${next.subarray(0, rowModel.catalogue.slots.length).join()}`
        })
        .sort()
    const ours = results(row)
    const theirs = results(image)
    const odd = [...ours.filter((one) => !theirs.includes(one)), ...theirs.filter((one) => !ours.includes(one))][0]
    if (odd === undefined && ours.length === theirs.length) return
    const action = odd?.split(" ", 1)[0] ?? "some action"
    throw new QuorateError(
      "BAD_MODEL",
      `model ${rowModel.model.name}: action ${action} treats members differently although the model declares them interchangeable, so symmetry cannot be used`,
    )
  }

  return {
    verify(row) {
      compare(row)
      if (canon !== undefined) compareImage(row, canon)
    },
  }
}

function mismatchError<S extends object>(
  { model }: RowModel<S>,
  { action, choice }: EnabledStep<S>,
  what: string,
): QuorateError {
  return new QuorateError(
    "BAD_MODEL",
    `model ${model.name}: action ${action} at ${JSON.stringify(choice)} ${what}. It may depend only on the state and its choice, and not on the order of a record's keys`,
  )
}
