import { type Action, action } from "../../../../engine/model.ts"
import { connected, send } from "../../../network/channels.ts"
import {
  findsLatestOffset,
  needsPosition,
  positionOf,
  requestLatestOffset,
  resetOffset,
  selectReadReplica,
  wouldFindTruncation,
} from "../../client/consumer.ts"
import { recordRead, recordSkip } from "../../client/read-history.ts"
import type { Kafka } from "../../config.ts"
import { isServing } from "../../liveness.ts"
import { brokerProcess, clientProcess, replicaName } from "../../names.ts"
import { readRecord } from "../../replica/serve-consumer.ts"
import type { DataPlane } from "../../state.ts"
import { type ClientAndPartition, clientsAndPartitions } from "../participants.ts"
import { handleRequest, handleResponse } from "./channels.ts"

/**
 * A consumer reads one record after another, up to the high watermark of the replica that it reads from. Without a position it
 * first asks for the latest offset.
 */
export function consumeActions(kafka: Kafka): Action<DataPlane>[] {
  const consume = action<DataPlane, ClientAndPartition>("Consume", {
    kind: "protocol",
    cites: ["kafka.consumer-read", "kafka.follower-read", "kafka.offset-reset"],
    choices: kafka.behaviour.consumer === "reads" ? clientsAndPartitions(kafka) : [],
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const consumer = state.clients[name]
      if (!consumer || consumer.stale || consumer.outstanding.consumer !== null) return false
      if (needsPosition(kafka, consumer, partition)) return findsLatestOffset(kafka, state, name, partition)
      const metadata = consumer.metadata?.partitions[partition]
      const broker = selectReadReplica(state, name, partition)
      if (metadata === undefined || broker === null) return false
      if (!isServing(state, broker) || !connected(state.links, name, brokerProcess(broker))) return false
      if (state.replicas[replicaName(broker, partition)] == null) return false
      const { leaderEpoch } = metadata
      const offset = positionOf(consumer, partition)
      // The guard previews the broker's response, and leaves out a fetch that would change nothing. A consumer that
      // would find a truncation must validate its position first (`ValidatePosition`).
      const result = readRecord(kafka, state, broker, { partition, offset, leaderEpoch })
      if (result === null) return false
      if ("preferred" in result && result.preferred === consumer.preferred[partition]) return false
      return !wouldFindTruncation(kafka, state, name, partition)
    },
    effect(draft, { client, partition }) {
      const name = clientProcess(client)
      const consumer = draft.clients[name]
      if (consumer && needsPosition(kafka, consumer, partition)) return requestLatestOffset(draft, name, partition)
      const broker = selectReadReplica(draft, name, partition)
      const leaderEpoch = consumer?.metadata?.partitions[partition]?.leaderEpoch
      if (!consumer || broker === null || leaderEpoch === undefined) return
      const offset = positionOf(consumer, partition)
      consumer.outstanding.consumer = { kind: "Fetch", broker, partition, offset }
      send(draft.clientChannels, name, brokerProcess(broker), {
        kind: "ConsumerFetch",
        partition,
        offset,
        leaderEpoch,
      })
    },
  })

  const handleConsumerFetch = handleRequest(
    kafka,
    "HandleConsumerFetch",
    "ConsumerFetch",
    [
      "kafka.consumer-read",
      "kafka.fetch-validation",
      "kafka.follower-read",
      "kafka.preferred-followers",
      "kafka.fenced-follower",
    ],
    (draft, { broker }, request) => {
      const { partition, offset } = request
      return { kind: "ConsumerFetchResponse", partition, offset, result: readRecord(kafka, draft, broker, request) }
    },
  )

  const handleConsumerFetchResponse = handleResponse(
    kafka,
    "HandleConsumerFetchResponse",
    "ConsumerFetchResponse",
    ["kafka.consumer-read", "kafka.stale-metadata", "kafka.consumer-out-of-range", "kafka.follower-read"],
    (draft, { broker, client }, { partition, offset, result }, consumer) => {
      const request = consumer.outstanding.consumer
      if (
        request?.kind !== "Fetch" ||
        request.partition !== partition ||
        request.offset !== offset ||
        request.broker !== broker
      )
        return
      consumer.outstanding.consumer = null
      if (result === null) return
      // `preferred` is the follower that the leader names for reading. If the offset is out of range at that follower,
      // the consumer returns to the leader instead of resetting its offset.
      if ("preferred" in result) consumer.preferred[partition] = result.preferred
      else if ("error" in result) {
        if (result.error !== "OFFSET_OUT_OF_RANGE") consumer.stale = true
        else if (consumer.preferred[partition] === broker) delete consumer.preferred[partition]
        else resetOffset(kafka, consumer, partition, result.logStart ?? 0)
      } else {
        const { topicId, value, epoch } = result
        const reader = { client: clientProcess(client), broker, partition }
        // The value 0 stands for a transaction marker or an aborted record, which the application never sees.
        if (value === 0) recordSkip(draft, reader, offset)
        else recordRead(draft, reader, { topicId, offset, value }, epoch)
        consumer.positions[partition] = offset + 1
        consumer.lastEpochs[partition] = epoch
      }
    },
  )

  return [consume, handleConsumerFetch, handleConsumerFetchResponse]
}
