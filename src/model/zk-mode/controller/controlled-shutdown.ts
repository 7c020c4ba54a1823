import type { Draft } from "immer"
import { sameData } from "../../../engine/data.ts"
import type { ControllerMessage } from "../../broker/messages.ts"
import { brokerProcess, topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import { send } from "../../network/channels.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { activePartitions, replicasOf } from "./context.ts"
import { sendLeaderAndIsr, sendStopReplica } from "./control-requests.ts"
import type { ShutdownRequest, ZkController } from "./state.ts"
import { postponeElection } from "./unelected.ts"

/**
 * A broker wants to stop. From now on it counts as shutting down, and its followers are told to stop fetching. The
 * broker gets its response once its leaderships are moved and it has left the other ISRs
 * (KafkaController.doControlledShutdown). Returns false if the request is rejected at once.
 *
 * This marks the broker as `leaving`. `continueWork` then writes the new leaders and ISRs, and calls
 * `endShutdown`.
 */
export function beginShutdown(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  request: ShutdownRequest,
): boolean {
  const controller = draft.controllers[me]
  const { broker, brokerEpoch } = request
  const knownEpoch = controller?.live[broker]
  if (!controller || knownEpoch === undefined || brokerEpoch < knownEpoch) {
    sendResponse(draft, me, request, null)
    return false
  }
  if (!controller.shuttingDown.includes(broker)) controller.shuttingDown.push(broker)
  controller.leaving = { ...request }
  // An ISR may now have no eligible member, but that starts no unclean election.
  for (const [partition, { leader, isr }] of Object.entries(controller.states))
    if (leader === null && isr.includes(broker)) postponeElection(kafka, controller, partition, "offline")
  const followed = findFollowedPartitions(controller, broker)
  // The last member stays in its ISR, but Kafka writes the state again. `lastInIsr` asks for that one write.
  for (const partition of followed) {
    const stored = controller.states[partition]
    if (stored && sameData(stored.isr, [broker]))
      controller.lastInIsr = { ...controller.lastInIsr, [partition]: stored.version }
  }
  for (const topic of new Set(followed.map(topicOf))) {
    const ofTopic = followed.filter((partition) => topicOf(partition) === topic)
    sendStopReplica(draft, me, [broker], ofTopic, false)
  }
  return true
}

/** Responds to the broker that is shutting down with the partitions that it still leads, or with an error if a write was fenced. */
export function endShutdown(draft: Draft<ClusterState>, me: BrokerId, isFenced = false): void {
  const controller = draft.controllers[me]
  if (!controller?.leaving) return
  const request = controller.leaving
  controller.leaving = null
  delete controller.lastInIsr
  // The other replicas get the state of each followed partition. Only those that are shutting down can have missed it.
  const others = controller.shuttingDown.filter((broker) => broker !== request.broker)
  if (!isFenced && !controller.failsReplicaChanges)
    sendLeaderAndIsr(draft, me, others, findFollowedPartitions(controller, request.broker))
  sendResponse(draft, me, request, isFenced ? null : findLedPartitions(controller, request.broker))
}

const findFollowedPartitions = (controller: ZkController, broker: BrokerId): PartitionName[] =>
  activePartitions(controller).filter((partition) => {
    const replicas = replicasOf(controller, partition)
    return replicas.includes(broker) && replicas.length > 1 && controller.states[partition]?.leader !== broker
  })

const findLedPartitions = (controller: ZkController, broker: BrokerId): PartitionName[] =>
  activePartitions(controller).filter(
    (partition) => controller.states[partition]?.leader === broker && replicasOf(controller, partition).length > 1,
  )

/** `remaining` are the partitions that the broker still leads. Null stands for an error. */
function sendResponse(
  draft: Draft<ClusterState>,
  me: BrokerId,
  { broker, brokerEpoch }: ShutdownRequest,
  remaining: readonly PartitionName[] | null,
): void {
  const response: ControllerMessage = { kind: "ControlledShutdownResponse", brokerEpoch, remaining }
  send(draft.controllerRequestChannels, brokerProcess(me), brokerProcess(broker), response as Draft<ControllerMessage>)
}
