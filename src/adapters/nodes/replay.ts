// Replays a saved run. A run that fails as it is saved always shows that failure. Only one that passes is completed, in two ways.

import type { AdapterConnection } from "../connection.ts"
import type { AdapterRunLimits, FinishedAdapterRun } from "../finished-run.ts"
import { RuleViolation } from "../rules.ts"
import { newRecovery } from "./events.ts"
import { type FinishedNodeRun, runNodes } from "./run.ts"
import type { NodeRun } from "./types.ts"

const notes = {
  catchUp: "A new voter was not added, so the run was repeated with time for new voters to catch up (catchUp).",
  recovery: "The saved run ends with different voters, so a recovery was added to see whether they stay.",
} as const

export async function replayNodes(
  connection: AdapterConnection,
  saved: NodeRun,
  limits: AdapterRunLimits,
): Promise<FinishedAdapterRun> {
  const repeat = async (events: NodeRun["events"], note: string, earlier: FinishedNodeRun) => ({
    ...(await runNodes(connection, { ...saved, events }, limits)),
    notes: [...earlier.notes, note],
  })

  let finished = await runNodes(connection, saved, limits)
  if (finished.failure === undefined && hasHastyAddition(finished)) {
    const events = saved.events.map((event) => (event.op === "addVoter" ? { catchUp: true, ...event } : event))
    finished = await repeat(events, notes.catchUp, finished)
  }
  const { events } = finished.run
  if (finished.failure !== undefined || !finished.endsWithVotersInDoubt) return finished
  const recovery = newRecovery(Math.max(0, ...saved.events.map(({ id }) => id)) + 1, countNodes(finished))
  const recovered = await repeat([...events, recovery], notes.recovery, finished)
  // Any other failure in the recovery is not that of the saved run.
  return recovered.failure instanceof RuleViolation && recovered.failure.rule === "voters-agree" ? recovered : finished
}

const countNodes = ({ records }: FinishedNodeRun): number => records.at(-1)?.statuses.length ?? 0

/** Whether an addition leaves `catchUp` open, and no node has ever listed its voter. */
function hasHastyAddition({ run, records }: FinishedNodeRun): boolean {
  const listed = new Set(records.flatMap(({ statuses }) => statuses.flatMap(({ voters = [] }) => voters)))
  return run.events.some(
    ({ op, catchUp, target = 0 }) => op === "addVoter" && catchUp === undefined && !listed.has(target),
  )
}
