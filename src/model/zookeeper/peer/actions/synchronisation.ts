import { castDraft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import type { ZooKeeperState } from "../../state.ts"
import { isLinked } from "../connections.ts"
import { sendSnapshot, synchroniseLearner } from "../leader-synchronisation.ts"
import { beginSynchronising, takeHistory } from "../learner-synchronisation.ts"
import { newLeaderSteps, startServing, takeNewLeaderStep } from "../new-leader.ts"
import { isLeading, isPreparing, peerOf } from "../peers.ts"
import { learnerHandles } from "./packets.ts"
import { eachPeer, type LeaderAndLearner, leadersAndLearners } from "./participants.ts"

/**
 * A learner, which is a follower or an observer, takes over its leader's history.
 *
 * The leader's record of a learner is in the phase `promised` once its ACKEPOCH has arrived, and in `serialising` while
 * the leader's tree is being sent. On the learner, `synchronisation.newLeader` is null until NEWLEADER arrives, and
 * then lists the steps that are left, such as writing the log and the epoch, and finally sending the ACK. The learner
 * `isPreparing` while any are left, and can crash between two of them. `learnerHandles` builds the action that handles
 * the leader's next packet of these kinds.
 */
export const synchronisationActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, LeaderAndLearner>("SynchroniseLearner", {
    kind: "protocol",
    cites: [
      "zookeeper.synchronisation",
      "zookeeper.synchronisation-plan",
      "zookeeper.log-gap",
      "zookeeper.log-before-snapshot",
      "zookeeper.log-size-limit",
      "zookeeper.divergence",
      "zookeeper.truncation-point",
      "zookeeper.truncated-snapshot",
      "zookeeper.forwarding",
      "zookeeper.earlier-acknowledgements",
    ],
    choices: leadersAndLearners(ensemble),
    guard: (state, { leader, learner }) => {
      const peer = state.peers[leader]
      if (peer?.learners[learner]?.phase !== "promised" || !isLeading(state, leader)) return false
      return peer.phase !== "discovery" && isLinked(state, learner, leader)
    },
    effect: (draft, { leader, learner }) => synchroniseLearner(draft, ensemble, leader, learner),
  }),
  action<ZooKeeperState, LeaderAndLearner>("SendSnapshot", {
    kind: "protocol",
    cites: ["zookeeper.synchronisation-plan", "zookeeper.forwarding", "zookeeper.fuzzy-transfer"],
    choices:
      ensemble.behaviour.snapshotTransfer === "fuzzy" && ensemble.behaviour.grain === "server"
        ? leadersAndLearners(ensemble)
        : [],
    guard: (state, { leader, learner }) =>
      state.peers[leader]?.learners[learner]?.phase === "serialising" && isLinked(state, learner, leader),
    effect: (draft, { leader, learner }) => sendSnapshot(draft, ensemble, leader, learner),
  }),
  learnerHandles(ensemble, "HandleSynchronisation", {
    kinds: ["DIFF", "TRUNC", "SNAP"],
    cites: [
      "zookeeper.synchronisation-plan",
      "zookeeper.synchronising",
      "zookeeper.difference-zxid",
      "zookeeper.failed-truncation",
      "zookeeper.truncated-log",
    ],
    when: () => true,
    effect: (draft, { server }, packet) => beginSynchronising(draft, ensemble, server, packet),
  }),
  ...(ensemble.behaviour.grain === "zab"
    ? [
        learnerHandles(ensemble, "HandleHistory", {
          kinds: ["HISTORY"],
          cites: ["zookeeper.synchronisation"],
          when: () => true,
          effect: (draft, { server }, packet) => takeHistory(draft, ensemble, server, packet),
        }),
      ]
    : []),
  learnerHandles(ensemble, "HandleNewLeader", {
    kinds: ["NEWLEADER"],
    cites: ["zookeeper.synchronising", "zookeeper.new-leader"],
    when: ({ synchronisation }) => synchronisation !== null,
    effect: (draft, { server }) => {
      const { synchronisation, state } = peerOf(draft, server)
      if (synchronisation === null) return
      const steps = newLeaderSteps(ensemble.behaviour, synchronisation, state === "observing")
      synchronisation.newLeader = castDraft([...steps])
      const now = ensemble.behaviour.newLeaderSteps === "atOnce" ? steps : steps.slice(0, 1)
      for (const _ of now) takeNewLeaderStep(draft, ensemble, server)
    },
  }),
  action<ZooKeeperState, { server: number }>("PrepareForNewLeader", {
    kind: "protocol",
    cites: [
      "zookeeper.new-leader",
      "zookeeper.learner-snapshot",
      "zookeeper.new-leader-steps",
      "zookeeper.new-leader-epoch",
      "zookeeper.synchronised-transactions",
    ],
    choices: eachPeer(ensemble),
    guard: (state, { server }) => isPreparing(state.peers[server]),
    effect: (draft, { server }) => takeNewLeaderStep(draft, ensemble, server),
  }),
  learnerHandles(ensemble, "HandleUpToDate", {
    kinds: ["UPTODATE"],
    cites: ["zookeeper.leader-activation", "zookeeper.synchronising"],
    when: ({ synchronisation }) => synchronisation?.newLeader?.length === 0,
    effect: (draft, { server }) => startServing(draft, ensemble, server),
  }),
]
