import type { Cue } from "../reproduce/plan.ts"
import { Silences } from "./silences.ts"

/** The timers of a real cluster, in milliseconds. */
export interface Times {
  readonly sessionMs: number
  /** `replica.lag.time.max.ms`, if a follower has to leave an ISR before it loses its session. */
  readonly lagMs?: number
}

/** The time for one cue. It takes about a second on an idle machine, and the start of a server takes five. */
const allowanceMs = ({ move }: Cue): number => (move.server?.is.startsWith("start") ? 20_000 : 4000)

/** Where no cue waits for the end of a session, a long one costs nothing. */
const longSessionMs = 60_000

/** The longest time for which the cluster must not notice that a broker is paused or killed. */
function longestSilenceMs(cues: readonly Cue[]): number {
  let now = 0
  let longest = 0
  const silences = new Silences(() => now)
  for (const cue of cues) {
    if (!cue.isInPause) silences.clear()
    else if (cue.move.server !== undefined) silences.note(cue.move.server)
    now += allowanceMs(cue)
    longest = Math.max(longest, silences.longestMs)
  }
  return longest
}

/** At rest, a broker that was killed, stopped or paused has lost its session. A start waits for the end of the last one. */
const waitsForSession = ({ move: { server }, isInPause, timer }: Cue): boolean =>
  timer?.of === "session" || (server !== undefined && (!isInPause || server.is.startsWith("start")))

/** Timers that outlast the pauses of some cues, `room` times over. Undefined if no pause has to end within its session. */
export function timesFor(cues: readonly Cue[], room = 1): Times | undefined {
  const pauseMs = room * longestSilenceMs(cues)
  if (pauseMs === 0) return undefined
  const hasLag = cues.some(({ timer }) => timer?.of === "lag")
  // A leader notices a slow follower up to half a period late.
  const neededMs = hasLag ? 3 * pauseMs : pauseMs
  const sessionMs = cues.some(waitsForSession) ? neededMs : Math.max(neededMs, room * longSessionMs)
  return { sessionMs, ...(hasLag && { lagMs: pauseMs }) }
}
