// Builds the report for an impossible ZooKeeper response. It shrinks the proof to a few operations (shrink.ts), names
// the property that they violate (properties.ts), and lists what the response could have been (allowed-responses.ts).

import { reportOperation } from "../../judged-system.ts"
import type { ResponseExplanation, ToldOperation } from "../../report.ts"
import type { OrderingProblem } from "../search/search.ts"
import { isHidden, type OrderingStep } from "../steps/step.ts"
import { textOf } from "../text.ts"
import { findAllowedResponses } from "./allowed-responses.ts"
import { type ImpossibilityProof, isImpossible } from "./decide.ts"
import { sliceUpTo } from "./excerpt.ts"
import { focusOnPaths, listFocuses } from "./focus.ts"
import { findViolatedProperty, overlaps } from "./properties.ts"
import { shrinkProof } from "./shrink.ts"

/** Why the last response of a proof is impossible. */
export function explainViolation(problem: OrderingProblem, proof: ImpossibilityProof): ResponseExplanation {
  const { line, effort } = proof
  const step = problem.steps.find((one) => one.line === line) as OrderingStep
  const core = findSmallCore(problem, proof, step)
  const property = findViolatedProperty(core, effort)
  const details = property?.shows ?? []
  const reportStep = ({ source }: OrderingStep): readonly ToldOperation[] =>
    source === undefined ? [] : [reportOperation({ textOf: (one) => textOf(one, details) }, source)]
  const [operation] = reportStep(step) as [ToldOperation]
  const isShown = (one: OrderingStep) =>
    !isHidden(one) || (property?.name === "requests-keep-their-order" && overlaps(one, step))
  // Other responses are listed only if the data is wrong. If the text had to show a detail such as a zxid, the
  // violation is in that detail, and the data was right.
  const isOtherData = operation.answer === textOf(step.source as Source).answer && !effort.shouldStop()
  return {
    line,
    part: "/",
    operation,
    allowed: isOtherData
      ? findAllowedResponses(problem, step, effort).filter((response) => response !== operation.answer)
      : [],
    ...(property && { rule: { name: property.name, says: property.says } }),
    matters: [...lastEventLike(step, problem), ...core.steps.filter(isShown)].flatMap(reportStep),
  }
}

/** An explanation with more responses than this is hard to read. */
const many = 8

/**
 * The few steps that the report shows. If the shrunk proof still has many, this tries the whole past of the nodes that
 * the impossible step is about, which often gives a shorter explanation.
 */
function findSmallCore(problem: OrderingProblem, proof: ImpossibilityProof, step: OrderingStep): OrderingProblem {
  const core = shrinkProof(proof)
  if (countResponses(core) <= many) return core
  const past = sliceUpTo(problem, proof.line)
  for (const paths of listFocuses(past.steps, [{ step }])) {
    if (proof.effort.shouldStop()) break
    // The last argument is the line from which steps about other nodes keep their place in their session.
    const excerpt = focusOnPaths(past, paths, step.sent - 4 * many)
    if (!isImpossible(excerpt, proof.effort)) continue
    const other = shrinkProof({ ...proof, excerpt })
    return countResponses(other) < countResponses(core) ? other : core
  }
  return core
}

const countResponses = ({ steps }: OrderingProblem): number => steps.filter((one) => !isHidden(one)).length

type Source = NonNullable<OrderingStep["source"]>

/** For an event without a watch, the one that has used the watch up. */
function lastEventLike(step: OrderingStep, { steps }: OrderingProblem): readonly OrderingStep[] {
  if (step.kind !== "event" || step.watches.length > 0) return []
  const path = step.source?.request.event.path
  const isLike = ({ kind, client, line, watches }: OrderingStep) =>
    kind === "event" && client === step.client && line < step.line && watches[0]?.path === path
  return steps.filter(isLike).slice(-1)
}
