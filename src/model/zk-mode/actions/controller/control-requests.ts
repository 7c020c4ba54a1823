import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import { type BrokerAndController, brokersAndControllers } from "../../../broker/actions/participants.ts"
import { isServing } from "../../../broker/liveness.ts"
import { brokerProcess, replicaName, topicOf } from "../../../broker/names.ts"
import { applyPartitionState } from "../../../broker/replica/partition-state.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { peekMessage, receive, send } from "../../../network/channels.ts"
import { continueWork } from "../../controller/next-work.ts"
import { receiveConfirmation } from "../../controller/topic-deletion.ts"
import type { ZkKafka } from "../../kafka.ts"
import { type ControlMessage, epochDuringDelete } from "../../messages.ts"
import { acceptsRequest, type ControlRequest } from "../../replica/accept-request.ts"
import { dropUnusedLogSettings, readSettingsOfNewTopic } from "../../replica/log-settings.ts"
import { deleteStrayReplicas, stopReplicas } from "../../replica/stop.ts"
import type { ClusterState } from "../../state.ts"

/** How brokers handle the controller's requests, and how the controller handles the one response that it waits for. */
export function controlRequestActions(kafka: ZkKafka): Action<ClusterState>[] {
  const pairs = brokersAndControllers(kafka)

  /**
   * Builds the action in which a broker takes the next request of one kind. `apply` runs only if the request's
   * controller epoch and broker epoch are not stale. Afterwards, settings that were read for a log which does not exist
   * are dropped.
   */
  const handle = <K extends ControlRequest["kind"]>(
    name: string,
    kind: K,
    cites: readonly string[],
    apply: (
      draft: Draft<ClusterState>,
      broker: BrokerId,
      request: Extract<ControlMessage, { kind: K }>,
      controller: BrokerId,
    ) => void,
  ): Action<ClusterState> =>
    action<ClusterState, BrokerAndController>(name, {
      kind: "protocol",
      cites: [...cites, "kafka.broker-epoch-check", "kafka.controller-epoch-check", "kafka.control-channel"],
      choices: pairs,
      guard: (state, { broker, controller }) =>
        peekMessage(state.controlChannels, state.links, brokerProcess(controller), brokerProcess(broker))?.kind ===
          kind && isServing(state, broker),
      effect(draft, { broker, controller }) {
        const message = receive(draft.controlChannels, brokerProcess(controller), brokerProcess(broker))
        const request = message as Extract<ControlMessage, { kind: K }> & ControlRequest
        if (acceptsRequest(kafka, draft, broker, request)) apply(draft, broker, request, controller)
        dropUnusedLogSettings(draft, broker)
      },
    })

  const handleLeaderAndIsr = handle(
    "HandleLeaderAndIsr",
    "LeaderAndIsr",
    [
      "kafka.leader-and-isr",
      "kafka.topic-id-check",
      "kafka.become-leader",
      "kafka.epoch-start",
      "kafka.become-follower",
      "kafka.high-watermark-checkpoint",
      "kafka.disk-errors",
      "kafka.moved-replica",
      "kafka.failed-log-creation",
      "kafka.stray-replicas",
    ],
    (draft, id, { partitions, hosted }) => {
      // Only a fix that no release has sends `hosted`, the list of all replicas that the broker should have.
      if (hosted !== undefined) return deleteStrayReplicas(kafka, draft, id, hosted)
      for (const next of partitions) {
        readSettingsOfNewTopic(kafka, draft, id, topicOf(next.partition))
        applyPartitionState(kafka, draft, id, next)
      }
      const broker = draft.brokers[id]
      // A broker starts to checkpoint its high watermarks after its first LeaderAndIsr.
      if (broker) broker.checkpoints = true
    },
  )

  const handleUpdateMetadata = handle(
    "HandleUpdateMetadata",
    "UpdateMetadata",
    ["kafka.update-metadata", "kafka.missed-deletion"],
    (draft, id, update) => {
      const metadata = draft.metadata[id]
      if (!metadata) return
      metadata.controller = update.controller
      const broker = draft.brokers[id]
      if (broker) broker.activeController ??= update.controller
      metadata.brokers = [...update.brokers]
      // Only a fix that no release has sends `topicIds`, by which a broker drops the topics whose deletion it has
      // missed.
      for (const [partition, { topicId }] of Object.entries(metadata.partitions))
        if (update.topicIds?.includes(topicId) === false) delete metadata.partitions[partition]
      for (const [partition, next] of Object.entries(update.partitions)) {
        if (next === null) delete metadata.partitions[partition]
        else metadata.partitions[partition] = { ...next }
      }
    },
  )

  const handleStopReplica = handle(
    "HandleStopReplica",
    "StopReplica",
    [
      "kafka.stop-replica",
      "kafka.stopped-log",
      "kafka.waiting-at-stopped-replica",
      "kafka.topic-deletion",
      "kafka.fetch-after-deletion",
    ],
    (draft, broker, request, controller) => {
      stopReplicas(kafka, draft, broker, request)
      const { topic, topicId, partitions, controllerEpoch } = request
      // The controller waits only for the response to a topic deletion, whose requests have the epoch
      // `epochDuringDelete`. A replica on a failed disk cannot be deleted, so the broker then confirms nothing.
      if (!partitions.every((one) => one.deletePartition && one.leaderEpoch === epochDuringDelete)) return
      if (partitions.some(({ partition }) => draft.replicas[replicaName(broker, partition)]?.isOffline)) return
      delete draft.brokers[broker]?.minInsyncReplicas[topic]
      send(draft.controlChannels, brokerProcess(broker), brokerProcess(controller), {
        kind: "StopReplicaResponse",
        topic,
        topicId,
        controllerEpoch,
      })
    },
  )

  const handleStopReplicaResponse = action<ClusterState, BrokerAndController>("HandleStopReplicaResponse", {
    kind: "protocol",
    cites: ["kafka.topic-deletion", "kafka.stateless-replicas"],
    choices: pairs,
    guard: (state, { broker, controller }) =>
      peekMessage(state.controlChannels, state.links, brokerProcess(broker), brokerProcess(controller))?.kind ===
        "StopReplicaResponse" && isServing(state, controller),
    effect(draft, { broker, controller }) {
      const response = receive(draft.controlChannels, brokerProcess(broker), brokerProcess(controller))
      const known = draft.controllers[controller]
      if (!known || response.kind !== "StopReplicaResponse") return
      receiveConfirmation(known, broker, response)
      if (known.confirmations && known.task === null) continueWork(kafka, draft, controller)
    },
  })

  return [handleLeaderAndIsr, handleUpdateMetadata, handleStopReplica, handleStopReplicaResponse]
}
