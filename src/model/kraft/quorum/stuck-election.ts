import type { KraftCluster } from "../state.ts"
import { areConnected, isAsUpToDate, lastVersionOf, majorityOf, type VoterId, votersOf } from "./voters.ts"

/**
 * Explains a liveness violation: for each running controller of a settled quorum, why it does not become the leader.
 */
export function explainStuckElection(state: KraftCluster): readonly string[] {
  const running = Object.keys(state.quorum)
    .map(Number)
    .filter((id) => state.quorum[id]?.isUp)
  if (running.some((id) => state.quorum[id]?.role === "leader")) return []
  return running.flatMap((id) => findObstacles(state, id).map((text) => `Controller ${id} ${text}.`))
}

function findObstacles(state: KraftCluster, id: VoterId): readonly string[] {
  const voters = votersOf(state, id)
  if (voters.length === 0) return ["does not stand for election, because its disk lists no voters"]
  if (!voters.includes(id))
    return [`does not stand for election, because according to its own log the voters are ${voters}`]
  const needs = `needs ${majorityOf(voters)} of the voters ${voters}`
  const reached = voters.filter((other) => other in state.quorum && areConnected(state, id, other))
  if (reached.length < majorityOf(voters)) return [`${needs}, but reaches only ${reached}`]
  const ahead = reached.filter((other) => !isAsUpToDate(lastVersionOf(state, id), lastVersionOf(state, other)))
  return reached.length - ahead.length < majorityOf(voters) ? [`${needs}, but its log is behind that of ${ahead}`] : []
}
