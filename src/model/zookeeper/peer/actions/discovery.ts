import { type Action, action } from "../../../../engine/model.ts"
import { connected } from "../../../network/channels.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { serverProcess, type ZooKeeperState } from "../../state.ts"
import { connectToLeader, handleAckEpoch, handleFollowerInfo, handleLeaderInfo } from "../discovery.ts"
import { isLeading } from "../peers.ts"
import { leaderHandles, learnerHandles } from "./packets.ts"
import { eachPeer } from "./participants.ts"

/**
 * A leader and its learners agree on an epoch. `leaderHandles` and `learnerHandles` build the action that handles the
 * next packet of these kinds. `phases` restricts it by the leader's record of that learner: `informed` means that the
 * leader has sent LEADERINFO, and null accepts any learner, even one without a record.
 */
export const discoveryActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, { server: number }>("ConnectToLeader", {
    kind: "protocol",
    cites: ["zookeeper.discovery"],
    choices: eachPeer(ensemble),
    guard: (state, { server }) => {
      const peer = state.peers[server]
      if (peer?.leader == null || peer.connection !== "none" || !state.servers[server]?.up) return false
      return isLeading(state, peer.leader) && connected(state.links, serverProcess(server), serverProcess(peer.leader))
    },
    effect: (draft, { server }) => connectToLeader(draft, server),
  }),
  leaderHandles(ensemble, "HandleFollowerInfo", {
    kinds: ["FOLLOWERINFO", "OBSERVERINFO"],
    cites: [
      "zookeeper.discovery",
      "zookeeper.epoch-choice",
      "zookeeper.epoch-number",
      "zookeeper.later-accepted-epoch",
    ],
    phases: null,
    effect: (draft, { leader, learner }, { acceptedEpoch }) =>
      handleFollowerInfo(draft, ensemble, leader, learner, acceptedEpoch),
  }),
  learnerHandles(ensemble, "HandleLeaderInfo", {
    kinds: ["LEADERINFO"],
    cites: ["zookeeper.epoch-promise", "zookeeper.epoch-durable", "zookeeper.stale-leader-refused"],
    when: () => true,
    effect: (draft, { server }, { epoch }) => handleLeaderInfo(draft, ensemble, server, epoch),
  }),
  leaderHandles(ensemble, "HandleAckEpoch", {
    kinds: ["ACKEPOCH"],
    cites: ["zookeeper.epoch-promise", "zookeeper.history-check"],
    phases: ["informed"],
    effect: (draft, { leader, learner }, { currentEpoch, lastZxid }) =>
      handleAckEpoch(draft, ensemble, leader, learner, currentEpoch, lastZxid),
  }),
]
