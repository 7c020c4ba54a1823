import { type Action, action } from "../../../../engine/model.ts"
import { connected } from "../../../network/channels.ts"
import { type ElectionResult, type EnsembleSetup, getVoters, listElections } from "../../ensemble.ts"
import { keepsQuorum, mayLead } from "../../quorums.ts"
import { hasVote } from "../../servers.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperState, type ZooKeeperView } from "../../state.ts"
import { agreeOnEpoch, beginLeading, yieldsToLaterEpoch } from "../discovery.ts"
import { returnToLooking } from "../lifecycle.ts"
import { isLeading, isQuorum, isVoter, peerOf } from "../peers.ts"
import { beats, ownVote } from "../vote.ts"
import { type LeaderAndLearner, leadersAndLearners } from "./participants.ts"

/**
 * An election in one step, by an oracle that knows which servers are in reach. Published specifications of
 * synchronisation do the same. Notifications that come too late are left out. With `election: oracleWithEpoch` the same
 * step also agrees on the new epoch. In FindLeader a looking server joins a leader that is already elected.
 */
export const oracleActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, ElectionResult>("ElectZooKeeperLeader", {
    kind: "protocol",
    cites: [
      "zookeeper.election-order",
      "zookeeper.election-majority",
      "zookeeper.election-wait",
      "zookeeper.election-by-oracle",
      "zookeeper.last-zxid",
      "zookeeper.truncated-snapshot",
      "quorum.hierarchical",
      "zookeeper.empty-database",
    ],
    choices: listElections(ensemble),
    guard: (state, { leader, voters }) =>
      isElected(state, ensemble, leader, voters) &&
      isQuorum(ensemble, "electionQuorum", leader, (id) => voters.includes(id)),
    effect: (draft, { leader, voters }) => {
      for (const id of voters) join(draft, id, leader)
      beginLeading(draft, ensemble, leader)
      const others = voters.filter((id) => id !== leader)
      if (ensemble.behaviour.election === "oracleWithEpoch") agreeOnEpoch(draft, ensemble, leader, others)
    },
  }),
  action<ZooKeeperState, LeaderAndLearner>("FindLeader", {
    kind: "protocol",
    cites: ["zookeeper.discovery", "zookeeper.later-accepted-epoch"],
    choices: leadersAndLearners(ensemble),
    guard: (state, { leader, learner }) => {
      if (state.peers[learner]?.state !== "looking" || !state.servers[learner]?.up) return false
      if (!isLeading(state, leader) || !reaches(state, learner, leader)) return false
      if (!hearsOfQuorum(state, ensemble, leader, learner)) return false
      return !rejectsEpoch(state, ensemble, leader, learner) || yieldsToLaterEpoch(ensemble)
    },
    effect: (draft, { leader, learner }) => {
      // The guard allows this only with an unreleased fix: the leader steps down, so that the next epoch is a later
      // one.
      if (rejectsEpoch(draft, ensemble, leader, learner)) {
        returnToLooking(draft, ensemble, leader)
        return
      }
      join(draft, learner, leader)
      if (!isVoter(ensemble, learner)) peerOf(draft, learner).state = "observing"
      if (ensemble.behaviour.election === "oracleWithEpoch") agreeOnEpoch(draft, ensemble, leader, [learner])
    },
  }),
]

/** A server finds a leader only if a quorum tells it of that leader, which its own vote cannot complete. */
function hearsOfQuorum(state: ZooKeeperView, ensemble: EnsembleSetup, leader: number, learner: number): boolean {
  const namesLeader = (id: number) =>
    id === leader || (state.peers[id]?.leader === leader && reaches(state, learner, id))
  return keepsQuorum(ensemble, getVoters(ensemble), leader, namesLeader)
}

/** Whether a learner rejects the leader's epoch in the step that finds the leader. With `oracle`, later messages decide that. */
const rejectsEpoch = (state: ZooKeeperView, { behaviour }: EnsembleSetup, leader: number, learner: number): boolean =>
  behaviour.election === "oracleWithEpoch" &&
  (state.peers[leader]?.proposedEpoch ?? 0) < (state.servers[learner]?.acceptedEpoch ?? 0)

function join(draft: ZooKeeperDraft, id: number, leader: number): void {
  const peer = peerOf(draft, id)
  peer.state = id === leader ? "leading" : "following"
  peer.phase = "discovery"
  peer.leader = id === leader ? null : leader
}

/**
 * Whether the leader has the best vote of these voters, and they are all voters in reach. With `electors: anyQuorum`,
 * others may be left out.
 */
function isElected(
  state: ZooKeeperView,
  { servers, behaviour, replacedRules }: EnsembleSetup,
  leader: number,
  voters: readonly number[],
): boolean {
  const votes = (id: number) => isLooking(state, id) && hasVote(behaviour, state.servers[id])
  if (!votes(leader)) return false
  const vote = (id: number) => ownVote(state, id, behaviour.lastZxid)
  for (let id = 1; id <= servers; id += 1) {
    if (id === leader) continue
    const takesPart = voters.includes(id)
    if (!takesPart && behaviour.electors === "anyQuorum") continue
    if (takesPart !== (votes(id) && reaches(state, id, leader))) return false
    if (takesPart && mayLead(state.servers, id) && beats(vote(id), vote(leader), behaviour, replacedRules)) return false
  }
  return true
}

const isLooking = ({ servers, peers }: ZooKeeperView, id: number): boolean =>
  servers[id]?.up === true && peers[id]?.state === "looking"

const reaches = ({ links }: ZooKeeperView, from: number, to: number): boolean =>
  connected(links, serverProcess(from), serverProcess(to))
