/**
 * Builds the controller's requests to brokers from its cached state: LeaderAndIsr, UpdateMetadata and StopReplica. They
 * travel in order in `controlChannels`. `me` is the broker on which the controller runs.
 */
import type { Draft } from "immer"
import type { PartitionState } from "../../broker/messages.ts"
import { brokerProcess, topicOf } from "../../broker/names.ts"
import type { BrokerId, CachedPartition, PartitionName } from "../../broker/state.ts"
import { send } from "../../network/channels.ts"
import { linkName } from "../../network/state.ts"
import type { ZkKafka } from "../kafka.ts"
import { type ControlMessage, epochDuringDelete } from "../messages.ts"
import type { ClusterState } from "../state.ts"
import { isConnected, liveBrokers, replicasOf } from "./context.ts"
import { controllerIn, type ZkController } from "./state.ts"

type Request = Exclude<ControlMessage, { kind: "StopReplicaResponse" }>
type WithoutEpochs<R> = R extends Request ? Omit<R, "controllerEpoch" | "brokerEpoch"> : never

/**
 * Sends a request if there is a connection to the broker. The request carries the controller epoch, and the broker epoch
 * of the registration that it is meant for.
 */
function sendToBroker(
  draft: Draft<ClusterState>,
  me: BrokerId,
  broker: BrokerId,
  request: WithoutEpochs<Request>,
): void {
  const controller = draft.controllers[me]
  const brokerEpoch = controller?.live[broker]
  if (!controller || brokerEpoch === undefined || !isConnected(controller, broker)) return
  const { kind, ...rest } = request
  const message = { kind, controllerEpoch: controller.epoch, brokerEpoch, ...rest } as Draft<ControlMessage>
  send(draft.controlChannels, brokerProcess(me), brokerProcess(broker), message)
}

/** Sends brokers the state of the partitions that they host. `isRecipient` can leave out single ones. */
export function sendLeaderAndIsr(
  draft: Draft<ClusterState>,
  me: BrokerId,
  brokers: readonly BrokerId[],
  partitions: readonly PartitionName[],
  isRecipient: (broker: BrokerId, partition: PartitionName) => boolean = () => true,
): void {
  const controller = controllerIn(draft, me)
  for (const broker of brokers) {
    const hosted = partitions.filter(
      (partition) => replicasOf(controller, partition).includes(broker) && isRecipient(broker, partition),
    )
    const states = hosted.flatMap((partition) => partitionState(controller, partition))
    if (states.length > 0) sendToBroker(draft, me, broker, { kind: "LeaderAndIsr", partitions: states })
  }
}

/** A fix that no release has: names all replicas that each of the brokers should have, so that it deletes the others. */
export function sendHostedReplicas(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  brokers: readonly BrokerId[],
): void {
  const controller = draft.controllers[me]
  if (!controller || kafka.behaviour.strayReplicas === "kept") return
  for (const broker of brokers) {
    const hosted = kafka.partitions
      .filter((partition) => replicasOf(controller, partition).includes(broker))
      .map((partition) => [partition, controller.topics[topicOf(partition)]?.topicId])
    sendToBroker(draft, me, broker, { kind: "LeaderAndIsr", partitions: [], hosted: Object.fromEntries(hosted) })
  }
}

function partitionState(controller: Draft<ZkController>, partition: PartitionName): PartitionState[] {
  const stored = controller.states[partition]
  const topic = controller.topics[topicOf(partition)]
  if (!stored || !topic) return []
  const { leader, leaderEpoch, isr, controllerEpoch, version } = stored
  return [
    {
      partition,
      topicId: topic.topicId,
      leader,
      leaderEpoch,
      isr: [...isr],
      controllerEpoch,
      partitionEpoch: version,
      replicas: [...replicasOf(controller, partition)],
    },
  ]
}

/**
 * Sends the list of live brokers, and the leaders of some partitions. One that is being deleted is sent as removed.
 */
export function sendUpdateMetadata(
  draft: Draft<ClusterState>,
  me: BrokerId,
  brokers: readonly BrokerId[],
  partitions: readonly PartitionName[],
  allTopics: { readonly topicIds?: readonly number[] } = {},
): void {
  const controller = controllerIn(draft, me)
  const metadata = Object.fromEntries(
    partitions
      .filter((partition) => controller.states[partition])
      .map((partition) => [partition, partitionMetadata(controller, partition)]),
  )
  const live = liveBrokers(controller)
  for (const broker of brokers)
    sendToBroker(draft, me, broker, {
      kind: "UpdateMetadata",
      controller: me,
      brokers: live,
      partitions: metadata,
      ...allTopics,
    })
}

function partitionMetadata(controller: Draft<ZkController>, partition: PartitionName): CachedPartition | null {
  const stored = controller.states[partition]
  const topic = controller.topics[topicOf(partition)]
  if (!stored || !topic || controller.deletions[topicOf(partition)] !== undefined) return null
  return { topicId: topic.topicId, leader: stored.leader, leaderEpoch: stored.leaderEpoch }
}

/**
 * Asks brokers to stop their replicas of some partitions of one topic, and to delete them if `deletePartition` is set.
 * The request carries the leader epoch that the controller knows. For a topic that is being deleted it carries one that
 * overrides any (KIP-570).
 */
export function sendStopReplica(
  draft: Draft<ClusterState>,
  me: BrokerId,
  brokers: readonly BrokerId[],
  partitions: readonly PartitionName[],
  deletePartition: boolean,
): void {
  const controller = draft.controllers[me]
  const topic = topicOf(partitions[0] ?? "")
  const known = controller?.topics[topic]
  if (!controller || !known) return
  const isBeingDeleted = controller.deletions[topic] !== undefined
  const stopped = partitions.map((partition) => {
    const leaderEpoch = isBeingDeleted ? epochDuringDelete : (controller.states[partition]?.leaderEpoch ?? -1)
    return { partition, leaderEpoch, deletePartition }
  })
  for (const broker of brokers)
    sendToBroker(draft, me, broker, { kind: "StopReplica", topic, topicId: known.topicId, partitions: stopped })
}

/**
 * Drops the queue of requests to a broker, when the controller resigns or the broker has left. The oldest request is
 * already on its way and stays. So do the responses that this broker sends to the other's controller.
 */
export function dropRequests(draft: Draft<ClusterState>, me: BrokerId, broker: BrokerId): void {
  const link = linkName(brokerProcess(me), brokerProcess(broker))
  const channel = draft.controlChannels[link]
  if (!channel || channel.length === 0) return
  let requests = 0
  draft.controlChannels[link] = channel.filter((message) => {
    if (message.kind === "StopReplicaResponse") return true
    requests += 1
    return requests === 1
  })
}

/** Drops the responses of a broker to a controller whose process has stopped. */
export function dropResponses(draft: Draft<ClusterState>, broker: BrokerId, controller: BrokerId): void {
  const link = linkName(brokerProcess(broker), brokerProcess(controller))
  const channel = draft.controlChannels[link]
  if (channel && channel.length > 0)
    draft.controlChannels[link] = channel.filter(({ kind }) => kind !== "StopReplicaResponse")
}
