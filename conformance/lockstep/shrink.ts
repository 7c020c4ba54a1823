import { dropChunks } from "../../src/support/drop-chunks.ts"

/** A move of any system, as far as shrinking must know it. */
interface AnyMove {
  readonly server?: { readonly is: string; readonly role?: string; readonly id: number }
}

/** Where the timelines of one difference are tried. */
interface ShrinkRunner<Move> {
  /** Groups of moves that can be left out. Leaving one out costs a run. */
  parts(timeline: readonly Move[]): readonly (readonly Move[])[]
  /** Runs a timeline on a new cluster. If the difference shows, returns the fewest of its moves that showed it. */
  run(timeline: readonly Move[]): Promise<readonly Move[] | undefined>
}

/** Delta debugging with few runs, because each starts a cluster. The result has shown the difference on real servers. */
export async function shrink<Move>(
  timeline: readonly Move[],
  bench: ShrinkRunner<Move>,
  runsMax: number,
): Promise<readonly Move[]> {
  let best = timeline
  let runs = 0
  async function improves(candidate: readonly Move[]): Promise<boolean> {
    if (runs >= runsMax) return false
    runs += 1
    const shown = await bench.run(candidate)
    if (shown === undefined || shown.length >= best.length) return false
    best = shown
    return true
  }
  // The last move is the one after which the difference showed.
  const parts = () => bench.parts(best).filter((part) => part.every((move) => move !== best.at(-1)))
  for (const { dropped } of dropChunks(parts))
    await improves(best.filter((move) => !dropped.some((part) => part.includes(move))))
  let isShorter = true
  while (isShorter) isShorter = await improves(best)
  return best
}

/** Each failure of a server, with the event that ends it. Without both, the other moves can still be played. */
export function findOutages<Move extends AnyMove>(timeline: readonly Move[]): readonly (readonly Move[])[] {
  return timeline.flatMap((move, at) => {
    const { server: failed } = move
    if (failed === undefined || !["kill", "stop", "pause", "cut"].includes(failed.is)) return []
    const own = timeline.slice(at + 1).filter(({ server }) => server?.id === failed.id && server.role === failed.role)
    const back = own.findIndex(({ server }) => server?.is !== "kill" && server?.is !== "stop")
    return [[move, ...(back < 0 ? own : own.slice(0, back + 1))]]
  })
}
