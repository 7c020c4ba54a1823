import { formatCount } from "../../../support/text.ts"
import { faultLabel } from "../catalogue.ts"
import type { ApplicationFailure } from "../types.ts"
import type { Failed, FailureOf, Job, Outcome, PlanOf, PropertyOf, SearchSetup } from "./outcome.ts"
import type { Player } from "./player.ts"

/** How to shrink and confirm one failure. */
export interface Trial<Setup, Run extends Outcome> {
  readonly found: Failed<Run>
  /** The time budget for shrinking. Runs that have begun may exceed it. */
  readonly seconds: number
  /** How the runs of each phase differ from those of the search. */
  readonly changes: Partial<Record<"shrink" | "rerun" | "control", Partial<Setup>>>
  /** Why the control run, which has no faults, makes the failure undecided. Undefined if it does not. */
  objectionOf(control: Run): string | undefined
  failureOf(played: Failed<Run>): ApplicationFailure<PropertyOf<Run>>
}

/** Why a failure was not confirmed. `control` is set if the run without faults has failed too. */
interface Objection<Run> {
  readonly doubt: string
  readonly control?: Run
}

/** A failure is either confirmed or undecided. */
type Confirmation<Run extends Outcome> = { readonly failure: FailureOf<Run> } | Objection<Run>

const isLike = <Run extends Outcome>(played: Run, { breach }: Outcome): played is Failed<Run> =>
  played.breach?.property === breach?.property

const subsetsOf = <Fault>(plan: readonly Fault[], size: number): Fault[][] =>
  size === 0
    ? [[]]
    : plan.flatMap((fault, at) => subsetsOf(plan.slice(at + 1), size - 1).map((rest) => [fault, ...rest]))

/**
 * The fewest faults that violate the same property. fast-check would try one candidate at a time, and each only once. But a run takes
 * seconds, and its timing varies.
 */
async function shrunk<Setup extends SearchSetup<Run>, Run extends Outcome>(
  setup: Setup,
  player: Player<Setup, Run>,
  { found, seconds, changes }: Trial<Setup, Run>,
): Promise<PlanOf<Run>> {
  const { fired, breach } = found
  const deadline = player.seconds + seconds
  let smallest = fired
  for (let size = 1; size < smallest.length; size += 1) {
    player.tell(`${breach.property} is violated; trying ${size} of its ${fired.length} faults`)
    const jobs = [...subsetsOf(fired, size), ...subsetsOf(fired, size)].map((plan) => ({
      plan,
      changes: changes.shrink,
    }))
    await player.playAll(
      setup,
      () => (player.seconds < deadline ? jobs.shift() : undefined),
      (played) => {
        if (isLike(played, found)) smallest = played.fired
        return smallest !== fired
      },
    )
  }
  return smallest
}

async function rerun<Setup extends SearchSetup<Run>, Run extends Outcome>(
  setup: Setup,
  player: Player<Setup, Run>,
  { found: { breach }, changes, objectionOf }: Trial<Setup, Run>,
  plan: PlanOf<Run>,
): Promise<readonly Run[] | Objection<Run>> {
  const withoutFaults: Job<Setup, Run> = { plan: [], changes: changes.control }
  // With little parallelism, each further rerun makes the user wait longer.
  const rerunCount = (setup.parallel ?? 1) <= 2 ? 2 : 4
  const jobs = [
    ...(plan.length > 0 ? [withoutFaults] : []),
    ...Array<Job<Setup, Run>>(rerunCount).fill({ plan, changes: changes.rerun }),
  ]
  const runs: Run[] = []
  let objection: Objection<Run> | undefined
  player.tell(`${breach.property} is violated; running ${formatCount(plan.length, "fault")} again`)
  await player.playAll(
    setup,
    () => jobs.shift(),
    (played, job) => {
      const doubt = job === withoutFaults && objectionOf(played)
      if (doubt) objection = { doubt, control: played }
      if (job !== withoutFaults) runs.push(played)
      return objection !== undefined
    },
  )
  return objection ?? runs
}

async function repeated<Setup extends SearchSetup<Run>, Run extends Outcome>(
  setup: Setup,
  player: Player<Setup, Run>,
  trial: Trial<Setup, Run>,
): Promise<Confirmation<Run>> {
  const { found, failureOf } = trial
  const { fired, breach } = found
  const facts = { shrunkFrom: found.plan.length, foundAfter: player.seconds, reruns: 0 }
  const shortest = setup.plan && fired.length > 0 ? setup.plan : await shrunk(setup, player, trial)
  for (const plan of shortest.length < fired.length ? [shortest, fired] : [shortest]) {
    const runs = await rerun(setup, player, trial, plan)
    if ("doubt" in runs) return runs
    const repeats = runs.filter((played) => isLike(played, found))
    facts.reruns = runs.length
    if (repeats[0]) return { failure: { ...failureOf(repeats[0]), ...facts, plan, repeats: repeats.length } }
  }
  // A lost record or a lasting overlap is a fact, even if its timing is rare.
  if (!breach.mustRepeat) return { failure: { ...failureOf(found), ...facts, plan: fired, repeats: 0 } }
  const faults = fired.map(({ kind }) => faultLabel(kind)).join(", ") || "no fault"
  return {
    doubt: `after ${faults}, ${breach.says}. That did not happen again. If the application can be that slow, raise --timeout`,
  }
}

/**
 * Shrinks a failure, and runs it again beside a control. A stalled run keeps waiting meanwhile. Returns how
 * that run has ended, and no confirmation if it has got further after all.
 */
export async function confirm<Setup extends SearchSetup<Run>, Run extends Outcome>(
  setup: Setup,
  player: Player<Setup, Run>,
  trial: Trial<Setup, Run>,
): Promise<readonly [final: Run, Confirmation<Run>?]> {
  const { found } = trial
  let isVoid = false
  const final: Promise<Run> = found.final ?? Promise.resolve(found)
  void final
    .then(
      (played) => !isLike(played, found),
      () => true,
    )
    .then((hasChanged) => {
      isVoid = hasChanged
    })
  const shouldStop = (): boolean => isVoid || setup.shouldStop?.() === true
  const confirmation = await repeated({ ...setup, shouldStop }, player, trial).finally(() => final)
  return isLike(await final, found) ? [await final, confirmation] : [await final]
}
