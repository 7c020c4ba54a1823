// Replays a saved run. If it fails as it is saved, that failure is the result. If it passes, it may have missed its point,
// so it is made again with one of three additions, which `notes` describes.
//
// A fix changes who leads and what is sent, so some events of a saved failure may no longer be possible. They are exempt.

import type { AdapterConnection } from "../../protocol/connection.ts"
import type { NodeEvent, NodeRun } from "../../protocol/node-types.ts"
import { RuleViolation } from "../../protocol/rules.ts"
import type { AdapterRunLimits } from "../../result/finished-run.ts"
import { newRecovery } from "../simulate/events.ts"
import { checkMessageTypes } from "./message-types.ts"
import { type FinishedNodeRun, runNodes } from "./run.ts"

const notes = {
  catchUp: "A new voter was not added, so the run was repeated with time for new voters to catch up (catchUp).",
  recovery: "The saved run ends with different voters, so a recovery was added to see whether they stay.",
  allNodes: "The nodes of a recovery are no longer a sure majority, so it was made with all nodes.",
} as const

/** `wasViolated` says that a check has saved the run, so none of its events is a mistake in the file. */
export const newNodeReplay =
  (wasViolated: boolean) =>
  async (connection: AdapterConnection, saved: NodeRun, limits: AdapterRunLimits): Promise<FinishedNodeRun> => {
    const finished = await completeRun(connection, saved, limits, wasViolated)
    return {
      ...finished,
      // A skipped recovery is not exempt, because `completeRun` makes it with all nodes instead.
      exemptEvents: listExempt(finished, wasViolated).flatMap(({ id, op }) => (op === "recover" ? [] : id)),
    }
  }

/** Replays a file that a user may have written, so its message types may be misspelt. */
export async function replayWrittenRun(
  connection: AdapterConnection,
  saved: NodeRun,
  limits: AdapterRunLimits,
): Promise<FinishedNodeRun> {
  const finished = await newNodeReplay(false)(connection, saved, limits)
  // A run that ends early has not sent all its types.
  if (finished.failure !== undefined || limits.shouldStop()) return finished
  return { ...finished, notes: [...finished.notes, ...checkMessageTypes(saved, finished.sentTypes)] }
}

/**
 * The skipped events that do not keep the replay from passing. An event that the adapter does not support is never
 * exempt. If a check saved the file, all others are. In a hand-written file, they are exempt only from the first event
 * whose node had the wrong role, because an earlier skip may be a mistake in the file.
 */
function listExempt({ skipped }: FinishedNodeRun, wasViolated: boolean): readonly NodeEvent[] {
  const first = wasViolated ? 0 : skipped.findIndex(({ reason }) => reason === "role")
  return first < 0 ? [] : skipped.slice(first).flatMap(({ event, reason }) => (reason === "adapter" ? [] : event))
}

/** Replays the run, and repeats a passing one with each addition of `notes` that applies. */
async function completeRun(
  connection: AdapterConnection,
  saved: NodeRun,
  limits: AdapterRunLimits,
  wasViolated: boolean,
): Promise<FinishedNodeRun> {
  let finished = await runNodes(connection, saved, limits)
  let { events } = saved
  const repeat = async (note: string): Promise<FinishedNodeRun> => ({
    ...(await runNodes(connection, { ...saved, events }, limits)),
    notes: [...finished.notes, note],
  })
  const recoverAll = (id: number): NodeEvent => newRecovery(id, countNodes(finished))

  if (finished.failure === undefined && hasHastyAddition(finished)) {
    events = events.map((event) => (event.op === "addVoter" ? { catchUp: true, ...event } : event))
    finished = await repeat(notes.catchUp)
  }
  const recoveries = listExempt(finished, wasViolated).filter(({ op }) => op === "recover")
  if (finished.failure === undefined && recoveries.length > 0) {
    events = events.map((event) =>
      recoveries.includes(event) ? { ...event, ...recoverAll(event.id), cut: undefined } : event,
    )
    finished = await repeat(notes.allNodes)
  }
  if (finished.failure !== undefined || !finished.endsWithVotersInDoubt) return finished
  events = [...events, recoverAll(Math.max(0, ...saved.events.map(({ id }) => id)) + 1)]
  const recovered = await repeat(notes.recovery)
  // Any other failure in the recovery is not that of the saved run.
  return recovered.failure instanceof RuleViolation && recovered.failure.rule === "voters-agree" ? recovered : finished
}

const countNodes = ({ records }: FinishedNodeRun): number => records.at(-1)?.statuses.length ?? 0

/**
 * Whether an `addVoter` event does not say whether its node may catch up first (`catchUp`), and no node has ever listed
 * that voter.
 */
function hasHastyAddition({ run, records }: FinishedNodeRun): boolean {
  const listed = new Set(records.flatMap(({ statuses }) => statuses.flatMap(({ voters = [] }) => voters)))
  return run.events.some(
    ({ op, catchUp, target = 0 }) => op === "addVoter" && catchUp === undefined && !listed.has(target),
  )
}
