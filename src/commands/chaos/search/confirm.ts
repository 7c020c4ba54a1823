import { counted } from "../../../support/text.ts"
import { faultLabel } from "../catalogue.ts"
import type { Breach } from "../judge/verdict.ts"
import { failureOf } from "../report/evidence.ts"
import type { Played } from "../run/play.ts"
import type { RunSetup } from "../run/stage.ts"
import type { FaultPlan, ShrunkFailure } from "../types.ts"
import { hasPassed, type Job, type Player, type Provisional } from "./player.ts"

export type Failed = Provisional & { readonly breach: Breach }

/** A failure stands, or it gives way to a doubt. A `control` without faults that has failed too is the cause of that. */
export type Confirmation = { readonly failure: ShrunkFailure } | { readonly doubt: string; readonly control?: Played }

const isLike = (played: Played, { breach }: Failed): played is Failed => played.breach?.property === breach.property

const subsetsOf = (plan: FaultPlan, size: number): FaultPlan[] =>
  size === 0
    ? [[]]
    : plan.flatMap((fault, at) => subsetsOf(plan.slice(at + 1), size - 1).map((rest) => [fault, ...rest]))

/**
 * The fewest faults that violate the same property. fast-check would try one candidate at a time, and each only once. But a run takes
 * seconds, and its timing varies.
 */
async function shrunk(setup: RunSetup, player: Player, found: Failed, seconds: number): Promise<FaultPlan> {
  const [{ fired, breach }, deadline] = [found, player.seconds + seconds]
  const hasty: RunSetup = { ...setup, waits: "briefly", timeout: breach.mustRepeat ? setup.timeout / 3 : setup.timeout }
  let smallest = fired
  for (let size = 1; size < smallest.length; size += 1) {
    player.tell(`${breach.property} is violated; trying ${size} of its ${fired.length} faults`)
    const jobs = [...subsetsOf(fired, size), ...subsetsOf(fired, size)].map((plan) => ({ plan }))
    await player.playAll(
      hasty,
      () => (player.seconds < deadline ? jobs.shift() : undefined),
      (played) => {
        if (isLike(played, found)) smallest = played.fired
        return smallest !== fired
      },
    )
  }
  return smallest
}

interface Reruns {
  readonly runs: readonly Played[]
  /** A run without faults on as many inputs, if it speaks against the failure. */
  readonly control?: Played | undefined
}

async function rerun(setup: RunSetup, player: Player, { breach, standing }: Failed, plan: FaultPlan): Promise<Reruns> {
  const withoutFaults: Job = { plan: [], inputsMin: standing.inputs.length }
  const isShort = (setup.parallel ?? 1) <= 2
  const jobs = [
    ...(plan.length > 0 ? [withoutFaults] : []),
    ...Array<Job>(isShort ? 2 : 4).fill({ plan, waits: "briefly" }),
  ]
  const runs: Played[] = []
  let control: Played | undefined
  player.tell(`${breach.property} is violated; running ${counted(plan.length, "fault")} again`)
  await player.playAll(
    setup,
    () => jobs.shift(),
    (played, job) => {
      if (job !== withoutFaults) runs.push(played)
      else if (
        breach.mustRepeat
          ? !hasPassed(played)
          : /skipped|empty|only-what/.test(`${played.doubt?.cause ?? played.breach?.property}`)
      )
        control = played
      return control !== undefined
    },
  )
  return { runs, control }
}

async function repeated(setup: RunSetup, player: Player, found: Failed, seconds: number): Promise<Confirmation> {
  const { fired, breach } = found
  const facts = { shrunkFrom: found.plan.length, foundAfter: player.seconds, reruns: 0 }
  const shortest = setup.plan && fired.length > 0 ? setup.plan : await shrunk(setup, player, found, seconds)
  for (const plan of shortest.length < fired.length ? [shortest, fired] : [shortest]) {
    const { runs, control } = await rerun(setup, player, found, plan)
    if (control)
      return {
        control,
        doubt:
          control.doubt?.says ??
          `even without faults, ${control.breach?.says}. If that is intended, pass --expect baseline`,
      }
    const repeats = runs.filter((played) => isLike(played, found))
    facts.reruns = runs.length
    if (repeats[0])
      return { failure: { ...failureOf(repeats[0], repeats[0].breach), ...facts, plan, repeats: repeats.length } }
  }
  // A lost or repeated record is a fact, even if its timing is rare.
  if (!breach.mustRepeat) return { failure: { ...failureOf(found, breach), ...facts, plan: fired, repeats: 0 } }
  const faults = fired.map(({ kind }) => faultLabel(kind)).join(", ") || "no fault"
  return {
    doubt: `after ${faults}, ${breach.says}. That did not happen again. If the application can be that slow, raise --timeout`,
  }
}

/**
 * Shrinks a failure for about `seconds` at most, and runs it again beside a control. A stalled run keeps waiting meanwhile. Returns how
 * that run has ended, and no confirmation if it has got further after all.
 */
export async function confirm(
  setup: RunSetup,
  player: Player,
  found: Failed,
  seconds: number,
): Promise<readonly [final: Played, Confirmation?]> {
  let isVoid = false
  const final = found.final ?? Promise.resolve(found)
  void final
    .then(
      (played) => !isLike(played, found),
      () => true,
    )
    .then((hasChanged) => {
      isVoid = hasChanged
    })
  const shouldStop = (): boolean => isVoid || setup.shouldStop?.() === true
  const confirmation = await repeated({ ...setup, shouldStop }, player, found, seconds).finally(() => final)
  return isLike(await final, found) ? [await final, confirmation] : [await final]
}
