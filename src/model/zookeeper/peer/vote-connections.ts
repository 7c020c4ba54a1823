import { connected } from "../../network/channels.ts"
import { type LinkName, linkName } from "../../network/state.ts"
import { upTo } from "../../up-to.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperView } from "../state.ts"

/** The connection that carries the votes of two servers, among the links of the state. Only a scenario that can lose it lists it. */
export const voteConnection = (a: number, b: number): LinkName =>
  linkName(`${serverProcess(Math.min(a, b))} votes`, `${serverProcess(Math.max(a, b))} votes`)

/** Whether the votes of a server reach another one, if that one is up (`QuorumCnxManager`, rule zookeeper.election-connections). */
export function carriesVotes(state: ZooKeeperView, ensemble: EnsembleSetup, from: number, to: number): boolean {
  const { links } = state
  if (!connected(links, serverProcess(from), serverProcess(to)) || links[voteConnection(from, to)] === false)
    return false
  return !isNeverCalledBack(state, ensemble, from, to) && !waitsForAnotherServer(state, ensemble, from)
}

/** A server that starts opens new connections for its votes. */
export function renewVoteConnections(draft: ZooKeeperDraft, id: number): void {
  for (const other of Object.keys(draft.peers).map(Number)) {
    const connection = voteConnection(id, other)
    if (draft.links[connection] === false) draft.links[connection] = true
  }
}

/**
 * A server waited in vain for one with a larger number to open their connection (ZOOKEEPER-2164). It looks for a leader for the
 * first time since it started, so it has no connection yet. The other one opens connections only while it looks for a leader itself.
 */
function isNeverCalledBack({ peers }: ZooKeeperView, { behaviour }: EnsembleSetup, a: number, b: number): boolean {
  if (behaviour.electionConnections !== "toWildcard") return false
  const smaller = peers[Math.min(a, b)]
  const larger = peers[Math.max(a, b)]
  return smaller?.state === "looking" && smaller.election.round === 1 && larger?.state !== "looking"
}

/** A server opened one connection after another, so a server that did not respond held up all its votes (ZOOKEEPER-3756). */
const waitsForAnotherServer = ({ links }: ZooKeeperView, { behaviour, servers }: EnsembleSetup, id: number): boolean =>
  behaviour.electionConnections === "oneAfterAnother" &&
  upTo(servers).some((other) => other !== id && !connected(links, serverProcess(id), serverProcess(other)))
