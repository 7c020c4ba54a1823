// For the properties: records the unclean elections that unclean.leader.election.enable allows.
//
// An election counts only if Kafka's own condition for it holds, whatever the rule that chose the winner.
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { recordUncleanElection } from "../../broker/fault-history.ts"
import { topicOf } from "../../broker/names.ts"
import type { ZkKafka } from "../kafka.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"
import { isEligible, viewForPartition } from "./context.ts"
import type { PartitionTransition, ZkController } from "./state.ts"
import { isUncleanAllowed } from "./transitions.ts"

/** Call it when a controller starts to store the transitions that it has planned. */
export function recordAutomaticElections(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  controller: ZkController,
  transitions: readonly PartitionTransition[],
): void {
  for (const { partition, next } of transitions) {
    const { leader, leaderEpoch } = next
    const isr = controller.states[partition]?.isr
    if (leader === null || isr === undefined || isr.includes(leader)) continue
    const known = viewForPartition(controller, partition)
    const hasLeader = known.live[known.states[partition]?.leader ?? -1] !== undefined
    const isLastResort = !hasLeader && !isr.some((broker) => isEligible(known, broker)) && isEligible(known, leader)
    if (kafka.isServed || !isLastResort || !isUncleanAllowed(kafka, known, partition)) continue
    const { topicId = 0 } = metadataInZooKeeper(current(draft)).topics[topicOf(partition)] ?? {}
    recordUncleanElection(kafka, draft, { topicId, partition }, { leader, leaderEpoch }, "automaticUncleanElection")
  }
}
