// Turns the first failure of a check into what the user gets: a shrunk run, its file, and notes on the likely cause.

import { describeFileError } from "../../support/file.ts"
import { formatCount } from "../../support/text.ts"
import { runNodes } from "../nodes/run/run.ts"
import { newRecovery } from "../nodes/simulate/events.ts"
import { type AdapterConnection, AdapterError } from "../protocol/connection.ts"
import type { NodeRun } from "../protocol/node-types.ts"
import { RuleViolation, raftStateRules } from "../protocol/rules.ts"
import type { ImplementationOptions } from "../protocol/types.ts"
import { type AdapterFinding, type FinishedAdapterRun, toFinding } from "../result/finished-run.ts"
import type { AdapterPlan } from "./plan.ts"
import { formatAdapterError } from "./report.ts"
import type { AdapterRunner } from "./runner.ts"
import { saveAdapterRun } from "./saved-run.ts"
import { countSteps, hangs, shrinkFailure } from "./shrink-failure.ts"
import { formatSymptom } from "./symptom.ts"

/** About the steps of a passing run, for a check that has had none. */
const usualStepCount = 500
/**
 * Shrinking makes one run at a time, and so waits for each response of a program. A step then takes about so many times
 * as long as in a search, where many clusters share the program.
 */
const roundTripCost = 3

const notes = {
  withoutFault:
    "This rule also fails without any fault, so check the adapter first. Does each step do all work that is ready, does the status report it, and does a write get its response?",
  stateWithoutFault:
    "This rule also fails without any fault, so check the field raft of the status first. Its indexes count from 1, and its terms begin after snapshotIndex.",
  nextWrite: "If followers learn of a commit only with the next write, set commitsWithNextWrite in the adapter.",
  rotation:
    "If your protocol changes its leader by design, leave out the rule with skipRules (--skip-rule leader-stays).",
} as const

/** A check whose search has ended with a failure. */
export interface FailedCheck {
  readonly connection: AdapterConnection
  readonly options: ImplementationOptions
  readonly plan: AdapterPlan
  readonly runner: AdapterRunner
  /** The runs of the search, of which the last is the failed one. */
  readonly runCount: number
  /** The steps of those runs together. */
  readonly stepCount: number
  readonly addNote: (note: string) => void
}

/** Shrinks and saves a failure. If it is an error of the adapter, and no violation, that error is then thrown. */
export async function examineFailure(failed: FinishedAdapterRun, check: FailedCheck): Promise<AdapterFinding> {
  const { connection, runner } = check
  const { replay, save: target } = check.options
  const canShrink = replay === undefined && !hangs(failed) && !isTooLarge(failed)
  const shrunk = canShrink ? await shrink(failed, check) : await findHangingStep(failed, check)
  const { failure, run } = shrunk
  // A replay keeps all events of its file, also those after the failure.
  const kept = replay === undefined ? shrunk : { ...shrunk, run: check.plan.runAt(0) }
  const file = (replay === undefined || target !== undefined ? save(kept, check) : undefined) ?? replay
  if (!(failure instanceof RuleViolation)) {
    if (failure) failure.message += formatAdapterError(shrunk, file, connection.isProgram)
    throw failure
  }
  if (run.subject === "nodes") await runner.repeatFailure(connection, shrunk)
  if (run.subject === "nodes" && replay === undefined) await adviseOn(run, failure, check)
  for (const note of runner.known.explainMismatches(shrunk)) check.addNote(note)
  return { ...toFinding(shrunk, failure, file), shrunkFrom: failed.run.events.length }
}

const isTooLarge = ({ failure }: FinishedAdapterRun): boolean => failure instanceof AdapterError && failure.isTooLarge

function shrink(failed: FinishedAdapterRun, check: FailedCheck): Promise<FinishedAdapterRun> {
  const { connection, options, plan, runner } = check
  return shrinkFailure(failed, {
    runsMax: plan.shrinkRuns,
    stepsMax: options.shrinkRuns === undefined ? estimatePassingSteps(failed, check) : Number.POSITIVE_INFINITY,
    *listOtherRuns() {
      for (let number = check.runCount; number < plan.runCount; number += 1) yield plan.runAt(number)
    },
    makeRun: (run, patience) => {
      options.onProgress?.(`shrinking a failure; trying ${formatCount(run.events.length, "event")}`)
      return runner.makeRun(connection, run, runNodes, { ...runner.limits, patience })
    },
    isKnown: async (finished) => (await runner.matchKnown(connection, finished)).length > 0,
    shouldStop: runner.limits.shouldStop,
    addNote: check.addNote,
  })
}

/** How many steps shrinking can take in the time of a default check that passes. */
function estimatePassingSteps(
  failed: FinishedAdapterRun,
  { connection, plan, runCount, stepCount }: FailedCheck,
): number {
  const passedSteps = stepCount - countSteps(failed)
  const stepsOfRun = runCount > 1 ? passedSteps / (runCount - 1) : usualStepCount
  return (stepsOfRun * plan.usualRunCount) / (connection.sharesProgram ? roundTripCost : 1)
}

/**
 * If a batch has timed out, the run is made once more with one step in each request, to learn which step hangs. That
 * takes another timeout.
 */
async function findHangingStep(
  failed: FinishedAdapterRun,
  { connection, options, runner }: FailedCheck,
): Promise<FinishedAdapterRun> {
  if (!hangs(failed) || !failed.endsInBatch) return failed
  options.onProgress?.("a request has timed out; looking for its step that hangs")
  const limits = { ...runner.limits, splitsLastEvent: true }
  const again = await runner.makeRun(connection, failed.run, runNodes, limits).catch(() => undefined)
  return again !== undefined && hangs(again) ? again : failed
}

/**
 * Makes a run without any fault. If that violates the same rule, a note says that the adapter or a setting is a
 * likelier cause than the library.
 */
async function adviseOn(
  run: NodeRun,
  { rule }: RuleViolation,
  { connection, runner, addNote }: FailedCheck,
): Promise<void> {
  if (rule === "no-flood") return
  // The only event is a recovery, with the id 1, in which a leader must stay for two election timeouts.
  const events = [{ ...newRecovery(1, run.nodes), idle: true, count: 2, finishes: run.events.at(-1)?.finishes }]
  const calm = await runner.makeRun(connection, { ...run, events }).catch(() => undefined)
  if (!(calm?.failure instanceof RuleViolation) || calm.failure.rule !== rule) return
  addNote(raftStateRules.some((one) => one === rule) ? notes.stateWithoutFault : notes.withoutFault)
  if (rule === "every-node-catches-up" && !connection.settings?.commitsWithNextWrite) addNote(notes.nextWrite)
  if (rule === "leader-stays") addNote(notes.rotation)
}

/** Returns the file, if the run was saved. */
function save({ run, failure }: FinishedAdapterRun, { options, addNote }: FailedCheck): string | undefined {
  const ofViolation = failure instanceof RuleViolation && { violated: failure.rule, symptom: formatSymptom(failure) }
  try {
    return saveAdapterRun({ run, ...ofViolation }, options.save)
  } catch (error) {
    addNote(`The run could not be saved: ${describeFileError(error)}`)
    return undefined
  }
}
