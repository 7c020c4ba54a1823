// Shrinks the failure of a check within its limits. A stall needs more care than other failures, for two reasons.
//
// It takes a long wait to show, so it is shrunk with a short one, and only the result is confirmed. And it often follows a lost write,
// which is the worse failure and the clearer report.
//
// Invariant: a stall that is returned has lasted for the full patience of a recovery.

import { TooManyOutcomes } from "../cluster/oracle.ts"
import { fullPatience } from "../nodes/recovery/recover.ts"
import { AdapterError } from "../protocol/connection.ts"
import { RuleViolation } from "../protocol/rules.ts"
import type { AdapterRun, FinishedAdapterRun } from "../result/finished-run.ts"
import { type ShrinkBudget, shrinkAdapterRun } from "./shrink-run.ts"
import { haveSameSymptom } from "./symptom.ts"

/** A shrunk run with more events than this is often a local minimum, so other random runs get a chance to shrink further. */
const shortEventCounts = { partition: 8, quorum: 8, nodes: 12 } as const
/** An error may end the program, which then has to start again. */
const errorShrinkRunsMax = 100
/**
 * How long a recovery waits during shrinking, in election timeouts. The next is tried if a shrunk stall turns out to be
 * a slow recovery.
 */
const patiences = [12, 36, fullPatience] as const

const limitNote = "Shrinking ended early, so a shorter run may exist. Its limit is shrinkRuns (--shrink-runs)."

export interface ShrinkContext {
  readonly runsMax: number
  /** For a stall: the most steps of all runs together. */
  readonly stepsMax: number
  /** The random runs that the check has not made. */
  listOtherRuns(): Iterable<AdapterRun>
  makeRun(run: AdapterRun, patience: number): Promise<FinishedAdapterRun>
  isKnown(finished: FinishedAdapterRun): Promise<boolean>
  shouldStop(): boolean
  addNote(note: string): void
}

export const countSteps = ({ counts }: Pick<FinishedAdapterRun, "counts">): number =>
  [...counts.operations.values()].reduce((sum, count) => sum + count, 0)

export const hangs = ({ failure }: FinishedAdapterRun): boolean => failure instanceof AdapterError && failure.isTimeout

const isLoss = ({ failure }: FinishedAdapterRun): boolean =>
  failure instanceof RuleViolation && ["acknowledged-writes-survive", "committed-logs-agree"].includes(failure.rule)

export async function shrinkFailure(failed: FinishedAdapterRun, context: ShrinkContext): Promise<FinishedAdapterRun> {
  // Only a stall has loss probes: the same run with other endings, in which a lost write would show.
  if (failed.listLossProbes === undefined) return shrinkAmongRuns(failed, context)
  const budget = new RunBudget(context, context.runsMax, context.stepsMax)
  const stall = await shrinkStall(failed, budget)
  const { loss } = budget
  if (loss === undefined) {
    if (budget.isSpent()) context.addNote(limitNote)
    return stall
  }
  const { rule } = failed.failure as RuleViolation
  context.addNote(`The check first found a stall (${rule}). A variant of that run loses a write, so that is shown.`)
  return shrinkAmongRuns(loss, context)
}

/**
 * Shrinks a failure that is no stall. While the result is long, it also shrinks other random runs with that symptom.
 */
async function shrinkAmongRuns(failed: FinishedAdapterRun, context: ShrinkContext): Promise<FinishedAdapterRun> {
  const { runsMax } = context
  const budget = new RunBudget(
    context,
    failed.failure instanceof AdapterError ? Math.min(runsMax, errorShrinkRunsMax) : runsMax,
  )
  // The failure is no stall, so recoveries can give up early. Only a failure that happens within a recovery needs the full
  // patience.
  if (failed.run.events.at(-1)?.op !== "recover") budget.patience = patiences[0]
  let best = await shrinkAdapterRun(failed, budget)
  if (budget.isSpent()) context.addNote(limitNote)
  for (const run of context.listOtherRuns()) {
    if (best.run.events.length <= shortEventCounts[best.run.subject] || budget.isSpent()) break
    const other = await budget.tryRun(run)
    const shrunk = other && haveSameSymptom(other, best) ? await shrinkAdapterRun(other, budget) : best
    if (shrunk.run.events.length < best.run.events.length) best = shrunk
  }
  return best
}

/** Ends as soon as any of its runs loses a write. */
async function shrinkStall(failed: FinishedAdapterRun, budget: RunBudget): Promise<FinishedAdapterRun> {
  const untilLoss: ShrinkBudget = {
    isSpent: () => budget.loss !== undefined || budget.isSpent(),
    tryRun: (run) => budget.tryRun(run),
  }
  async function probe(stall: FinishedAdapterRun): Promise<void> {
    budget.patience = patiences[0]
    for (const run of stall.listLossProbes?.() ?? []) if (!untilLoss.isSpent()) await budget.tryRun(run)
  }

  await probe(failed)
  for (const patience of patiences) {
    if (untilLoss.isSpent()) break
    budget.patience = patience
    const suspect = await budget.tryRun(failed.run)
    if (suspect === undefined || !haveSameSymptom(suspect, failed)) continue
    const { run } = await shrinkAdapterRun(suspect, untilLoss)
    budget.patience = fullPatience
    const confirmed = await budget.tryRun(run)
    if (confirmed === undefined || !haveSameSymptom(confirmed, failed)) continue
    await probe(confirmed)
    return confirmed
  }
  return failed
}

class RunBudget implements ShrinkBudget {
  patience: number = fullPatience
  /** The first run that has lost a write. */
  loss: FinishedAdapterRun | undefined
  readonly #context: ShrinkContext
  #runsLeft: number
  #stepsLeft: number

  constructor(context: ShrinkContext, runsMax: number, stepsMax = Number.POSITIVE_INFINITY) {
    this.#context = context
    this.#runsLeft = runsMax
    this.#stepsLeft = stepsMax
  }

  isSpent(): boolean {
    return this.#runsLeft <= 0 || this.#stepsLeft <= 0 || this.#context.shouldStop()
  }

  async tryRun(run: AdapterRun): Promise<FinishedAdapterRun | undefined> {
    this.#runsLeft -= 1
    try {
      const finished = await this.#context.makeRun(run, this.patience)
      this.#stepsLeft -= countSteps(finished)
      if (hangs(finished)) throw finished.failure
      if (await this.#context.isKnown(finished)) return undefined
      if (isLoss(finished)) this.loss ??= finished
      return finished
    } catch (error) {
      if (!(error instanceof AdapterError || error instanceof TooManyOutcomes)) throw error
      this.#context.addNote(`While shrinking: ${error.message}`)
      this.#runsLeft = 0
      return undefined
    }
  }
}
