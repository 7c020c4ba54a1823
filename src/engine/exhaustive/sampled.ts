// The last safety check of a search. A pass relies on the memos and on any declared symmetry, and both are wrong if the
// model's code depends on more than the state. So a sample of states is compared with plain execution (sampling/).
// This file decides when that is needed, and how large the sample is.

import { QuorateError } from "../../support/errors.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { Property } from "../property.ts"
import type { SampleReport, Violation } from "../report.ts"
import type { BreadthFirstResult } from "./breadth-first.ts"
import type { ExhaustiveOptions } from "./options.ts"
import type { Canonicaliser } from "./parts/canon.ts"
import { checkChoicesOf } from "./sampling/choice-identity.ts"
import { compareSample, sampleStepsFor } from "./sampling/sample.ts"

/** With `verify`, the sample has at most so many steps. It keeps the text of each state. */
const verifiedStepsMax = 200_000

/** A wrong symmetry can show in a few states only. So a model with up to so many steps without it is compared completely. */
const unreducedStepsMax = 15_000

/** The steps to compare. `isReduced` says that symmetry was used, and `unreduced` estimates the steps of the search without it. */
function sampleStepsOf({ generated, distinct, represented }: BreadthFirstResult, isReduced: boolean): number {
  const unreduced = (generated * represented) / distinct
  return Math.max(sampleStepsFor(generated), isReduced && unreduced <= unreducedStepsMax ? 2 * unreduced : 0)
}

interface FinishedSearch<S extends object> {
  readonly rowModel: RowModel<S>
  readonly canon: Canonicaliser | undefined
  readonly judged: readonly Property<S>[]
  readonly searched: BreadthFirstResult
}

/**
 * Confirms the violations of a search and, with the option `sample`, what its other verdicts assume. A violation that replays
 * needs no sample. Where one does not replay, the sample may name the cause.
 */
export function confirmWithSample<S extends object>(
  confirmAll: () => readonly Violation[],
  { rowModel, canon, judged, searched }: FinishedSearch<S>,
  options: Required<Pick<ExhaustiveOptions, "sample" | "all" | "verify" | "depth" | "shouldStop">>,
): { readonly violations: readonly Violation[]; readonly sample?: SampleReport } {
  if (!options.sample) return { violations: confirmAll() }
  const { all, verify, shouldStop } = options
  const depth = searched.expanded < searched.distinct ? searched.depth : options.depth
  const isComplete = searched.bounds.every(({ bound }) => bound === "depth")
  // Without `verify`, a search that a limit or a stop has cut short takes its sample without `shouldStop`. The sample is still worth
  // its time, because it may show that the states so far were wrong.
  const size = {
    steps: verify ? verifiedStepsMax : sampleStepsOf(searched, canon !== undefined),
    ...((verify || isComplete) && { shouldStop }),
  }
  const compare = (): SampleReport => compareSample(rowModel, judged, canon, { ...size, depth })
  let violations: readonly Violation[]
  try {
    violations = confirmAll()
  } catch (error) {
    if (error instanceof QuorateError && error.code === "BAD_MODEL") compare()
    throw error
  }
  for (const violation of violations) checkChoicesOf(rowModel.model, violation)
  return violations.length > 0 && !all ? { violations } : { violations, sample: compare() }
}
