import { formatCount } from "../../support/text.ts"
import type { DescribedStep, FinishedAdapterRun } from "../result/finished-run.ts"

const advice =
  "So a failure shrinks poorly, and may not replay. Seed all randomness, read no clock, keep nothing between runs, and iterate over maps in a fixed order."

/** A note on the first step in which two runs of the same events differ. Undefined if they agree. */
export function describeNondeterminism(first: FinishedAdapterRun, second: FinishedAdapterRun): string | undefined {
  const steps = [...(first.listSteps?.() ?? [])]
  const otherSteps = [...(second.listSteps?.() ?? [])]
  const longer = steps.length >= otherSteps.length ? steps : otherSteps
  const at = longer.findIndex((_, index) => !isSameStep(steps[index], otherSteps[index]))
  const differing = longer[at]
  if (differing === undefined) return undefined

  const describe = (taken: DescribedStep | undefined, { failure }: FinishedAdapterRun): string => {
    if (taken === undefined) return failure?.message.split("\n", 1)[0] ?? "the run has ended"
    return taken.step === differing.step ? taken.result : `another step, ${taken.step}`
  }
  const { nodes, seed } = first.run
  const event = differing.row === 0 ? "at the start" : `in event ${differing.row}`
  return [
    `The adapter is not deterministic. A run with ${formatCount(nodes, "node")} and the seed ${seed} was made twice, and first differed in step ${at + 1}, ${event}: ${differing.step}.`,
    `The first time: ${describe(steps[at], first)}`,
    `The second time: ${describe(otherSteps[at], second)}`,
    advice,
  ].join("\n")
}

const isSameStep = (a: DescribedStep | undefined, b: DescribedStep | undefined): boolean =>
  a?.step === b?.step && a?.result === b?.result
