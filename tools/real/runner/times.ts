// Chooses the timeouts of a real cluster, so that the short pauses of a plan end before the cluster notices them.

import type { PlannedMove } from "../reproduce/plan.ts"
import { DowntimeTracker } from "./downtime-tracker.ts"

/** The timers of a real cluster, in milliseconds. */
export interface ClusterTimeouts {
  readonly sessionMs: number
  /** `replica.lag.time.max.ms`, if a follower has to leave an ISR before it loses its session. */
  readonly lagMs?: number
}

/** The time allowed for one move. On an idle machine it takes about a second, or five if it starts a server. */
const allowanceMs = ({ move }: PlannedMove): number => (move.server?.is.startsWith("start") ? 20_000 : 4000)

/** If no move waits for a session to expire, a long session costs no time. */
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

/**
 * Whether a move lasts until some session has expired. A cluster settles only after a broker that was killed, stopped
 * or paused has lost its session, and a broker that starts must wait for the end of its previous session.
 */
const waitsForSession = ({ move: { server }, isInPause, timer }: PlannedMove): boolean =>
  timer?.of === "session" || (server !== undefined && (!isInPause || server.is.startsWith("start")))

/**
 * Timeouts that outlast the pauses of a plan, multiplied by `sessionFactor`. Undefined if no pause has to end within
 * its broker's session.
 */
export function computeTimeouts(plannedMoves: readonly PlannedMove[], sessionFactor = 1): ClusterTimeouts | undefined {
  const pauseMs = sessionFactor * longestSilenceMs(plannedMoves)
  if (pauseMs === 0) return undefined
  const hasLag = plannedMoves.some(({ timer }) => timer?.of === "lag")
  // A follower that must leave an ISR has to do so before it loses its session. The allowed lag is `pauseMs`, and a
  // leader notices a slow follower up to half that time late. So the session is three times as long.
  const neededMs = hasLag ? 3 * pauseMs : pauseMs
  const sessionMs = plannedMoves.some(waitsForSession) ? neededMs : Math.max(neededMs, sessionFactor * longSessionMs)
  return { sessionMs, ...(hasLag && { lagMs: pauseMs }) }
}
