/**
 * When a broker stands for election. Kafka does so once for each registration, and once for each deletion of /controller that its
 * watch reports (the event Reelect). Finding the node absent is not enough.
 *
 * A watch fires once. So a broker misses a deletion that comes after the event for the node's creation, and before it has read the
 * node again. The winner of an election reads it again only after its failover.
 */

import type { Draft } from "immer"
import type { BrokerId } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"

/** The broker's next read of /controller may lead to an election. */
export function queueElection(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const broker = draft.brokers[me]
  if (broker && !standsWheneverAbsent(kafka)) broker.candidacy = "queued"
}

/**
 * The model sets the watch again at once. Kafka has none while the last event for the node waits in the controller's queue, so a
 * deletion in that time does not count.
 */
export function handleControllerDeletion(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = draft.controllers[me]
  if (!controller?.isInFailover && !controller?.queue.includes("controllerChange")) queueElection(kafka, draft, me)
}

/**
 * The broker has found no /controller. Returns whether it stands for the next epoch. After a lost response it repeats
 * its attempt, which fails if another broker has been elected meanwhile. `candidacy` is `queued` while an election is
 * due, and then the controller epoch that the broker stands for.
 */
export function decideToStand(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, epoch: number): boolean {
  const broker = draft.brokers[me]
  if (!broker || standsWheneverAbsent(kafka)) return true
  const stands = broker.candidacy === "queued" || broker.candidacy === epoch
  if (stands) broker.candidacy = epoch
  else delete broker.candidacy
  return stands
}

/** Ends any candidacy, or only the attempt in `epoch`. The result of an attempt leaves a later election queued. */
export function endCandidacy(draft: Draft<ClusterState>, me: BrokerId, epoch?: number): void {
  const broker = draft.brokers[me]
  if (broker?.candidacy !== undefined && (epoch === undefined || broker.candidacy === epoch)) delete broker.candidacy
}

/** Before 1.1 (KAFKA-5642), the client library read the node after each event, and reported a deletion if it was absent. */
export const standsWheneverAbsent = ({ behaviour }: ZkKafka): boolean => behaviour.candidacy === "whenAbsent"
