import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/state.ts"
import type { PublishedConfig } from "./config.ts"
import { excluding } from "./replica-sets.ts"
import type { LeaderAndIsr, PublishedState, ReplicationChoices } from "./state.ts"

/**
 * The actions of the controller. It is no process of its own here: there are only its writes to ZooKeeper, and the
 * requests that it sends. `quorum` is the leader, ISR and leader epoch that ZooKeeper stores. `requests` holds the
 * LeaderAndIsr request of each leader epoch, which a replica can receive at any later time.
 */
export function controllerActions(
  { maxLeaderEpoch }: PublishedConfig,
  { replicas }: ReplicationChoices,
): readonly Action<PublishedState>[] {
  /** It can elect any member of the ISR at any time, because leaders are also elected to balance load. */
  const electLeader = action<PublishedState, { replica: BrokerId }>("ControllerElectLeader", {
    kind: "protocol",
    cites: ["published.controller-elect-leader", "published.controller-write"],
    choices: replicas.map((replica) => ({ replica })),
    guard: ({ quorum }, { replica }) =>
      quorum.leaderEpoch < maxLeaderEpoch && quorum.leader !== replica && quorum.isr.includes(replica),
    effect: (draft, { replica }) => write(draft, { leader: replica, isr: draft.quorum.isr }),
  })

  /**
   * A broker fails or stops. The specification does not say what the broker does then. It may continue, or return at
   * once.
   */
  const shrinkIsr = action<PublishedState, { replica: BrokerId }>("ControllerShrinkIsr", {
    kind: "fault",
    cites: ["published.controller-shrink-isr", "published.controller-write"],
    choices: replicas.map((replica) => ({ replica })),
    guard: ({ quorum }, { replica }) =>
      quorum.leaderEpoch < maxLeaderEpoch && (quorum.leader === replica || quorum.isr.includes(replica)),
    effect: (draft, { replica }) => write(draft, withoutBroker(draft.quorum, replica)),
  })

  return [electLeader, shrinkIsr]
}

/** A failed leader stays in the ISR if it is the only member. A failed follower always leaves it. */
function withoutBroker({ leader, isr }: LeaderAndIsr, broker: BrokerId): LeaderAndIsr {
  const others = excluding(isr, broker)
  if (leader !== broker) return { leader, isr: others }
  return { leader: null, isr: others.length === 0 ? isr : others }
}

/** Stores the leader and the ISR in a new leader epoch, and sends them to all replicas. */
function write({ quorum, requests }: Draft<PublishedState>, { leader, isr }: LeaderAndIsr): void {
  quorum.leaderEpoch += 1
  quorum.leader = leader
  quorum.isr = [...isr]
  requests[quorum.leaderEpoch] = { leader, isr: [...isr] }
}
