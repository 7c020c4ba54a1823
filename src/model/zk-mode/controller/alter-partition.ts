import type { Draft } from "immer"
import type { ControllerMessage, IsrChange } from "../../broker/messages.ts"
import { brokerProcess, topicOf } from "../../broker/names.ts"
import { isSameIsr } from "../../broker/replica/isr-change.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import { send } from "../../network/channels.ts"
import type { Result } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { isEligible } from "./context.ts"
import { startTask } from "./event-queue.ts"
import { keepDeadMembers, readResults, updateStates } from "./read-results.ts"
import type { AlterPartitionRequest, Controller, StoredPartition } from "./state.ts"

type AlterPartitionResult = Extract<ControllerMessage, { kind: "AlterPartitionResponse" }>["result"]

/**
 * A leader asks for a new ISR. The controller refuses, answers from what it knows, or writes the ISR to ZooKeeper
 * (KafkaController.processAlterPartition).
 */
export function alterPartition(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: AlterPartitionRequest,
): void {
  const result = resultWithoutWrite(kafka, draft.controllers[me] ?? null, request)
  if (result !== null) answer(draft, me, request, result)
  else startTask(kafka, draft, me, { kind: "altering", asked: request })
}

/** The same, but ZooKeeper refuses the write with an error that the controller does not expect. */
export function failAlterPartition(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: AlterPartitionRequest,
): void {
  const result = resultWithoutWrite(kafka, draft.controllers[me] ?? null, request)
  answer(draft, me, request, result ?? { error: "UNKNOWN_SERVER_ERROR" })
}

/** The result that needs no write, or null if the controller has to write. */
function resultWithoutWrite(
  kafka: ZkKafka,
  controller: Controller | null,
  request: AlterPartitionRequest,
): AlterPartitionResult | null {
  const { broker, brokerEpoch, partition, change } = request
  if (controller === null) return { error: "NOT_CONTROLLER" }
  if (controller.live[broker] !== brokerEpoch) return { error: "STALE_BROKER_EPOCH" }
  const topic = controller.topics[topicOf(partition)]
  if (kafka.behaviour.topicIds === "on" && topic?.topicId !== change.topicId) return { error: "UNKNOWN_TOPIC_ID" }
  const stored = controller.states[partition]
  if (stored === undefined) return { error: "UNKNOWN_TOPIC_OR_PARTITION" }
  if (controller.unseenWrites?.[partition] === change.partitionEpoch) return { error: "INVALID_UPDATE_VERSION" }
  return (
    resultOfEpochs(kafka, stored, broker, change) ??
    (hasEligibleMembers(kafka, controller, change) ? null : { error: "INELIGIBLE_REPLICA" })
  )
}

/**
 * Compares the epochs in the request with the controller's. They show whose knowledge is older, and whether the change
 * is stored already. Null if the change can be written.
 */
function resultOfEpochs(
  { behaviour }: ZkKafka,
  stored: StoredPartition,
  leader: BrokerId,
  change: IsrChange,
): AlterPartitionResult | null {
  const { alterPartitionAhead, alterPartitionBehind } = behaviour
  const { leaderEpoch, partitionEpoch } = change
  if (partitionEpoch > stored.version || leaderEpoch > stored.leaderEpoch)
    return alterPartitionAhead === "notController"
      ? { error: "NOT_CONTROLLER" }
      : oldResultForNewerLeader(alterPartitionAhead, stored, leader, change)
  if (leaderEpoch < stored.leaderEpoch) return { error: "FENCED_LEADER_EPOCH" }
  const isBehind = partitionEpoch < stored.version
  if (isBehind && alterPartitionBehind === "refused") return { error: "INVALID_UPDATE_VERSION" }
  if (isStored(stored, leader, change)) return success(stored)
  const isWrittenAnyway = alterPartitionAhead === "written"
  return isBehind && !isWrittenAnyway ? { error: "INVALID_UPDATE_VERSION" } : null
}

/**
 * A later controller has informed the leader, so its epochs are newer than this controller's. Before KAFKA-14154 the
 * controller did not conclude that it had been replaced. It either let ZooKeeper refuse the write (`written`), or took
 * its own state for the newest.
 */
function oldResultForNewerLeader(
  answer: "authoritative" | "written",
  stored: StoredPartition,
  leader: BrokerId,
  change: IsrChange,
): AlterPartitionResult | null {
  if (change.leaderEpoch < stored.leaderEpoch) return { error: "FENCED_LEADER_EPOCH" }
  if (answer === "written") return isStored(stored, leader, change) ? success(stored) : null
  return { error: change.leaderEpoch > stored.leaderEpoch ? "FENCED_LEADER_EPOCH" : "INVALID_UPDATE_VERSION" }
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

/**
 * Whether all members of a new ISR are alive and not shutting down (KIP-841). If the leader sends their broker epochs,
 * they must also be the current ones (KIP-903).
 */
function hasEligibleMembers(kafka: ZkKafka, controller: Controller, { isr, brokerEpochs = {} }: IsrChange): boolean {
  if (isr.some((member) => brokerEpochs[member] !== undefined && brokerEpochs[member] !== controller.live[member]))
    return false
  return kafka.behaviour.ineligibleReplicas === "accepted" || isr.every((member) => isEligible(controller, member))
}

/**
 * Handles ZooKeeper's response to the write of an ISR. If the node has another version than expected, it may hold this
 * very write, whose response was lost with the connection. Kafka refuses the request all the same.
 */
export function handleAlterPartitionWrite(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: AlterPartitionRequest,
  [result]: readonly Result[],
): "done" | "goesOn" {
  const controller = draft.controllers[me]
  if (!controller) return "done"
  const { broker, partition, change } = request
  const { leaderEpoch, partitionEpoch, isr } = change
  const { epoch: controllerEpoch } = controller
  const stored = { leader: broker, leaderEpoch, isr: [...isr], controllerEpoch, version: partitionEpoch + 1 }
  if (result?.ok) {
    controller.states[partition] = stored
    keepDeadMembers(controller, [partition])
    answer(draft, me, request, success(stored))
  } else if (kafka.behaviour.alterPartitionConflict === "refused") {
    if (isOwnWrite(kafka, controller, request)) missOwnWrite(draft, controller, partition, stored)
    answer(draft, me, request, { error: "INVALID_UPDATE_VERSION" })
  } else {
    startTask(kafka, draft, me, { kind: "comparing", asked: request })
    return "goesOn"
  }
  return "done"
}

/**
 * Whether a refused write had succeeded before. Only the controller and the leader change a state, and the write has
 * checked that there is no other controller.
 */
const isOwnWrite = (
  { behaviour }: ZkKafka,
  { states }: Draft<Controller>,
  { partition, change }: AlterPartitionRequest,
): boolean => behaviour.controllerWriteFencing === "on" && states[partition]?.version === change.partitionEpoch

/**
 * The controller takes its own write for that of another process. It keeps comparing requests with the old version, but
 * reads ZooKeeper before it changes the state itself. So `states` has what is stored.
 */
function missOwnWrite(
  draft: Draft<ClusterState>,
  controller: Draft<Controller>,
  partition: PartitionName,
  stored: Draft<StoredPartition>,
): void {
  controller.unseenWrites = { ...controller.unseenWrites, [partition]: stored.version - 1 }
  controller.states[partition] = stored
  keepDeadMembers(controller, [partition])
  const topicId = controller.topics[topicOf(partition)]?.topicId
  const { unseenIsrs = [] } = draft.history
  draft.history.unseenIsrs = [...unseenIsrs, `${topicId}/${partition}/${stored.leaderEpoch}`]
}

/**
 * Handles the read under `comparedAgain`. If the node holds what the leader asked for, the write had succeeded. If not, the request is
 * handled again.
 */
export function handleAlterPartitionRead(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: AlterPartitionRequest,
  results: readonly Result[],
): "done" | "goesOn" {
  const controller = draft.controllers[me]
  if (!controller) return "done"
  controller.task = null
  updateStates(controller, [request.partition], readResults(results))
  const stored = controller.states[request.partition]
  if (stored && isStored(stored, request.broker, request.change)) answer(draft, me, request, success(stored))
  else alterPartition(kafka, draft, me, request)
  return controller.task === null ? "done" : "goesOn"
}

function answer(
  draft: Draft<ClusterState>,
  me: BrokerId,
  { broker, brokerEpoch, partition }: AlterPartitionRequest,
  result: AlterPartitionResult,
): void {
  const response: ControllerMessage = { kind: "AlterPartitionResponse", brokerEpoch, partition, result }
  send(draft.controllerRequestChannels, brokerProcess(me), brokerProcess(broker), response as Draft<ControllerMessage>)
}
