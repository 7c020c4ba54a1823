import { derived } from "../../engine/derived.ts"
import { memoizeOne } from "../memoized.ts"
import { connected } from "../network/channels.ts"
import type { QuorumShare } from "../quorum/index.ts"
import type { Rules } from "../rules.ts"
import { hasQuorum, keepsQuorum, type QuorumRules } from "./quorums.ts"
import { lastLogged } from "./servers.ts"
import { serverProcess, type ZooKeeperView } from "./state.ts"

/**
 * Whether a follower and its leader are connected and in the same epoch. Connections between servers lose no single message:
 * a follower that missed a transaction while a link was cut has lost its connection and must synchronise again. With `grain:
 * atomic` there are no connections, and the end of its log shows that it missed one.
 */
export function isInTouch(state: ZooKeeperView, id: number, leaderId: number): boolean {
  const server = state.servers[id]
  if (!server?.up || server.role !== "following" || server.leader !== leaderId) return false
  const leader = state.servers[leaderId]
  return (
    leader?.up === true &&
    leader.role === "leading" &&
    leader.currentEpoch === server.currentEpoch &&
    (state.peers[id] === undefined
      ? lastLogged(leader) === lastLogged(server)
      : state.peers[id].connection === "open") &&
    connected(state.links, serverProcess(id), serverProcess(leaderId))
  )
}

/** The leader that a server can reach now: itself, or the one that it follows; null if there is none. */
export function leaderFor(state: ZooKeeperView, id: number): number | null {
  const server = state.servers[id]
  if (!server?.up || server.role === "looking") return null
  if (server.role === "leading") return id
  return server.leader !== null && isInTouch(state, id, server.leader) ? server.leader : null
}

/** Whether a leader is in touch with enough followers to stay. */
export const isSupported = (state: ZooKeeperView, leaderId: number, rules: QuorumRules): boolean =>
  keepsQuorum(rules, state.servers, leaderId, (id) => id === leaderId || isInTouch(state, id, leaderId))

/** Whether a leader is in touch with enough followers to commit. */
export const canCommit = (state: ZooKeeperView, leaderId: number, rules: QuorumRules): boolean =>
  hasQuorum(rules, "writeQuorum", state.servers, leaderId, (id) => id === leaderId || isInTouch(state, id, leaderId))

/**
 * The leader that is in touch with enough followers to commit, or null. `kind` is the share of the voters that makes a quorum. A
 * wrong quorum can allow two such leaders, and then the one of the later epoch is returned.
 */
export const leaderServer = (state: ZooKeeperView, kind: QuorumShare = "majority", rules?: Rules): number | null =>
  rules?.zabCommitQuorum ? findLeader(state, kind, rules) : leaderBy(kind)(state)

/** `derived` lets the engine run a guard that calls this again only when the leader has changed. */
const leaderBy = memoizeOne((kind: QuorumShare) => derived((state: ZooKeeperView) => findLeader(state, kind)))

function findLeader(state: ZooKeeperView, kind: QuorumShare, replacedRules?: Rules): number | null {
  const rules = { behaviour: { electionQuorum: kind, writeQuorum: kind }, replacedRules }
  let found: number | null = null
  for (let id = 1; state.servers[id] !== undefined; id += 1) {
    const server = state.servers[id]
    if (!server?.up || server.role !== "leading" || !canCommit(state, id, rules)) continue
    if (found === null || server.currentEpoch > (state.servers[found]?.currentEpoch ?? 0)) found = id
  }
  return found
}
