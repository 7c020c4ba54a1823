/**
 * What the controller on broker `me` does when the ZooKeeper reads that begin an event have returned. It updates its
 * cache from them, and `continueWork` then derives the necessary writes from the cache. The largest event is the
 * failover, in which a new controller fills its empty cache and sends its first requests to the brokers.
 */
import type { Draft } from "immer"
import { lacksTopicIds } from "../../broker/replica/partition-state.ts"
import type { BrokerId, PartitionName, TopicName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import { sendMetadata, sendPartitionStates } from "./announcements.ts"
import { checkCompletion } from "./assignments.ts"
import { updateBrokers } from "./broker-changes.ts"
import { activePartitions, knownPartitions, liveBrokers, replicasOf } from "./context.ts"
import { sendHostedReplicas } from "./control-requests.ts"
import { holdDeletion, holdForReassignments } from "./deletion-state.ts"
import { startTask } from "./event-queue.ts"
import { continueWork } from "./next-work.ts"
import { isGoingOffline, takeBrokersOffline } from "./offline-replicas.ts"
import {
  childrenIn,
  keepDeadMembers,
  type ReadResults,
  registeredBrokers,
  storedTopics,
  updateStates,
  updateTopics,
} from "./read-results.ts"
import { removeFinished, startRequested } from "./reassignment-node.ts"
import { reassignmentsToResume } from "./reassignment-start.ts"
import { planRepetition, transitionsOf } from "./repeated-writes.ts"
import { type ControllerTask, controllerIn, type ZkController } from "./state.ts"
import { hasOfflineReplica, queueDeletions, resumeDeletionsLater } from "./topic-deletion.ts"
import { planTransitions } from "./transitions.ts"
import { updateSettings } from "./unclean-topics.ts"
import { electAfterFailure } from "./unelected.ts"

/**
 * Handles an event, once everything that it needs has been read from ZooKeeper. `found` has the nodes that were read,
 * by path. The event `states` follows writes that ZooKeeper `refused` for their version. A `restoring` task writes
 * topic nodes from the cache, to store a new topic id or to undo an expansion during a deletion.
 */
export function handleReadResult(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  { event, partitions, refused }: Extract<ControllerTask, { kind: "reading" }>,
  found: ReadResults,
): void {
  const controller = controllerIn(draft, me)
  if (event === "finishedReassignments" && removeFinished(kafka, draft, me, found)) return
  // For the event `brokers`, `updateBrokers` takes over the settings, and only if a broker has changed.
  if (event !== "brokers") updateSettings(kafka, controller, found)
  if (event === "failover") {
    const topics = handleFailover(kafka, draft, me, controller, found)
    if (topics.length > 0) {
      startTask(kafka, draft, me, { kind: "restoring", topics })
      return
    }
  } else if (event === "brokers") updateBrokers(kafka, draft, me, found)
  else if (event === "topics") {
    const expanded = updateTopics(kafka, controller, storedTopics(kafka, found))
    if (expanded.length > 0 && !ignoresExpansionInDeletion(kafka)) {
      startTask(kafka, draft, me, { kind: "restoring", topics: expanded })
      return
    }
  } else if (event === "deletions") {
    queueDeletions(kafka, controller, childrenIn(found, paths.deletions))
  } else if (event === "isrChanges") {
    updateStates(controller, partitions, found)
    keepDeadMembers(controller, partitions)
    for (const partition of partitions) checkCompletion(controller, partition)
  } else if (event === "requestedReassignments") startRequested(kafka, draft, controller, found)
  else if (event === "states") {
    const repetition = refused && planRepetition(kafka, controller, refused, found)
    const repeated = repetition ? transitionsOf(repetition).map(({ partition }) => partition) : []
    const others = partitions.filter((partition) => !repeated.includes(partition))
    adoptStates(kafka, draft, me, others, found)
    if (repetition) {
      startTask(kafka, draft, me, repetition)
      return
    }
  }
  continueWork(kafka, draft, me)
}

/** Takes over the stored states after its own writes were refused, and sends out those that need no further change. */
function adoptStates(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  partitions: readonly PartitionName[],
  found: ReadResults,
): void {
  const controller = controllerIn(draft, me)
  updateStates(controller, partitions, found)
  const isChanging = (partition: PartitionName) =>
    planTransitions(kafka, controller).some((needed) => needed.partition === partition)
  sendPartitionStates(
    draft,
    me,
    activePartitions(controller).filter((partition) => partitions.includes(partition) && !isChanging(partition)),
  )
}

/**
 * A new controller takes everything from what it has read, and sends its first requests
 * (KafkaController.onControllerFailover). Returns the topics whose nodes it has to write.
 */
function handleFailover(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  controller: Draft<ZkController>,
  found: ReadResults,
): TopicName[] {
  controller.live = registeredBrokers(kafka, found)
  const dead = kafka.brokers.filter((id) => controller.live[id] === undefined)
  controller.topics = storedTopics(kafka, found)
  const identified = lacksTopicIds(kafka.behaviour) ? [] : giveMissingIds(draft, controller)
  updateStates(controller, kafka.partitions, found)
  bounceLeadersAfterLoss(controller, found)
  for (const topic of childrenIn(found, paths.deletions)) controller.deletions[topic] = null
  if (leavesDeadReplicas(kafka)) controller.leftAlone = dead
  else takeBrokersOffline(kafka, controller, dead, "failover")
  electAfterFailure(controller)
  controller.reassignments = reassignmentsToResume(kafka, controller, draft.brokers[me]?.remembered)
  startRequested(kafka, draft, controller, found)
  sendFirstRequests(kafka, draft, me, controller)
  const queued = Object.keys(controller.deletions)
  for (const topic of queued) if (hasOfflineReplica(controller, topic)) holdDeletion(controller, topic)
  holdForReassignments(kafka, controller, queued)
  if (!leavesPendingDeletions(kafka)) resumeDeletionsLater(controller)
  return identified
}

/**
 * A topic whose node has no id gets a new one, although its replicas may know another (KafkaController.processTopicIds). Returns
 * these topics.
 */
function giveMissingIds(draft: Draft<ClusterState>, { topics }: Draft<ZkController>): TopicName[] {
  const without = Object.keys(topics).filter((topic) => topics[topic]?.hasNoId)
  for (const topic of without) {
    const known = topics[topic]
    if (!known) continue
    draft.counters.topicIds += 1
    known.topicId = draft.counters.topicIds
    delete known.hasNoId
  }
  return without
}

/**
 * A new controller sends all live brokers the list of live brokers, and then the state of every partition to its
 * replicas. The order matters, because a broker follows only leaders that it knows to be alive.
 */
function sendFirstRequests(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  controller: Draft<ZkController>,
): void {
  const isListFirst = !sendsBrokerListLast(kafka)
  if (isListFirst) sendMetadata(kafka, draft, me, liveBrokers(controller))
  sendHostedReplicas(kafka, draft, me, liveBrokers(controller))
  const hasOnlineReplica = (partition: PartitionName): boolean =>
    replicasOf(controller, partition).some((broker) => !isGoingOffline(controller, partition, broker))
  if (!controller.failsReplicaChanges)
    sendPartitionStates(draft, me, knownPartitions(controller).filter(hasOnlineReplica))
  if (!isListFirst && planTransitions(kafka, controller).length === 0)
    sendMetadata(kafka, draft, me, liveBrokers(controller))
}

/**
 * A fix that no release has: a new controller cannot tell whether a leader has lost records in its current epoch. So it treats each
 * leader that has ever reported a loss as restarted, which bumps the epoch before that broker gets any request.
 */
function bounceLeadersAfterLoss({ states, live, starting }: Draft<ZkController>, found: ReadResults): void {
  for (const { leader } of Object.values(states)) {
    if (leader === null) continue
    const registration = found.get(paths.brokerId(leader))
    if (registration?.czxid === undefined || !Object.hasOwn(registration.data as object, "mayLackRecords")) continue
    starting[leader] = registration.czxid
    delete live[leader]
  }
}

/** Before KAFKA-3143 a new controller left replicas alone whose brokers were dead at its election. */
const leavesDeadReplicas = ({ behaviour }: ZkKafka): boolean => behaviour.failoverReplicas === "kept"

/** Before KAFKA-4443 the list of live brokers came last, at the latest with the results of elections. */
const sendsBrokerListLast = ({ behaviour }: ZkKafka): boolean => behaviour.failoverRequests === "leaderAndIsrFirst"

/** Before KAFKA-1681 a new controller did not continue to delete topics. */
const leavesPendingDeletions = ({ behaviour }: ZkKafka): boolean => behaviour.pendingDeletions === "left"

/** Before 2.0 (KAFKA-6612), partitions that were added to a topic during its deletion stayed in its node. */
const ignoresExpansionInDeletion = ({ behaviour }: ZkKafka): boolean => behaviour.expansionInDeletion === "ignored"
