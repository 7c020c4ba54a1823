/**
 * What the controller on broker `me` does with ZooKeeper's response to its task, the batch of requests that it was
 * waiting for. A write can end in three ways. If it succeeded, the controller updates its cache and tells the brokers.
 * If a partition state had another version, it reads that state again. If the check of the controller epoch failed, the
 * write was fenced: another controller has been elected.
 */
import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkResult } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import {
  abortAlterPartition,
  handleAlterPartitionRead,
  handleAlterPartitionWrite,
  handleEpochCheck,
} from "./alter-partition.ts"
import { sendPartitionStates } from "./announcements.ts"
import { overlookCompletion } from "./assignments.ts"
import { isEligible } from "./context.ts"
import { endShutdown } from "./controlled-shutdown.ts"
import { enqueue, failsAt } from "./event-queue.ts"
import { handleReadResult } from "./event-results.ts"
import { continueWork } from "./next-work.ts"
import { readResults } from "./read-results.ts"
import { handleAssignmentWrite, handleReassignmentWrite } from "./reassignment-results.ts"
import { readRefused } from "./repeated-writes.ts"
import type { ControllerTask, PartitionTransition, ReceivedAlterPartition, ZkController } from "./state.ts"
import {
  keepUnsentRequests,
  leavesStoppingLeaderUninformed,
  partitionsForLeaderOnly,
  recognisesOwnCreation,
} from "./task-results.variants.ts"
import { forgetTopic } from "./topic-removal.ts"
import { isElection } from "./transitions.ts"
import { resumeElections, setOfflineLeaders } from "./unelected.ts"
import { writesUnfenced } from "./zookeeper-operations.ts"

/**
 * Handles ZooKeeper's response to the current task. Returns false if it shows that another controller has been elected.
 */
export function handleTaskResult(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  results: readonly ZkResult[],
): boolean {
  const task = draft.controllers[me]?.task
  // After a session expiry the broker resigns anyway, when it handles that event.
  if (!task || results.some((result) => !result.ok && result.error === "SessionExpired")) return true
  if (task.kind === "reading") {
    if (failsAt(kafka, draft, me, task.event)) continueWork(kafka, draft, me)
    else handleReadResult(kafka, draft, me, task, readResults(results))
    return true
  }
  if (task.kind === "comparing") {
    const isDone = handleAlterPartitionRead(kafka, draft, me, task.asked as ReceivedAlterPartition, results) === "done"
    if (isDone) continueWork(kafka, draft, me)
    return true
  }
  if (!writesUnfenced(kafka) && results.some(isFenced)) {
    keepUnsentRequests(kafka, draft, me)
    return survivesFencing(kafka, draft, me, task)
  }
  if (task.kind === "writing") handleStateWrites(kafka, draft, me, task, results)
  else if (task.kind === "altering") {
    const isDone = handleAlterPartitionWrite(kafka, draft, me, task.asked as ReceivedAlterPartition, results) === "done"
    if (isDone) continueWork(kafka, draft, me)
  } else if (task.kind === "confirming") {
    handleEpochCheck(kafka, draft, me, task.asked as ReceivedAlterPartition)
    continueWork(kafka, draft, me)
  } else if (task.kind === "restoring") continueWork(kafka, draft, me)
  else if (task.kind === "endingFailover") {
    delete draft.controllers[me]?.isInFailover
    continueWork(kafka, draft, me)
  } else if (task.kind === "listing") {
    // The task has deleted /admin/reassign_partitions. Reading it again sets the watch for the next request.
    if (Object.keys(task.remaining).length === 0) enqueue(kafka, draft, me, "requestedReassignments")
    continueWork(kafka, draft, me)
  } else if (task.kind === "deleting") {
    forgetTopic(kafka, draft, me, task.topic)
    continueWork(kafka, draft, me)
  } else handleReassignmentResult(kafka, draft, me, task, results)
  return true
}

/**
 * Kafka catches a fenced write in AlterPartition and in a controlled shutdown, and responds with an error. The
 * controller then stays active until it handles the change of /controller. In any other event it resigns. Returns
 * whether it stays active.
 */
function survivesFencing(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, task: ControllerTask): boolean {
  if (task.kind === "altering") abortAlterPartition(draft, me, task.asked)
  else if (draft.controllers[me]?.leaving) endShutdown(draft, me, true)
  else return false
  continueWork(kafka, draft, me)
  return true
}

/** Whether a write failed because the controller epoch, which every write checks first, has changed. */
const isFenced = (result: ZkResult): boolean => !result.ok && result.index === 0 && result.error === "BadVersion"

/**
 * A reassignment continues from the state that is stored now. If another process has written the state, the controller
 * reads it again.
 */
function handleReassignmentResult(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  task: Extract<ControllerTask, { kind: "assigning" | "reassigning" }>,
  results: readonly ZkResult[],
): void {
  if (task.kind === "assigning") handleAssignmentWrite(kafka, draft, me, task, results)
  else if (!handleReassignmentWrite(kafka, draft, me, task, results)) {
    readRefused(kafka, draft, me, task, [task.transition.partition])
    return
  }
  continueWork(kafka, draft, me)
}

/**
 * Sends out the partition states that were written. States that another process has written in the meantime are read
 * again. A broker that is shutting down does not receive the state in which it has left the ISR as a follower
 * (ReplicaStateMachine.doHandleStateChanges). Replicas that are going offline are announced after the last of their writes.
 */
function handleStateWrites(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  task: Draft<Extract<ControllerTask, { kind: "writing" }>>,
  results: readonly ZkResult[],
): void {
  const { transitions, isPreferred } = task
  const controller = draft.controllers[me]
  if (!controller) return
  // These lists decide who gets LeaderAndIsr. They compare old and new states, so they are built before the cache
  // changes.
  const leaving = controller.leaving?.broker
  const isUninformed = leavesStoppingLeaderUninformed(kafka)
  const hasLeftIsr = partitionsLeftBy(controller, transitions, leaving)
  const isForLeaderOnly = partitionsForLeaderOnly(kafka, controller, transitions)
  const written = transitions.filter((_, index) => results[index]?.ok)
  const announced = controller.goingOffline ? written.filter((one) => isElection(controller, one)) : written
  const isForEligibleOnly = announced
    .filter((one) => !isPreferred && skipsStoppingBrokers(controller, one))
    .map((one) => one.partition)
  const refused = withoutRepeated(
    kafka,
    controller,
    transitions.filter((_, index) => !results[index]?.ok),
  )
  for (const { partition, next, expected } of written) {
    controller.states[partition] = { ...next, version: expected === null ? 0 : expected + 1 }
    if (next.leader !== null) resumeElections(controller, (other) => other === partition)
    overlookCompletion(kafka, controller, partition)
  }
  setOfflineLeaders(controller, controller.offlineLeaders?.filter((broker) => !isEligible(controller, broker)) ?? [])
  sendPartitionStates(
    draft,
    me,
    announced.map(({ partition }) => partition),
    (broker, partition) =>
      !(broker === leaving && (isUninformed || hasLeftIsr.includes(partition))) &&
      !(controller.shuttingDown.includes(broker) && isForEligibleOnly.includes(partition)) &&
      (!isForLeaderOnly.includes(partition) || controller.states[partition]?.leader === broker),
  )
  if (refused.length > 0) readRefused(kafka, draft, me, task, refused)
  else continueWork(kafka, draft, me)
}

/**
 * A broker that is shutting down does not learn of an election for a partition that had no leader, even if it is the leader that
 * was replaced (Election.leaderForOffline). It does learn the state when a dead replica leaves the ISR in the same write.
 */
function skipsStoppingBrokers(controller: ZkController, transition: PartitionTransition): boolean {
  if (controller.shuttingDown.length === 0 || controller.leaving || !isElection(controller, transition)) return false
  const { leader = null, isr = [] } = controller.states[transition.partition] ?? {}
  return controller.goingOffline !== undefined || leader === null || isr.every((broker) => broker in controller.live)
}

/**
 * The partitions to read again after their writes were rejected. A controller that creates a state for the second time
 * treats the refusal as a failure (PartitionStateMachine.initializeLeaderAndIsrForPartitions).
 */
function withoutRepeated(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  refused: readonly Draft<PartitionTransition>[],
): PartitionName[] {
  const isNew = ({ expected }: Draft<PartitionTransition>) => !recognisesOwnCreation(kafka) && expected === null
  const given = refused.filter(isNew).map(({ partition }) => partition)
  if (given.length > 0) controller.notCreated = [...(controller.notCreated ?? []), ...given]
  return refused.filter((one) => !isNew(one)).map(({ partition }) => partition)
}

/** The partitions whose ISR a broker leaves as a follower, or would leave if it were not the last member. */
const partitionsLeftBy = (
  { states }: Draft<ZkController>,
  transitions: readonly Draft<PartitionTransition>[],
  broker: BrokerId | undefined,
): PartitionName[] =>
  transitions
    .filter(
      ({ partition, next }) =>
        broker !== undefined &&
        states[partition]?.leader !== broker &&
        (next.leader === null || !next.isr.includes(broker)),
    )
    .map(({ partition }) => partition)
