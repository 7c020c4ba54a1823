import type { LockstepMove } from "../../../src/driver/instance/recording.ts"
import { chanceFrom } from "../chance.ts"

/** With more topics, a round takes much longer. */
const variantsMax = 60

/**
 * The timeline of one topic, and shorter ones as other topics of the same cluster. All share the events of servers. Each variant
 * leaves out one request, or a random share of them. The first request creates the topic, and stays. A timeline of several
 * topics has no variants.
 */
export function withVariants(timeline: readonly LockstepMove[]): readonly LockstepMove[] {
  if (timeline.some(({ requests = {} }) => Object.keys(requests).length > 1)) return timeline
  const chance = chanceFrom(timeline.length)
  const optional = timeline
    .slice(0, -1)
    .filter(({ requests }) => requests !== undefined)
    .slice(1)
  const randomShare = (at: number) => optional.filter(() => chance.happens(0.5 + 0.12 * (at % 5)))
  const singles = optional.map((move) => [move]).slice(0, variantsMax / 2)
  const shares = Array.from({ length: Math.min(2 ** optional.length - 1, variantsMax) - singles.length }, (_, at) =>
    randomShare(at),
  )
  const leftOut: readonly (readonly LockstepMove[])[] = [[], optional, ...singles, ...shares]
  return timeline.map((move) => {
    const [request] = Object.values(move.requests ?? {})
    if (request === undefined) return move
    return {
      requests: Object.fromEntries(leftOut.flatMap((out, at) => (out.includes(move) ? [] : [[`v${at}`, request]]))),
    }
  })
}
