/**
 * Replays a saved trace, and decides whether it still violates its property. A safety property is checked after each
 * step. A liveness property is checked on the trace's loop, or after healing, which lets the system run on without
 * faults until it settles. A step that is impossible makes the result `refused`, unless the user has changed the
 * configuration or the rules, in which case the step is skipped.
 */
import { sameData } from "../../engine/data.ts"
import { heal } from "../../engine/healing.ts"
import {
  type AfterHealing,
  checkFairRun,
  checkLeadsToRun,
  isStuck,
  type Model,
  type Property,
  type Refusal,
  replay,
  type Step,
  type Where,
} from "../../engine/index.ts"
import { isRoot } from "../../engine/initial-states.ts"
import { isViolatedOrReached, locateViolation } from "../../engine/property-checker.ts"
import { initialState } from "../../engine/walk.ts"
import { unreachable } from "../../support/errors.ts"
import { addedActions, replacedRules } from "../spec/extension.ts"
import type { Trace } from "./read.ts"

/** Healing steps at most, before the state is checked as it is; the default of the engine. */
export const healingStepsMax = 5_000

/**
 * The result of replaying a trace:
 * - `violated`: the property is violated at `step` (0 is the initial state), or after faults have stopped;
 * - `fixed`: the steps no longer violate it;
 * - `refused`: a step is impossible although the configuration is unchanged, so the trace proves nothing;
 * - `reached`, `unreached`: whether the trace of a goal still reaches it.
 */
export type Judgement =
  | {
      readonly kind: "violated"
      readonly step: number
      readonly where: Where
      readonly healing?: readonly Step[]
      /** If the system never settled after faults stopped: the number of steps after which the run ended. */
      readonly unsettledAfter?: number
      /** Steps that repeat forever after the steps and the healing. */
      readonly loop?: readonly Step[]
      readonly leftOut: readonly Refusal[]
    }
  | { readonly kind: "fixed"; readonly leftOut: readonly Refusal[] }
  | { readonly kind: "refused"; readonly refusal: Refusal; readonly enabled: readonly unknown[] }
  | { readonly kind: "reached"; readonly step: number }
  | { readonly kind: "unreached" }

/**
 * Replays a trace and checks its property. If overrides changed the configuration, or a rule is replaced and so may have changed,
 * impossible steps are skipped and the others still run, so that a bug that merely needs fewer steps does not count as fixed.
 *
 * @example
 * const trace = readTrace("found.yaml", systems, [parseOverride("kafka.truncation=fetch")])
 * expect(judgeTrace(trace).kind).toBe("fixed")
 */
export function judgeTrace({ model, property, data, system, config, overrides }: Trace): Judgement {
  const isChanged =
    replacedRules(system).length + addedActions(system).length > 0 ||
    (overrides.length > 0 && !sameData(config, data.config ?? {}))
  const run = follow(model, data.steps, isChanged, initialState(model), property)
  const { leftOut, found } = run
  if (found !== null && property.kind === "sometimes") return { kind: "reached", step: found.step }
  if (found !== null) return { kind: "violated", ...found, leftOut: isChanged ? leftOut : [] }
  const [refusal] = leftOut
  if (refusal !== undefined && !isChanged) return { kind: "refused", refusal, enabled: refusal.possible }
  if (property.kind === "sometimes") return { kind: "unreached" }
  if (property.kind === "noDeadlock" && isStuck(model, property, run.last))
    return { kind: "violated", step: run.steps.length, where: {}, leftOut }
  if (property.kind === "leadsTo") {
    const round = follow(model, data.loop ?? [], isChanged, run.last)
    const [inLoop] = round.leftOut
    if (inLoop !== undefined && !isChanged)
      return {
        kind: "refused",
        refusal: { ...inLoop, index: run.steps.length + inLoop.index },
        enabled: inLoop.possible,
      }
    const where = checkLeadsToRun(model, property, { steps: run.steps, loop: round.steps })
    if (where !== null) return { kind: "violated", step: run.steps.length, where, loop: round.steps, leftOut }
  }
  const healed = property.kind === "afterHealing" ? checkHealing(model, property, run, data) : null
  return healed === null ? { kind: "fixed", leftOut } : { kind: "violated", step: run.steps.length, ...healed, leftOut }
}

/** The steps that ran, the last state, and the steps that were rejected. */
interface Run {
  readonly steps: readonly Step[]
  readonly last: object
  readonly leftOut: readonly Refusal[]
  /** The first state or step that violates the property or, for a goal, reaches it. */
  readonly found: { readonly step: number; readonly where: Where } | null
}

/** Runs the steps one after another, and keeps only the last state. Unless it may `goOn`, it stops at a rejected step or a violation. */
function follow(
  model: Model<object>,
  all: readonly Step[],
  goOn: boolean,
  from: object,
  property?: Property<object>,
): Run {
  const steps: Step[] = []
  const leftOut: Refusal[] = []
  let last = from
  const check = (before?: object, step?: Step): Run["found"] => {
    const where = property === undefined ? null : checkPropertyAt(property, last, before, step)
    return where && { step: steps.length, where }
  }
  let found = check()
  for (const [index, { action, choice }] of all.entries()) {
    if (!goOn && (found !== null || leftOut.length > 0)) break
    const step = { action, choice }
    const before = last
    const result = replay({ ...model, initial: before }, [step])
    if (result.kind === "refused") leftOut.push({ ...result.refusal, index })
    else {
      last = result.states[1] ?? before
      steps.push(step)
      found ??= check(before, step)
    }
  }
  return { steps, last, leftOut, found }
}

/** Where a state, or the step that led to it, violates the property or reaches the goal; null where it does not. */
export function checkPropertyAt(
  property: Property<object>,
  state: object,
  before: object | undefined,
  step: Step | undefined,
): Where | null {
  switch (property.kind) {
    case "always":
      return locateViolation(property, () => property.broken(state))
    case "alwaysNext":
      return before === undefined || step === undefined || isRoot(before)
        ? null
        : locateViolation(property, () => property.broken(before, state, step))
    case "sometimes":
      return before !== undefined && step !== undefined && isViolatedOrReached(property, before, state, step)
        ? {}
        : null
    case "afterHealing":
    case "leadsTo":
    case "noDeadlock":
      return null
    default:
      return unreachable(property)
  }
}

/** Heals by the recorded steps if they are still possible, and otherwise as the engine does now. */
function checkHealing(
  model: Model<object>,
  property: AfterHealing<object>,
  { last }: Run,
  { healing = [], loop = [] }: Trace["data"],
): Pick<Extract<Judgement, { kind: "violated" }>, "where" | "healing" | "unsettledAfter" | "loop"> | null {
  // If the recorded healing and loop still form a fair run that violates the property forever, that decides it.
  const forGood = checkFairRun(model, property, last, { healing, loop })
  if (forGood !== null) return { where: forGood, healing, loop }
  const again = follow(model, healing, false, last)
  // Otherwise the engine heals: first from the end of the recorded healing, if that is still possible, and then from
  // the end of the steps (`null`).
  const starts = again.leftOut.length === 0 && healing.length > 0 ? [again, null] : [null]
  for (const start of starts) {
    const healed = heal(model, start?.last ?? last, healingStepsMax, property)
    const where = locateViolation(property, () => property.broken(healed.state))
    const steps = [...(start?.steps ?? []), ...healed.steps]
    if (where !== null) return { where, healing: steps, ...(healed.settled ? {} : { unsettledAfter: steps.length }) }
  }
  return null
}
