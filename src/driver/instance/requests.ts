// Sends a recorded write or admin request to the model of a topic, and reads the model's response once it has settled.

import { applyEffect } from "../../engine/index.ts"
import {
  type BrokerId,
  brokerProcess,
  clientProcess,
  type DataPlane,
  type PartitionName,
  partitionName,
} from "../../model/broker/index.ts"
import { isUp } from "../../model/broker/liveness.ts"
import type { AdminRequest, Answered } from "../../model/broker/requests.ts"
import { send } from "../../model/network/channels.ts"
import { linkName } from "../../model/network/state.ts"
import type { DriverState } from "../driver.ts"
import { modelTopic, type TopicModel } from "./instance.ts"
import { finalResponse } from "./kafka-model.ts"
import type { PartitionView, RecordWrite, TopicRequest } from "./recording.ts"
import { errorName, viewPartitions } from "./view.ts"

/** A request on its way. Its response is known once the cluster is at rest. */
export interface SentTopicRequest {
  readonly state: DataPlane
  readonly responseAt: (atRest: DataPlane) => string
}

/** What the recording shows of the topic: when it was last seen before the request, and after it. */
interface RecordedTopic {
  readonly before: readonly PartitionView[] | undefined
  readonly after: readonly PartitionView[] | undefined
}

export function sendRequest(
  instance: TopicModel,
  { state, hasQuorum }: DriverState,
  request: TopicRequest,
  shown: RecordedTopic,
): SentTopicRequest {
  if (request.is === "write") {
    const { partition = 0 } = request
    return sendRecord(
      state,
      partitionName(modelTopic, partition),
      request.to ?? shown.before?.[partition]?.leader ?? null,
      request,
    )
  }
  if (!hasQuorum) return { state, responseAt: () => "REQUEST_TIMED_OUT" }
  const answered = withPlacement(instance, state, request, shown)
  return { state: answered.state, responseAt: (atRest) => finalResponse(answered, atRest) }
}

/** Kafka places a new partition at random. If the model accepts the request too, it gets the real placement. */
function withPlacement(
  instance: TopicModel,
  state: DataPlane,
  request: AdminRequest,
  { after }: RecordedTopic,
): Answered<DataPlane> {
  const own = instance.administer(state, modelTopic, request)
  if (request.is !== "add-partition" || request.replicas !== undefined || own.answer !== "NONE") return own
  const index = viewPartitions(instance, state, modelTopic)?.length ?? 0
  const replicas = after?.[index]?.replicas
  return replicas === undefined ? own : instance.administer(state, modelTopic, { ...request, replicas })
}

/**
 * Puts a Produce request with one record into the channel from client 1 to a broker, and empties the channel back. The caller must
 * not run the client's own actions, so that the response stays in that channel.
 */
export function sendRecord(
  state: DataPlane,
  partition: PartitionName,
  leader: BrokerId | null,
  write: RecordWrite,
): SentTopicRequest {
  if (leader === null || !isUp(state, leader)) return { state, responseAt: () => "NO_LEADER" }
  const client = clientProcess(1)
  const broker = brokerProcess(leader)
  const back = linkName(broker, client)
  const { record: value, acks } = write
  return {
    state: applyEffect(state, ({ clientChannels }) => {
      clientChannels[back] = []
      send(clientChannels, client, broker, { kind: "Produce", partition, value, acks: acks === 1 ? "1" : "all" })
    }),
    responseAt({ clientChannels }) {
      const response = clientChannels[back]?.find((one) => one.kind === "ProduceResponse" && one.value === value)
      return response?.kind === "ProduceResponse" ? errorName(response.error ?? "NONE") : "REQUEST_TIMED_OUT"
    },
  }
}
