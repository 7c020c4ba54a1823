import { told } from "../../judged-system.ts"
import type { HistoryViolation, ToldOperation } from "../../report.ts"
import type { Problem } from "../search/search.ts"
import { isHidden, type Step } from "../steps/step.ts"
import { textOf } from "../text.ts"
import { isImpossible, type Proof } from "./decide.ts"
import { upTo } from "./excerpt.ts"
import { focused, focusesOf } from "./focus.ts"
import { brokenProperty, overlaps } from "./properties.ts"
import { rightAnswers } from "./right-answers.ts"
import { shrunk } from "./shrink.ts"

/** Why the last response of a proof is impossible. */
export function explained(problem: Problem, proof: Proof): HistoryViolation {
  const { line, effort } = proof
  const step = problem.steps.find((one) => one.line === line) as Step
  const core = smallCore(problem, proof, step)
  const property = brokenProperty(core, effort)
  const details = property?.shows ?? []
  const toldOf = ({ source }: Step): readonly ToldOperation[] =>
    source === undefined ? [] : [told({ textOf: (one) => textOf(one, details) }, source)]
  const [operation] = toldOf(step) as [ToldOperation]
  const isShown = (one: Step) =>
    !isHidden(one) || (property?.name === "requests-keep-their-order" && overlaps(one, step))
  // Where the fault is in a detail, the data was right.
  const isOtherData = operation.answer === textOf(step.source as Source).answer && !effort.shouldStop()
  return {
    line,
    part: "/",
    operation,
    allowed: isOtherData ? rightAnswers(problem, step, effort).filter((answer) => answer !== operation.answer) : [],
    ...(property && { promise: { name: property.name, says: property.says } }),
    matters: [...lastEventLike(step, problem), ...core.steps.filter(isShown)].flatMap(toldOf),
  }
}

/** An explanation with more responses than this is hard to read. */
const many = 8

/** The lines nearby can be impossible for a tangled reason, where the whole past of one node gives a plain one. */
function smallCore(problem: Problem, proof: Proof, step: Step): Problem {
  const core = shrunk(proof)
  if (answersIn(core) <= many) return core
  const past = upTo(problem, proof.line)
  for (const paths of focusesOf(past.steps, [{ step }])) {
    if (proof.effort.shouldStop()) break
    const excerpt = focused(past, paths, step.sent - 4 * many)
    if (!isImpossible(excerpt, proof.effort)) continue
    const other = shrunk({ ...proof, excerpt })
    return answersIn(other) < answersIn(core) ? other : core
  }
  return core
}

const answersIn = ({ steps }: Problem): number => steps.filter((one) => !isHidden(one)).length

type Source = NonNullable<Step["source"]>

/** For an event without a watch, the one that has used the watch up. */
function lastEventLike(step: Step, { steps }: Problem): readonly Step[] {
  if (step.kind !== "event" || step.watches.length > 0) return []
  const path = step.source?.request.event.path
  const isLike = ({ kind, client, line, watches }: Step) =>
    kind === "event" && client === step.client && line < step.line && watches[0]?.path === path
  return steps.filter(isLike).slice(-1)
}
