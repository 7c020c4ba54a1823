import type { Chance } from "../../../src/engine/index.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { pickWeighted } from "../chance.ts"
import { type EnsembleMove, type EnsembleRound, runningAfter } from "./recording.ts"

/** The moves of one episode, with so many kills. `rounds` grows as they are played. */
export function* generateEnsembleEpisode(
  chance: Chance,
  servers: number,
  faults: number,
  rounds: readonly EnsembleRound[],
): Generator<EnsembleMove> {
  const kills = (): number => rounds.filter(({ server }) => server?.is === "kill").length
  while (kills() < faults) yield generateMove(chance, servers, rounds)
  for (const id of downAfter(servers, rounds)) yield { server: { is: "start", id } }
}

const downAfter = (servers: number, moves: readonly EnsembleMove[]): readonly number[] =>
  upTo(servers).filter((id) => !runningAfter(moves).includes(id))

/** The leader is killed most often, because elections are what differs. */
function generateMove(chance: Chance, servers: number, rounds: readonly EnsembleRound[]): EnsembleMove {
  const running = runningAfter(rounds)
  const leaders = running.filter((id) => rounds.at(-1)?.serving[id]?.role === "leader")
  const events = (is: "kill" | "start", ids: readonly number[]) => ids.map((id) => ({ server: { is, id } }))
  return pickWeighted<EnsembleMove>(chance, [
    [2, events("kill", running)],
    [3, events("kill", leaders)],
    [leaders.length > 0 ? 4 : 8, events("start", downAfter(servers, rounds))],
    [leaders.length > 0 ? 5 : 1, running.map((at) => ({ write: { at, record: rounds.length } }))],
  ])
}
