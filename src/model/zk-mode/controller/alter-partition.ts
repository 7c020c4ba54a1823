/**
 * How the controller in the ZooKeeper mode handles AlterPartition. It checks the request against its cached state,
 * writes the new ISR to ZooKeeper on condition that the node's version is the leader's partition epoch, and responds
 * when that write returns. `me` is the broker on which the controller runs, and a task is the batch of ZooKeeper
 * requests that it waits for.
 *
 * If the connection breaks after ZooKeeper has made the write, the controller repeats the write and gets a version
 * conflict. It then rejects a change that is in fact stored, which `unseenWrites` remembers.
 */
import type { Draft } from "immer"
import type { AlterPartitionError, ControllerMessage, IsrChange } from "../../broker/messages.ts"
import { brokerProcess, topicOf } from "../../broker/names.ts"
import { type AlterPartitionResult, isSameIsr } from "../../broker/replica/isr-change.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import { send } from "../../network/channels.ts"
import type { ZkResult } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import {
  acceptsInactiveMembers,
  checksEpochFirst,
  ignoresTopicIds,
  insistsOnOwnEpochs,
  leavesVersionToZooKeeper,
  mismatchOfEpochs,
  overlooksLaterController,
  readsAfterConflict,
} from "./alter-partition.variants.ts"
import { checkCompletion, overlookCompletion } from "./assignments.ts"
import { isEligible, liveBrokers } from "./context.ts"
import { sendUpdateMetadata } from "./control-requests.ts"
import { startTask } from "./event-queue.ts"
import { keepDeadMembers, readResults, updateStates } from "./read-results.ts"
import { controllerIn, type ReceivedAlterPartition, type StoredPartition, type ZkController } from "./state.ts"
import { writesUnfenced } from "./zookeeper-operations.ts"

/**
 * Checks a leader's request for a new ISR. Returns the response, or null if the controller must first write the ISR to
 * ZooKeeper. The request must build on the current state of the partition, and all members must be eligible. A request for the
 * ISR that is stored already succeeds, so a leader can repeat a request whose response was lost.
 * Source: KafkaController.processAlterPartition.
 */
function checkIsrChange(
  kafka: ZkKafka,
  controller: ZkController | null,
  request: ReceivedAlterPartition,
): AlterPartitionResult | null {
  const { broker, brokerEpoch, partition, change } = request
  if (controller === null) return { error: "NOT_CONTROLLER" }
  if (controller.live[broker] !== brokerEpoch) return { error: "STALE_BROKER_EPOCH" }
  const topic = controller.topics[topicOf(partition)]
  if (!ignoresTopicIds(kafka) && topic?.topicId !== change.topicId) return { error: "UNKNOWN_TOPIC_ID" }
  const stored = controller.states[partition]
  if (stored === undefined) return { error: "UNKNOWN_TOPIC_OR_PARTITION" }
  // ZooKeeper would reject the write: the controller has missed that its last one succeeded.
  if (controller.unseenWrites?.[partition] === change.partitionEpoch) return { error: "INVALID_UPDATE_VERSION" }

  const { leaderEpoch, partitionEpoch } = change
  // Only a later controller can have given the leader newer epochs.
  const isAhead = partitionEpoch > stored.version || leaderEpoch > stored.leaderEpoch
  if (isAhead && !overlooksLaterController(kafka)) return { error: "NOT_CONTROLLER" }
  if (leaderEpoch < stored.leaderEpoch) return { error: "FENCED_LEADER_EPOCH" }
  if (insistsOnOwnEpochs(kafka, stored, change, isAhead)) return mismatchOfEpochs(stored, change)
  if (isStored(stored, broker, change)) return success(stored)
  if (partitionEpoch < stored.version && !leavesVersionToZooKeeper(kafka)) return { error: "INVALID_UPDATE_VERSION" }

  return hasEligibleMembers(kafka, controller, stored, change) ? null : { error: "INELIGIBLE_REPLICA" }
}

/** A leader asks for a new ISR. The controller rejects, responds from what it knows, or writes the ISR to ZooKeeper. */
export function alterPartition(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ReceivedAlterPartition,
): void {
  const result = checkIsrChange(kafka, draft.controllers[me] ?? null, request)
  if (result === null) startTask(kafka, draft, me, { kind: "altering", asked: request })
  else respond(kafka, draft, me, request, result)
}

/**
 * Handles a request like `alterPartition`, except that any write to ZooKeeper fails with an error that the controller does not
 * expect.
 */
export function failAlterPartition(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ReceivedAlterPartition,
): void {
  const result = checkIsrChange(kafka, draft.controllers[me] ?? null, request)
  respond(kafka, draft, me, request, result ?? { error: "UNKNOWN_SERVER_ERROR" })
}

/** The write of a new ISR was fenced, or its session has ended (KafkaController.processAlterPartition). */
export function abortAlterPartition(draft: Draft<ClusterState>, me: BrokerId, request: ReceivedAlterPartition): void {
  sendResponse(draft, me, request, { error: "UNKNOWN_SERVER_ERROR" })
}

function respond(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ReceivedAlterPartition,
  result: AlterPartitionResult,
): void {
  if (checksEpochFirst(kafka, result)) startTask(kafka, draft, me, { kind: "confirming", asked: request })
  else sendResponse(draft, me, request, result)
}

/** ZooKeeper has confirmed the controller's epoch (`checksEpochFirst`), so the rejection stands. */
export function handleEpochCheck(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ReceivedAlterPartition,
): void {
  const result = checkIsrChange(kafka, draft.controllers[me] ?? null, request)
  sendResponse(draft, me, request, result ?? { error: "UNKNOWN_SERVER_ERROR" })
}

/**
 * Whether the ISR that a leader asks for is stored already, in whatever version
 * (LeaderAndIsr.equalsAllowStalePartitionEpoch).
 */
const isStored = (stored: StoredPartition, leader: BrokerId, { leaderEpoch, isr }: IsrChange): boolean =>
  stored.leader === leader && stored.leaderEpoch === leaderEpoch && isSameIsr(stored.isr, isr)

const success = ({ leaderEpoch, version, isr }: StoredPartition): AlterPartitionResult => ({
  leaderEpoch,
  partitionEpoch: version,
  isr: [...isr],
})

/** Whether all members of a new ISR are alive and not shutting down, and no added one has restarted since it fetched. */
function hasEligibleMembers(
  kafka: ZkKafka,
  controller: ZkController,
  stored: StoredPartition,
  { isr, brokerEpochs = {} }: IsrChange,
): boolean {
  const added = isr.filter((member) => !stored.isr.includes(member))
  if (added.some((member) => brokerEpochs[member] !== undefined && brokerEpochs[member] !== controller.live[member]))
    return false
  return acceptsInactiveMembers(kafka) || isr.every((member) => isEligible(controller, member))
}

/**
 * Handles ZooKeeper's response to the write of an ISR. If the node has another version than expected, it may hold this very
 * write, whose response was lost with the connection. Kafka rejects the request all the same. Returns `goesOn` if it has started
 * another task, and `done` if the leader has its response. A failure at the path of a member's registration comes from an
 * unreleased fix, which checks in the same write that no added member has restarted.
 */
export function handleAlterPartitionWrite(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ReceivedAlterPartition,
  [result]: readonly ZkResult[],
): "done" | "goesOn" {
  const controller = controllerIn(draft, me)
  const { broker, partition, change } = request
  const { leaderEpoch, partitionEpoch, isr } = change
  const { epoch: controllerEpoch } = controller
  const stored = { leader: broker, leaderEpoch, isr: [...isr], controllerEpoch, version: partitionEpoch + 1 }
  if (result?.ok) {
    controller.states[partition] = stored
    keepDeadMembers(controller, [partition])
    checkCompletion(controller, partition)
    sendResponse(draft, me, request, success(stored))
  } else if (isr.some((member) => result?.path === paths.brokerId(member))) {
    sendResponse(draft, me, request, { error: "INELIGIBLE_REPLICA" })
  } else if (readsAfterConflict(kafka)) {
    startTask(kafka, draft, me, { kind: "comparing", asked: request })
    return "goesOn"
  } else {
    if (isOwnWrite(kafka, controller, request)) missOwnWrite(kafka, controller, partition, stored)
    sendResponse(draft, me, request, { error: "INVALID_UPDATE_VERSION" })
  }
  return "done"
}

/**
 * Whether a rejected write had succeeded before. Only the controller and the leader change a state, and the write has
 * checked that there is no other controller.
 */
const isOwnWrite = (
  kafka: ZkKafka,
  { states }: Draft<ZkController>,
  { partition, change }: ReceivedAlterPartition,
): boolean => !writesUnfenced(kafka) && states[partition]?.version === change.partitionEpoch

/**
 * The controller mistakes its own write for that of another process. It keeps comparing requests with the old version,
 * which `unseenWrites` holds. It reads ZooKeeper before it changes the state itself, so `states` has what is stored. It
 * checks whether a reassignment is complete only after a request that has succeeded.
 */
function missOwnWrite(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  partition: PartitionName,
  stored: Draft<StoredPartition>,
): void {
  controller.unseenWrites = { ...controller.unseenWrites, [partition]: stored.version - 1 }
  controller.states[partition] = stored
  keepDeadMembers(controller, [partition])
  overlookCompletion(kafka, controller, partition)
}

/** The errors with which Kafka responds without sending the partition's metadata afterwards. */
const earlyErrors: readonly AlterPartitionError[] = ["STALE_BROKER_EPOCH", "UNKNOWN_TOPIC_ID", "UNKNOWN_SERVER_ERROR"]

function sendResponse(
  draft: Draft<ClusterState>,
  me: BrokerId,
  { broker, brokerEpoch, partition }: ReceivedAlterPartition,
  result: AlterPartitionResult,
): void {
  const controller = draft.controllers[me]
  // Kafka sends the partition's metadata after each request that it has looked at. That is news only for a deleted topic, or if the
  // controller could not send it with the states of the replicas.
  const isNews = controller?.deletions[topicOf(partition)] !== undefined || controller?.failsReplicaChanges === true
  if (controller && isNews && !("error" in result && earlyErrors.includes(result.error)))
    sendUpdateMetadata(draft, me, liveBrokers(controller), [partition])
  const response: ControllerMessage = { kind: "AlterPartitionResponse", brokerEpoch, partition, result }
  send(draft.controllerRequestChannels, brokerProcess(me), brokerProcess(broker), response as Draft<ControllerMessage>)
}

/**
 * Handles the read that `readsAfterConflict` starts. If the node holds what the leader asked for, the write had succeeded. If not, the request is
 * handled again.
 */
export function handleAlterPartitionRead(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ReceivedAlterPartition,
  results: readonly ZkResult[],
): "done" | "goesOn" {
  const controller = controllerIn(draft, me)
  controller.task = null
  updateStates(controller, [request.partition], readResults(results))
  const stored = controller.states[request.partition]
  if (stored && isStored(stored, request.broker, request.change)) sendResponse(draft, me, request, success(stored))
  else alterPartition(kafka, draft, me, request)
  return controller.task === null ? "done" : "goesOn"
}
