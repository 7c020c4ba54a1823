import { formatCount } from "../../../src/support/text.ts"
import type { ApplicationFailure } from "../types.ts"
import {
  type FailedChaosRun,
  type FailureOf,
  type FaultPlanJob,
  type FaultPlanOf,
  type FinishedRun,
  type PropertyOf,
  type SearchSetup,
  wasStopped,
} from "./finished-run.ts"
import type { PlanRunner } from "./runner.ts"

/*
 * Decides whether a run that has failed becomes a failure in the report. Its plan is shrunk, and then rerun beside a
 * control without faults. A violation that a slow machine could explain (`mustRepeat`) needs a rerun that fails too,
 * and a control that has finished. Any other violation stands even if no rerun repeats it.
 *
 * `runAll` passes on only finished runs. So after a stop, a missing result means "unknown", and never "passed".
 */

/** How to shrink and confirm one failure. */
export interface ConfirmationPlan<Setup, Run extends FinishedRun> {
  readonly found: FailedChaosRun<Run>
  /** The time budget for shrinking. Runs that have begun may exceed it. */
  readonly seconds: number
  /** How the runs of each phase differ from those of the search. */
  readonly changes: Partial<Record<"shrink" | "rerun" | "control", Partial<Setup>>>
  /** Why the control run, which has no faults, makes the failure undecided. Undefined if it does not. */
  checkControl(control: Run): string | undefined
  /** Plans with shorter or more common faults, which are reported instead if they fail in the same way. */
  simplify?(plan: FaultPlanOf<Run>): readonly FaultPlanOf<Run>[]
  /**
   * Whether such a plan has failed for the same reason as `found`. Other faults can hit another bug with the same
   * symptom.
   */
  hasSameCause?(result: FailedChaosRun<Run>): boolean
  buildFailure(result: FailedChaosRun<Run>): ApplicationFailure<PropertyOf<Run>>
}

/** Why a failure was not confirmed. `control` is set if the run without faults has failed too. */
interface Unconfirmed<Run extends FinishedRun> {
  readonly undecided: string
  readonly control?: Run
}

/** A failure is either confirmed or undecided. */
type Confirmation<Run extends FinishedRun> = { readonly failure: FailureOf<Run> } | Unconfirmed<Run>

/**
 * One confirmation in progress. `found` is the run that has failed, and `fired` has the faults that took effect in it.
 */
interface Trial<Setup, Run extends FinishedRun> extends ConfirmationPlan<Setup, Run> {
  /** The reruns that have finished so far, of all candidate plans. */
  readonly finishedReruns: Run[]
}

/** A failure may depend on timing, so one run that passes does not refute it. */
const triesMax = 3

const violatesSameProperty = <Run extends FinishedRun>(
  result: Run,
  { violation }: FinishedRun,
): result is FailedChaosRun<Run> => result.violation?.property === violation?.property

const listSubsets = <Fault>(plan: readonly Fault[], size: number): Fault[][] =>
  size === 0
    ? [[]]
    : plan.flatMap((fault, at) => listSubsets(plan.slice(at + 1), size - 1).map((rest) => [fault, ...rest]))

/**
 * Runs these plans until one violates the same property, and returns the faults that took effect in it. No run begins
 * after the deadline.
 */
async function findFailingPlan<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  { found, changes }: ConfirmationPlan<Setup, Run>,
  plans: readonly FaultPlanOf<Run>[],
  deadline: number,
  counts: (result: FailedChaosRun<Run>) => boolean = () => true,
): Promise<FaultPlanOf<Run> | undefined> {
  const jobs = plans.map((plan) => ({ plan, changes: changes.shrink }))
  let failing: FaultPlanOf<Run> | undefined
  await runner.runAll(
    setup,
    () => (runner.seconds < deadline ? jobs.shift() : undefined),
    (result) => {
      if (violatesSameProperty(result, found) && counts(result)) failing = result.fired
      return failing !== undefined
    },
  )
  return failing
}

/**
 * Returns plans that violate the same property, the simplest first. This does not use fast-check's shrinker, which
 * tries one candidate at a time and each only once. A run takes seconds and its timing varies, so candidates run in
 * parallel, and twice.
 */
async function shrinkPlan<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  trial: ConfirmationPlan<Setup, Run>,
): Promise<readonly FaultPlanOf<Run>[]> {
  const { fired, violation } = trial.found
  const deadline = runner.seconds + trial.seconds
  let subset: FaultPlanOf<Run> | undefined
  for (let size = 1; size < fired.length && subset === undefined; size += 1) {
    runner.reportProgress(`${violation.property} may be violated; trying ${size} of its ${fired.length} faults`)
    const subsets = listSubsets(fired, size)
    subset = await findFailingPlan(setup, runner, trial, [...subsets, ...subsets], deadline)
  }
  const others = trial.simplify?.(subset ?? fired) ?? []
  if (others.length > 0) runner.reportProgress(`${violation.property} may be violated; trying more common faults`)
  const simpler = await findFailingPlan(
    setup,
    runner,
    trial,
    others,
    runner.seconds + trial.seconds,
    trial.hasSameCause,
  )
  return [simpler, subset, fired].filter((plan) => plan !== undefined)
}

const describeSuspicion = ({ fired, violation }: FailedChaosRun<FinishedRun>): string =>
  `after ${fired.map(({ kind }) => kind).join(", ") || "no fault"}, ${violation.message}`

/** Says what the finished reruns have shown, and gives no advice that would rest on the others. */
function describeInterruption<Setup, Run extends FinishedRun>(trial: Trial<Setup, Run>): Unconfirmed<Run> {
  const { found, finishedReruns } = trial
  const repeats = finishedReruns.filter((result) => violatesSameProperty(result, found))
  const outcome =
    finishedReruns.length === 0
      ? "before any rerun had finished"
      : `after ${repeats.length} of ${formatCount(finishedReruns.length, "finished rerun")} had failed in the same way`
  return { undecided: `${describeSuspicion(found)}. The confirmation was interrupted ${outcome}` }
}

/** Runs a plan again beside a control. Returns the finished reruns, unless the control makes the failure undecided. */
async function rerun<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  { found: { violation }, changes, checkControl, finishedReruns }: Trial<Setup, Run>,
  plan: FaultPlanOf<Run>,
  rerunCount: number,
): Promise<{ readonly runs: readonly Run[]; readonly lacksControl: boolean } | Unconfirmed<Run>> {
  const withoutFaults: FaultPlanJob<Setup, Run> = { plan: [], changes: changes.control }
  const jobs = [
    ...(plan.length > 0 ? [withoutFaults] : []),
    ...Array<FaultPlanJob<Setup, Run>>(rerunCount).fill({ plan, changes: changes.rerun }),
  ]
  const runs: Run[] = []
  let objection: Unconfirmed<Run> | undefined
  let lacksControl = plan.length > 0
  runner.reportProgress(`${violation.property} may be violated; running ${formatCount(plan.length, "fault")} again`)
  await runner.runAll(
    setup,
    () => jobs.shift(),
    (result, job) => {
      const undecided = job === withoutFaults && checkControl(result)
      if (undecided) objection = { undecided, control: result }
      if (job === withoutFaults) lacksControl = false
      else runs.push(result)
      return objection !== undefined
    },
  )
  finishedReruns.push(...runs)
  return objection ?? { runs, lacksControl }
}

/** Tries the candidate plans, the simplest first, until the reruns of one of them confirm the failure. */
async function reproduce<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  trial: Trial<Setup, Run>,
  runsSoFar: number,
): Promise<Confirmation<Run>> {
  const { found, buildFailure } = trial
  const { fired, violation } = found
  const facts = { shrunkFrom: found.plan.length, foundAfter: runner.seconds, reruns: 0 }
  // `setup.plan` is set if the user replays a given plan, which is not shrunk.
  const replayed = fired.length > 0 ? setup.plan : undefined
  // A replay is itself a rerun. So a violation that a slow machine cannot explain gets 0 further reruns, and only its
  // control. `runsSoFar` is the number of runs with faults that the replay has made.
  if (replayed && !violation.mustRepeat) {
    const control = await rerun(setup, runner, trial, replayed, 0)
    return "undecided" in control
      ? control
      : { failure: { ...buildFailure(found), ...facts, plan: replayed, reruns: runsSoFar, repeats: 1 } }
  }
  const { parallel = 1 } = setup
  let overload = ""
  for (const plan of replayed ? [replayed] : await shrinkPlan(setup, runner, trial)) {
    if (setup.shouldStop?.()) break
    // With little parallelism, each further rerun makes the user wait longer.
    const round = await rerun(setup, runner, trial, plan, parallel <= 2 ? 2 : 4)
    if ("undecided" in round) return round
    const { runs, lacksControl } = round
    const repeats = runs.filter((result) => violatesSameProperty(result, found))
    facts.reruns = runs.length
    if (repeats[0] === undefined || (lacksControl && violation.mustRepeat)) continue
    const mayBeOverload = parallel > 1 && repeats.every((result) => result.violation.mustRepeat && result.isOverloaded)
    if (!mayBeOverload || (await failsAlone(setup, runner, trial, plan)))
      return { failure: { ...buildFailure(repeats[0]), ...facts, plan, repeats: repeats.length } }
    overload = "That happened again only while parallel runs overloaded the machine. Lower --parallel"
  }
  // A lost record or a lasting overlap is a fact, even if its timing is rare.
  // An early alarm may have turned into such a fact by the end of its run.
  const final = (await found.final) ?? found
  if (violatesSameProperty<Run>(final, found) && !final.violation.mustRepeat)
    return { failure: { ...buildFailure(final), ...facts, plan: final.fired, repeats: 0 } }
  if (setup.shouldStop?.()) return describeInterruption(trial)
  const outcome =
    overload ||
    `That did not happen again in ${formatCount(facts.reruns, "rerun")}. It may be a rare race, or the application may need a longer --timeout`
  return { undecided: `${describeSuspicion(found)}. ${outcome}` }
}

/**
 * Whether a plan also fails with no other run beside it. Parallel runs can starve each other, which looks like a stall.
 */
async function failsAlone<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  { found, changes, finishedReruns }: Trial<Setup, Run>,
  plan: FaultPlanOf<Run>,
): Promise<boolean> {
  runner.reportProgress(`${found.violation.property} may be violated; the machine was busy, so one run goes alone`)
  const jobs = Array<FaultPlanJob<Setup, Run>>(triesMax).fill({ plan, changes: changes.rerun })
  let hasRepeated = false
  await runner.runAll(
    { ...setup, parallel: 1 },
    () => jobs.shift(),
    (result) => {
      finishedReruns.push(result)
      hasRepeated = violatesSameProperty(result, found)
      return hasRepeated
    },
  )
  return hasRepeated
}

/**
 * Runs the faults of a run with shortened waits again, with the full waits. Returns the first run that fails in the
 * same way.
 */
export async function repeatInFull<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  seen: FailedChaosRun<Run>,
): Promise<FailedChaosRun<Run> | undefined> {
  runner.reportProgress(`${seen.violation.property} may be violated too; running its faults again`)
  for (let tries = 0; tries < triesMax && !setup.shouldStop?.(); tries += 1) {
    const result = await runner.runPlan(setup, { plan: seen.fired })
    if (violatesSameProperty(result, seen)) return result
  }
  return undefined
}

/**
 * Shrinks a failure, and runs it again beside a control. If `found` is an early alarm, its run keeps waiting meanwhile.
 * Returns how that run has ended, and the confirmation. There is none if the run has recovered or failed in another
 * way.
 */
export async function confirm<Setup extends SearchSetup<Run>, Run extends FinishedRun>(
  setup: Setup,
  runner: PlanRunner<Setup, Run>,
  plan: ConfirmationPlan<Setup, Run>,
  runsSoFar = 1,
): Promise<readonly [final: Run, Confirmation<Run>?]> {
  const trial: Trial<Setup, Run> = { ...plan, finishedReruns: [] }
  const { found } = trial
  let isObsolete = false
  const final: Promise<Run> = found.final ?? Promise.resolve(found)
  void final
    .then(
      (result) => !violatesSameProperty(result, found),
      () => true,
    )
    .then((hasChanged) => {
      isObsolete = hasChanged
    })
  const shouldStop = (): boolean => isObsolete || setup.shouldStop?.() === true
  const confirmation = await reproduce({ ...setup, shouldStop }, runner, trial, runsSoFar).finally(() => final)
  const ended = await final
  // Reruns wait only briefly, so they cannot confirm an alarm whose own run might still have recovered.
  if (wasStopped(ended)) return [ended, describeInterruption(trial)]
  return violatesSameProperty(ended, found) ? [ended, confirmation] : [ended]
}
