/**
 * What the controller does when ZooKeeper has responded to a write of a reassignment: either of the replica assignment,
 * or of the partition's leader and ISR. It updates its cache, tells the brokers, and moves the reassignment to the step
 * `to` that the write was sent with. A replica is tracked if Kafka's ReplicaStateMachine knows it.
 */
import type { Draft } from "immer"
import { targetReplicas } from "../../broker/decisions/reassignment.ts"
import { replicaName, topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkResult } from "../../zookeeper/index.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { sendPartitionStates } from "./announcements.ts"
import { assignmentOf, isComplete, markFinished, setAssignment, setReassignmentStep } from "./assignments.ts"
import { liveBrokers, replicasOf } from "./context.ts"
import { sendLeaderAndIsr, sendUpdateMetadata } from "./control-requests.ts"
import { releaseDeletions } from "./deletion-state.ts"
import { forgetAdded } from "./reassignment-start.ts"
import {
  type ControllerTask,
  controllerIn,
  type PartitionTransition,
  type ReassignmentStep,
  type StoredPartition,
  type ZkController,
} from "./state.ts"
import { resumeDeletions } from "./topic-deletion.ts"
import { postponeElection, resumeElections } from "./unelected.ts"
import { isTracked, setTracked } from "./untracked-replicas.ts"

/**
 * ZooKeeper has stored an assignment, and the controller takes it over. The last one ends the reassignment, and the
 * topic can be deleted.
 */
export function handleAssignmentWrite(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  { partition, assignment, to }: Extract<ControllerTask, { kind: "assigning" }>,
  [result]: readonly ZkResult[],
): void {
  const controller = draft.controllers[me]
  const topic = controller?.topics[topicOf(partition)]
  if (!controller || !topic) return
  if (!result?.ok || to === null) markFinished(kafka, controller, partition, targetReplicas(assignment))
  if (!result?.ok) {
    setReassignmentStep(controller, partition, null)
    return
  }
  const written = result.results?.at(-1)
  if (written?.ok && written.version !== undefined) topic.version = written.version
  const added = assignment.adding.filter((broker) => !replicasOf(controller, partition).includes(broker))
  const stored = controller.states[partition]
  // Kafka tracks an added replica only if the reassignment has to wait for it. One on a dead broker is noted in
  // `addedWhileDown`, because it gets its state only when the reassignment resumes.
  setTracked(controller, partition, added, stored !== undefined && !isComplete(assignment, stored))
  for (const broker of added.filter((one) => controller.live[one] === undefined))
    controller.addedWhileDown = [...new Set([...(controller.addedWhileDown ?? []), replicaName(broker, partition)])]
  setAssignment(controller, partition, assignment)
  setReassignmentStep(controller, partition, to)
  if (to !== null) {
    // The new replicas could lead a partition that has no live leader, but Kafka holds no election for a reassignment.
    const { leader = null } = stored ?? {}
    if (leader === null || controller.offlineLeaders?.includes(leader))
      postponeElection(kafka, controller, partition, "offline")
    recordAcceptedTarget(draft, partition, topic.topicId, targetReplicas(assignment))
    return
  }
  forgetAdded(draft, controller, partition, (broker) => !assignment.replicas.includes(broker))
  sendUpdateMetadata(draft, me, liveBrokers(controller), [partition])
  if (controller.deletions[topicOf(partition)] === undefined) return
  releaseDeletions(kafka, controller, [topicOf(partition)])
  resumeDeletions(controller)
}

/**
 * For the properties: from now on the partition must have this target, or one that was requested after it. `asked` lists the
 * requested targets, oldest first, so the earlier ones are dropped.
 */
function recordAcceptedTarget(
  draft: Draft<ClusterState>,
  partition: PartitionName,
  topicId: number,
  target: readonly BrokerId[],
): void {
  const reassigned = draft.history.reassigned[partition]
  if (reassigned?.topicId !== topicId) return
  const index = reassigned.asked.findIndex((requested) => requested.join() === target.join())
  reassigned.asked = reassigned.asked.slice(Math.max(0, index))
}

/**
 * Handles the write of a partition state that belongs to a reassignment. Returns false if the node had another version.
 */
export function handleReassignmentWrite(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  { transition, to }: Extract<ControllerTask, { kind: "reassigning" }>,
  [result]: readonly ZkResult[],
): boolean {
  const controller = draft.controllers[me]
  if (!controller || !result?.ok) return false
  const { partition, next, expected } = transition
  const before = controller.states[partition]
  controller.states[partition] = { ...next, isr: [...next.isr], version: (expected ?? -1) + 1 }
  const isAnnounced = isAnnouncedWrite(controller, transition, to)
  setReassignmentStep(controller, partition, to)
  const followers = assignmentOf(controller, partition).adding.filter((broker) => broker !== next.leader)
  if (to.kind === "waiting") setTracked(controller, partition, followers, true)
  if (next.leader !== before?.leader) {
    if (next.leader !== null) resumeElections(controller, (other) => other === partition)
    else postponeElection(kafka, controller, partition, "online")
  }
  if (forgetsRaisedEpoch(kafka.behaviour) && before !== undefined && isOnlyNewEpoch(before, next))
    sendAndForgetEpoch(draft, me, partition, before)
  else if (isAnnounced) sendPartitionStates(draft, me, [partition])
  return true
}

/**
 * Whether the brokers are told of this write. When replicas leave the ISR one by one, the brokers are told only after
 * the last write, and not at all if the topic is being deleted.
 */
function isAnnouncedWrite(
  controller: ZkController,
  { partition, next }: PartitionTransition,
  to: ReassignmentStep,
): boolean {
  if (!("replicas" in to) || controller.reassignments[partition]?.kind !== to.kind) return true
  const { replicas, last = Number.POSITIVE_INFINITY } = to
  const isLast = !replicas.some(
    (broker) => broker > last && next.isr.includes(broker) && isTracked(controller, partition, broker),
  )
  return isLast && controller.deletions[topicOf(partition)] === undefined
}

/**
 * Before KAFKA-9212 only the replicas received the new leader epoch. The controller itself forgot it, so its metadata
 * had the old one.
 */
function sendAndForgetEpoch(
  draft: Draft<ClusterState>,
  me: BrokerId,
  partition: PartitionName,
  before: Draft<StoredPartition>,
): void {
  const controller = controllerIn(draft, me)
  sendLeaderAndIsr(draft, me, liveBrokers(controller), [partition])
  controller.states[partition] = before
  sendUpdateMetadata(draft, me, liveBrokers(controller), [partition])
}

/** Whether the leader epoch is all that changes. */
const isOnlyNewEpoch = (before: Pick<StoredPartition, "leader" | "isr">, next: PartitionTransition["next"]): boolean =>
  before.leader === next.leader && before.isr.length === next.isr.length

/** Older controllers sent the leader epoch of a reassignment only to the replicas. */
const forgetsRaisedEpoch = ({ reassignmentEpoch }: ZkBehaviour): boolean => reassignmentEpoch === "forgotten"
