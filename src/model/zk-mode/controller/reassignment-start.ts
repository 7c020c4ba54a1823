import type { Draft } from "immer"
import { isBeingReassigned, reassignTo, targetReplicas } from "../../broker/decisions/reassignment.ts"
import { topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"
import { assignmentOf } from "./assignments.ts"
import { continueReassignments } from "./reassignment.ts"
import { controllerIn, type ReassignmentStep, type ZkController } from "./state.ts"
import { skipsReassignment } from "./topic-deletion.variants.ts"

/**
 * Starts to give a partition other replicas. This replaces a reassignment that is in flight
 * (KafkaController.processApiPartitionReassignment).
 */
export function startReassignment(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  partition: PartitionName,
  target: readonly BrokerId[],
): void {
  const controller = controllerIn(draft, me)
  controller.reassignments[partition] = { kind: "asked", target: [...target] }
  continueReassignments(kafka, draft, me)
}

/** The target replicas of all reassignments that a controller knows. */
export const targetsOf = (controller: ZkController): Record<PartitionName, BrokerId[]> =>
  Object.fromEntries(
    Object.entries(controller.reassignments).map(([partition, step]) => [
      partition,
      step.kind === "asked" ? [...step.target] : targetReplicas(assignmentOf(controller, partition)),
    ]),
  )

/**
 * The reassignments that a new controller continues: those that it finds in ZooKeeper
 * (KafkaController.initializePartitionReassignments). Before KAFKA-5310 it also started those again that it remembered
 * from the last time it was the controller.
 */
export function reassignmentsToResume(
  kafka: ZkKafka,
  controller: Pick<ZkController, "topics">,
  remembered: Readonly<Record<PartitionName, readonly BrokerId[]>> = {},
): Record<PartitionName, Draft<ReassignmentStep>> {
  const resumed = kafka.partitions.flatMap((partition): [PartitionName, Draft<ReassignmentStep>][] => {
    const assignment = assignmentOf(controller, partition)
    const target = remembered[partition]?.length ? remembered[partition] : targetReplicas(assignment)
    const isStored = target.join() === targetReplicas(assignment).join()
    if (!isStored && assignment.replicas.length > 0) return [[partition, { kind: "asked", target: [...target] }]]
    return isBeingReassigned(assignment) ? [[partition, { kind: "deciding" }]] : []
  })
  return Object.fromEntries(resumed)
}

/**
 * A reassignment may wait for a broker that has just started. It is tried again
 * (KafkaController.maybeResumeReassignments). That includes the reassignments of a topic that is being deleted. So its
 * live replicas that are deleted already get a new log without a leader, which nothing deletes. The step `deciding`
 * checks again whether the target replicas are in sync.
 */
export function resumeReassignments(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  started: readonly BrokerId[],
): void {
  for (const partition of Object.keys(controller.reassignments)) {
    if (controller.deletions[topicOf(partition)] && skipsReassignment(kafka)) continue
    if (targetReplicas(assignmentOf(controller, partition)).some((broker) => started.includes(broker)))
      controller.reassignments[partition] = { kind: "deciding" }
  }
}

/**
 * For the properties: records the requested target. `asked` lists the targets in the order of the requests, and `added`
 * has the brokers that they add.
 */
export function recordRequest(
  draft: Draft<ClusterState>,
  controller: Draft<ZkController>,
  partition: PartitionName,
  target: readonly BrokerId[],
): void {
  const topicId = controller.topics[topicOf(partition)]?.topicId ?? 0
  const assignment = assignmentOf(controller, partition)
  forgetAdded(draft, controller, partition, (broker) => assignment.replicas.includes(broker))
  const known = draft.history.reassigned[partition]
  const { asked, added } = known?.topicId === topicId ? known : { asked: [targetReplicas(assignment)], added: [] }
  const { adding } = reassignTo(assignment, target)
  draft.history.reassigned[partition] = { topicId, asked: [...asked, [...target]], added: [...added, ...adding] }
}

/**
 * For the properties: the reassignments that were to add some brokers are over, so they no longer explain that those brokers are
 * in the ISR. ZooKeeper must confirm this, because the controller's view may be outdated.
 */
export function forgetAdded(
  draft: Draft<ClusterState>,
  { epoch }: Pick<ZkController, "epoch">,
  partition: PartitionName,
  isOver: (broker: BrokerId) => boolean,
): void {
  const known = draft.history.reassigned[partition]
  if (!known?.added.some(isOver)) return
  const { controllerEpoch, partitions } = metadataInZooKeeper(draft)
  const stored = partitions.find((one) => one.partition === partition)
  if (stored === undefined || controllerEpoch !== epoch) return
  const { adding = [], isr, replicas } = stored
  const unsettled = [...adding, ...isr.filter((broker) => !replicas.includes(broker))]
  known.added = known.added.filter((broker) => !isOver(broker) || unsettled.includes(broker))
}
