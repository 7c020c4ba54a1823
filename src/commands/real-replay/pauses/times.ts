import type { PlannedMove } from "../reproduce/plan.ts"
import { DowntimeTracker } from "./downtime-tracker.ts"

/** The timers of a real cluster, in milliseconds. */
export interface ClusterTimeouts {
  readonly sessionMs: number
  /** `replica.lag.time.max.ms`, if a follower has to leave an ISR before it loses its session. */
  readonly lagMs?: number
}

/** The time for one cue. It takes about a second on an idle machine, and the start of a server takes five. */
const allowanceMs = ({ move }: PlannedMove): number => (move.server?.is.startsWith("start") ? 20_000 : 4000)

/** Where no cue waits for the end of a session, a long one costs nothing. */
const longSessionMs = 60_000

/** The longest time for which the cluster must not notice that a broker is paused or killed. */
function longestSilenceMs(plannedMoves: readonly PlannedMove[]): number {
  let now = 0
  let longest = 0
  const silences = new DowntimeTracker(() => now)
  for (const plannedMove of plannedMoves) {
    if (!plannedMove.isInPause) silences.clear()
    else if (plannedMove.move.server !== undefined) silences.note(plannedMove.move.server)
    now += allowanceMs(plannedMove)
    longest = Math.max(longest, silences.longestMs)
  }
  return longest
}

/** At rest, a broker that was killed, stopped or paused has lost its session. A start waits for the end of the last one. */
const waitsForSession = ({ move: { server }, isInPause, timer }: PlannedMove): boolean =>
  timer?.of === "session" || (server !== undefined && (!isInPause || server.is.startsWith("start")))

/** Timers that outlast the pauses of some cues, `room` times over. Undefined if no pause has to end within its session. */
export function computeTimeouts(plannedMoves: readonly PlannedMove[], sessionFactor = 1): ClusterTimeouts | undefined {
  const pauseMs = sessionFactor * longestSilenceMs(plannedMoves)
  if (pauseMs === 0) return undefined
  const hasLag = plannedMoves.some(({ timer }) => timer?.of === "lag")
  // A leader notices a slow follower up to half a period late.
  const neededMs = hasLag ? 3 * pauseMs : pauseMs
  const sessionMs = plannedMoves.some(waitsForSession) ? neededMs : Math.max(neededMs, sessionFactor * longSessionMs)
  return { sessionMs, ...(hasLag && { lagMs: pauseMs }) }
}
