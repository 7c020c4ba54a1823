/**
 * Builds the actions in which a ZooKeeper leader or learner handles the next packet on their connection. A packet stays
 * in its channel until the receiver is in a phase that expects it, and holds up the packets behind it.
 */
import { type Action, action } from "../../../../engine/model.ts"
import { peekMessage, receive } from "../../../network/channels.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperState, type ZooKeeperView } from "../../state.ts"
import { isLinked } from "../connections.ts"
import type { FromLeader, FromLearner, QuorumPacket } from "../messages.ts"
import { isLeading, isPreparing, peerOf } from "../peers.ts"
import type { LearnerHandler, Peer } from "../state.ts"
import { eachPeer, type LeaderAndLearner, leadersAndLearners } from "./participants.ts"

type PacketOf<P extends QuorumPacket, K extends P["kind"]> = Extract<P, { kind: K }>

/** How a server handles certain kinds of packets. */
interface Handling<P extends QuorumPacket, K extends P["kind"], C> {
  readonly kinds: readonly K[]
  readonly cites: readonly string[]
  effect(draft: ZooKeeperDraft, choice: C, packet: PacketOf<P, K>): void
}

/**
 * A leader handles the next packet of a learner, if it is of these kinds and the learner is in one of these phases. The
 * phase is that of the leader's record of the learner. With `phases: null` the learner needs no record yet.
 */
export const leaderHandles = <K extends FromLearner["kind"]>(
  ensemble: EnsembleSetup,
  name: string,
  {
    kinds,
    cites,
    effect,
    phases,
  }: Handling<FromLearner, K, LeaderAndLearner> & { readonly phases: readonly LearnerHandler["phase"][] | null },
): Action<ZooKeeperState> =>
  action<ZooKeeperState, LeaderAndLearner>(name, {
    kind: "protocol",
    cites,
    choices: leadersAndLearners(ensemble),
    guard: (state, { leader, learner }) => {
      const packet = peekMessage(state.quorumChannels, state.links, serverProcess(learner), serverProcess(leader))
      if (packet === undefined || !isOf(packet, kinds) || !isLeading(state, leader)) return false
      const handler = state.peers[leader]?.learners[learner]
      return phases === null || (handler !== undefined && phases.includes(handler.phase))
    },
    effect: (draft, choice) => {
      const { leader, learner } = choice
      const packet = receive<QuorumPacket>(draft.quorumChannels, serverProcess(learner), serverProcess(leader))
      effect(draft, choice, packet as PacketOf<FromLearner, K>)
    },
  })

/** A learner handles the next packet of its leader, if it is of these kinds and the learner is ready for it. */
export const learnerHandles = <K extends FromLeader["kind"]>(
  ensemble: EnsembleSetup,
  name: string,
  {
    kinds,
    cites,
    effect,
    when,
  }: Handling<FromLeader, K, { server: number }> & { readonly when: (peer: Peer) => boolean },
): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>(name, {
    kind: "protocol",
    cites,
    choices: eachPeer(ensemble),
    guard: (state, { server }) => {
      const packet = nextFromLeader(state, server)
      const peer = state.peers[server]
      return packet !== undefined && isOf(packet, kinds) && peer !== undefined && when(peer)
    },
    effect: (draft, choice) => {
      const leader = peerOf(draft, choice.server).leader ?? 0
      const packet = receive<QuorumPacket>(draft.quorumChannels, serverProcess(leader), serverProcess(choice.server))
      effect(draft, choice, packet as PacketOf<FromLeader, K>)
    },
  })

/**
 * The next packet from a learner's leader, if their connection carries it and the learner reads. It reads nothing
 * between the steps with which it handles NEWLEADER (`isPreparing`).
 */
export function nextFromLeader(state: ZooKeeperView, learner: number): QuorumPacket | undefined {
  const leader = state.peers[learner]?.leader ?? null
  if (leader === null || !isLinked(state, learner, leader) || isPreparing(state.peers[learner])) return undefined
  return peekMessage(state.quorumChannels, state.links, serverProcess(leader), serverProcess(learner))
}

const isOf = (packet: QuorumPacket, kinds: readonly string[]): boolean => kinds.includes(packet.kind)
