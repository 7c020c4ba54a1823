/** Takes replicas offline: each leaves its ISR, and a leader among them stops leading (ReplicaStateMachine, OfflineReplica). */

import type { Draft } from "immer"
import { replicaName, topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName, ReplicaName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { sendPartitionStates } from "./announcements.ts"
import { activePartitions, replicasOf } from "./context.ts"
import { controllerIn, type PartitionTransition, type ZkController } from "./state.ts"
import { informsOnlyLeader } from "./task-results.variants.ts"
import { isElection, planTransitions, stateInNewEpoch, withoutReplicas } from "./transitions.ts"
import { isTracked } from "./untracked-replicas.ts"

/**
 * Takes the replicas of dead brokers offline. After a failure the elections come first, and topics that are being deleted are
 * left out (KafkaController.onReplicasBecomeOffline). A new controller begins with the replicas, and includes those topics
 * (ReplicaStateMachine.startup). The replicas of all other topics are listed here only with `removesReplicasOneByOne`. Without
 * that setting, `planTransitions` removes them from their ISRs in one write.
 */
export function takeBrokersOffline(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  brokers: readonly BrokerId[],
  at: "failure" | "failover",
): void {
  const isTaken = (partition: PartitionName): boolean =>
    controller.deletions[topicOf(partition)] === undefined
      ? kafka.behaviour.removesReplicasOneByOne === true
      : at === "failover"
  const replicas = Object.keys(controller.states)
    .filter(isTaken)
    .flatMap((partition) =>
      replicasOf(controller, partition)
        .filter((id) => brokers.includes(id))
        .map((id) => replicaName(id, partition)),
    )
  takeReplicasOffline(kafka, controller, replicas, at === "failure")
}

/**
 * Only notes the work in `goingOffline`, which `takeTransitions` then turns into writes: the `replicas`, the `brokers`
 * whose turn is still to come, and whether elections come first.
 */
export function takeReplicasOffline(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  replicas: readonly ReplicaName[],
  electsFirst = false,
): void {
  const brokers = kafka.brokers.filter((broker) => replicas.some((replica) => replica.startsWith(`${broker}/`)))
  if (brokers.length > 0 && !controller.failsReplicaChanges)
    controller.goingOffline = { brokers, electsFirst, replicas: replicas.toSorted() }
}

/**
 * The partition states to write next, or none. While replicas are going offline, these are any elections that come
 * first, and then the ISR removals of the next brokers, which are taken off the list. When no broker is left, the new
 * states are announced, and the usual planning resumes.
 */
export function takeTransitions(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): PartitionTransition[] {
  const controller = controllerIn(draft, me)
  const { goingOffline } = controller
  if (!goingOffline) return planTransitions(kafka, controller)
  if (goingOffline.electsFirst) {
    const elections = planTransitions(kafka, controller).filter((one) => isElection(controller, one))
    if (elections.length > 0) return elections
  }
  const brokers = goingOffline.brokers.splice(0, kafka.behaviour.removesReplicasOneByOne ? 1 : kafka.brokers.length)
  if (brokers.length === 0) announceRemovals(kafka, draft, me)
  const removals = kafka.partitions.flatMap((partition) => planRemoval(kafka, controller, partition, brokers))
  return removals.length > 0 ? removals : takeTransitions(kafka, draft, me)
}

export const isGoingOffline = ({ goingOffline }: ZkController, partition: PartitionName, broker: BrokerId): boolean =>
  goingOffline?.replicas.includes(replicaName(broker, partition)) === true

/** The leader epoch rises even if the replica is the last member of the ISR, and stays (ReplicaStateMachine.removeReplicasFromIsr). */
function planRemoval(
  kafka: ZkKafka,
  controller: ZkController,
  partition: PartitionName,
  brokers: readonly BrokerId[],
): PartitionTransition[] {
  const stored = controller.states[partition]
  if (!stored || stored.controllerEpoch > controller.epoch) return []
  const leaving = brokers.filter(
    (broker) =>
      stored.isr.includes(broker) &&
      isGoingOffline(controller, partition, broker) &&
      isTracked(controller, partition, broker),
  )
  if (leaving.length === 0) return []
  const next = stateInNewEpoch(kafka, controller, stored, withoutReplicas(stored, leaving))
  return [{ partition, next, expected: stored.version }]
}

/** After the last write, the other replicas get the state of each partition, whether or not it has changed. */
function announceRemovals(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = controllerIn(draft, me)
  const partitions = activePartitions(controller).filter((partition) =>
    replicasOf(controller, partition).some(
      (broker) => isGoingOffline(controller, partition, broker) && isTracked(controller, partition, broker),
    ),
  )
  delete controller.goingOffline
  const isLeader = (broker: BrokerId, partition: PartitionName): boolean =>
    controller.states[partition]?.leader === broker
  sendPartitionStates(draft, me, partitions, informsOnlyLeader(kafka) ? isLeader : undefined)
}
