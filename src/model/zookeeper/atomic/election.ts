/**
 * Leader changes at the level `grain: atomic`, where an election, a follower's join and a server's departure are one
 * step each. A server without a leader is `looking`. Normally all servers have the same list of members. With
 * `hasOwnLists`, as during a rolling change of the configuration, each server counts a quorum by its own list.
 */
import { castDraft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import { invariant } from "../../../support/errors.ts"
import { applyRule } from "../../apply-rule.ts"
import { connected } from "../../network/channels.ts"
import { upTo } from "../../up-to.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft } from "../data/tree.ts"
import { zxid } from "../data/zxid.ts"
import { type ElectionResult, type EnsembleSetup, eachVoter, getVoters, listElections } from "../ensemble.ts"
import { recordNewLeader } from "../fault-history.ts"
import { isInTouch, isSupported } from "../leaders.ts"
import { hasQuorum, keepsQuorum, listsMember, mayLead } from "../quorums.ts"
import { hasVote, lastLogged } from "../servers.ts"
import { serverProcess, type ZkServer, type ZooKeeperDraft, type ZooKeeperState, type ZooKeeperView } from "../state.ts"
import { isLaterVote } from "../vote-order.ts"
import { compact } from "./compact.ts"
import { startLooking } from "./lifecycle.ts"
import { isOutOfZxids } from "./next-zxid.ts"

/**
 * Looking servers elect the most advanced one of them and take over its history, in one step. This is coarse: votes,
 * discovery and synchronisation are not separate steps. Everything in the leader's log is committed.
 */
export function electLeader(ensemble: EnsembleSetup): Action<ZooKeeperState> {
  const { servers, behaviour } = ensemble
  return action<ZooKeeperState, ElectionResult>("ElectZooKeeperLeader", {
    kind: "protocol",
    cites: [
      "zookeeper.election-order",
      "zookeeper.election-majority",
      "zookeeper.election-wait",
      "quorum.hierarchical",
      "zookeeper.epoch-choice",
      "zookeeper.synchronisation",
      "zookeeper.leader-activation",
      "zookeeper.new-leader-zxid",
      "zookeeper.empty-database",
      "zookeeper.member-lists",
    ],
    choices: listElections(ensemble),
    guard: (state, { leader, voters }) => {
      const votes = (id: number) => isLooking(state.servers[id]) && hasVote(behaviour, state.servers[id])
      if (!votes(leader)) return false
      if (ensemble.hasOwnLists) return isElectedByLists(state, ensemble, { leader, voters }, votes)
      for (let id = 1; id <= servers; id += 1) {
        if (id === leader) continue
        const isVoter = voters.includes(id)
        if (!isVoter && behaviour.electors === "anyQuorum") continue
        const isInReach = votes(id) && connected(state.links, serverProcess(id), serverProcess(leader))
        if (isVoter !== isInReach || (isVoter && beats(state, ensemble, id, leader))) return false
      }
      return hasQuorum(ensemble, "electionQuorum", getVoters(ensemble), leader, (id) => voters.includes(id))
    },
    effect: (draft, { leader, voters }) => {
      const epoch = 1 + Math.max(...voters.map((id) => draft.servers[id]?.acceptedEpoch ?? 0))
      const elected = draft.servers[leader]
      invariant(elected, `no server ${leader}`)
      recordNewLeader(draft, elected, epoch)
      Object.assign(elected, { role: "leading", leader: null, acceptedEpoch: epoch, currentEpoch: epoch })
      elected.lastProcessed = zxid(epoch, 0)
      for (const id of voters) if (id !== leader) synchronise(draft, behaviour, id, leader)
      const decided = fromDraft(elected.log).map((txn) => txn.zxid)
      draft.history.zkCommitted = [...new Set([...draft.history.zkCommitted, ...decided])].sort((a, b) => a - b)
      compact(draft)
    },
  })
}

/**
 * Whether these voters elect this leader if each server has its own list of members (rule zookeeper.member-lists). A server votes
 * for the leader if it lists the leader and nobody better. It follows if a quorum of its own list votes the same. The leader
 * needs a quorum of its own list to follow.
 */
function isElectedByLists(
  state: ZooKeeperView,
  ensemble: EnsembleSetup,
  { leader, voters }: ElectionResult,
  votes: (id: number) => boolean,
): boolean {
  const { servers, links } = state
  const inReach = (ensemble.behaviour.electors === "anyQuorum" ? voters : upTo(ensemble.servers)).filter(
    (id) => votes(id) && connected(links, serverProcess(id), serverProcess(leader)),
  )
  const better = inReach.filter((id) => beats(state, ensemble, id, leader))
  const backers = inReach.filter(
    (id) => listsMember(servers, id, leader) && !better.some((one) => listsMember(servers, id, one)),
  )
  const areQuorumOf = (id: number, some: readonly number[]): boolean =>
    hasQuorum(ensemble, "electionQuorum", servers, leader, (one) => some.includes(one), id)
  return String(backers.filter((id) => areQuorumOf(id, backers))) === String(voters) && areQuorumOf(leader, voters)
}

/** Whether a server lists a leader, and a quorum of its own list leads or follows with it. */
const findsLeader = (state: ZooKeeperView, ensemble: EnsembleSetup, id: number, leader: number): boolean =>
  listsMember(state.servers, id, leader) &&
  keepsQuorum(ensemble, state.servers, leader, (one) => one === leader || isInTouch(state, one, leader), id)

/** A looking server joins a leader that already has a quorum, unless it has accepted a later epoch. */
export function followerJoins(ensemble: EnsembleSetup): Action<ZooKeeperState> {
  const ids = upTo(ensemble.servers)
  return action<ZooKeeperState, { server: number; leader: number }>("FollowerJoins", {
    kind: "protocol",
    cites: ["zookeeper.synchronisation", "zookeeper.stale-leader-refused"],
    choices: refusesLatecomers(ensemble.behaviour)
      ? []
      : ids.flatMap((server) => ids.filter((leader) => leader !== server).map((leader) => ({ server, leader }))),
    guard: (state, { server: id, leader: leaderId }) => {
      const server = state.servers[id]
      const leader = state.servers[leaderId]
      return (
        isLooking(server) &&
        leader?.up === true &&
        leader.role === "leading" &&
        server.acceptedEpoch <= leader.currentEpoch &&
        connected(state.links, serverProcess(id), serverProcess(leaderId)) &&
        isSupported(state, leaderId, ensemble) &&
        (!ensemble.hasOwnLists || findsLeader(state, ensemble, id, leaderId))
      )
    },
    effect: (draft, { server, leader }) => {
      synchronise(draft, ensemble.behaviour, server, leader)
      compact(draft)
    },
  })
}

/** A follower notices that its leader is down, out of reach, or no longer leads. */
export const followerLeaves = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("FollowerLeaves", {
    kind: "protocol",
    cites: ["zookeeper.follower-loses-leader"],
    choices: eachVoter(ensemble),
    guard: (state, { server: id }) => {
      const server = state.servers[id]
      if (!server?.up || server.role !== "following") return false
      return server.leader === null || !isInTouch(state, id, server.leader)
    },
    effect: (draft, { server }) => {
      startLooking(draft, server)
      compact(draft)
    },
  })

/** A leader notices that it has lost its quorum or used all of its zxids. Until then it responds to reads from old data. */
export const leaderStepsDown = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("LeaderStepsDown", {
    kind: "protocol",
    cites: ["zookeeper.leader-loses-quorum", "zookeeper.zxid-rollover"],
    choices: eachVoter(ensemble),
    guard: (state, { server: id }) => {
      const server = state.servers[id]
      if (!server?.up || server.role !== "leading") return false
      return isOutOfZxids(server, ensemble.behaviour) || !isSupported(state, id, ensemble)
    },
    effect: (draft, { server }) => {
      startLooking(draft, server)
      compact(draft)
    },
  })

/** A follower's history becomes its leader's: missing transactions are copied, and extra ones are removed. */
function synchronise(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, leaderId: number): void {
  const leader = draft.servers[leaderId]
  const server = draft.servers[id]
  invariant(leader && server, `no server ${id} or ${leaderId}`)
  const { currentEpoch, snapshotZxid } = leader
  Object.assign(server, { role: "following", leader: leaderId, acceptedEpoch: currentEpoch, currentEpoch })
  if (keepsExtraTransactions(behaviour) && lastLogged(server) > lastLogged(leader)) return
  server.snapshotZxid = snapshotZxid
  server.snapshot = castDraft(fromDraft(leader.snapshot))
  server.log = castDraft(fromDraft(leader.log))
  server.tree = castDraft(fromDraft(leader.tree))
  server.lastProcessed = lastLogged(server)
}

const isLooking = (server: ZkServer | undefined): server is ZkServer => server?.up === true && server.role === "looking"

/** Whether a server's vote is better than another's (rule zookeeper.election-order). */
function beats(
  { servers }: ZooKeeperView,
  { replacedRules }: EnsembleSetup,
  challenger: number,
  champion: number,
): boolean {
  const a = servers[challenger]
  const b = servers[champion]
  if (!a || !b || !mayLead(servers, challenger)) return false
  const received = { leader: challenger, epoch: a.currentEpoch, zxid: lastLogged(a) }
  const current = { leader: champion, epoch: b.currentEpoch, zxid: lastLogged(b) }
  return applyRule(replacedRules, "zabVote", { received, current }, isLaterVote)
}

/** A mutant: a server that comes after the election cannot join. */
const refusesLatecomers = ({ synchronisation }: ZooKeeperBehaviour): boolean => synchronisation === "onlyAtElection"

/** A mutant: a follower that is ahead of its leader does not truncate. */
const keepsExtraTransactions = ({ synchronisation }: ZooKeeperBehaviour): boolean =>
  synchronisation === "withoutTruncation"
