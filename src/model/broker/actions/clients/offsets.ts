import { type Action, action } from "../../../../engine/model.ts"
import { send } from "../../../network/channels.ts"
import {
  completeValidation,
  findReachableLeader,
  needsPosition,
  positionOf,
  requestLatestOffset,
  resetsAtOlderEpoch,
  skipsValidation,
  wouldFindTruncation,
} from "../../client/consumer.ts"
import { recordLatestOffset } from "../../client/read-history.ts"
import type { Kafka } from "../../config.ts"
import { brokerProcess, clientProcess, replicaName } from "../../names.ts"
import { latestOffset } from "../../replica/serve-consumer.ts"
import { serveEpochEnd } from "../../replica/serve-follower.ts"
import type { DataPlane } from "../../state.ts"
import { type ClientAndPartition, clientsAndPartitions } from "../participants.ts"
import { handleRequest, handleResponse } from "./channels.ts"

/** What consumers ask leaders about offsets: the latest one, and where an epoch ends. */
export function offsetActions(kafka: Kafka): Action<DataPlane>[] {
  const choices = clientsAndPartitions(kafka)

  // The application asks for the end offset. `Consume` sends the same request when a consumer has no position.
  const lookUpLatestOffset = action<DataPlane, ClientAndPartition>("LookUpLatestOffset", {
    kind: "workload",
    spends: "offsetLookups",
    cites: ["kafka.latest-offset", "kafka.stale-metadata"],
    choices,
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const consumer = state.clients[name]
      if (!consumer || consumer.stale || consumer.outstanding.consumer !== null) return false
      return findReachableLeader(state, name, partition) !== null
    },
    effect: (draft, { client, partition }) => requestLatestOffset(draft, clientProcess(client), partition),
  })

  const handleListOffsets = handleRequest(
    kafka,
    "HandleConsumerListOffsets",
    "ListOffsets",
    ["kafka.latest-offset"],
    (draft, { broker }, { partition, leaderEpoch }) => ({
      kind: "ListOffsetsResponse",
      partition,
      result: latestOffset(kafka, draft.replicas[replicaName(broker, partition)] ?? null, leaderEpoch),
    }),
  )

  const handleListOffsetsResponse = handleResponse(
    kafka,
    "HandleConsumerListOffsetsResponse",
    "ListOffsetsResponse",
    ["kafka.latest-offset", "kafka.offset-reset", "kafka.stale-metadata", "kafka.fenced-lookup"],
    (draft, { broker, client }, { partition, result }, consumer) => {
      const request = consumer.outstanding.consumer
      if (request?.kind !== "ListOffsets" || request.partition !== partition || request.broker !== broker) return
      consumer.outstanding.consumer = null
      if ("latest" in result) {
        if (needsPosition(kafka, consumer, partition)) consumer.positions[partition] = result.latest
        recordLatestOffset(draft, { client: clientProcess(client), broker, partition }, result.topicId, result.latest)
      } else if (needsRefresh(kafka, result.error, needsPosition(kafka, consumer, partition))) consumer.stale = true
    },
  )

  // After a leader change, a consumer asks where the epoch of its last record ends (KIP-320). The guard previews the
  // response, so this step exists only if it would show a truncation.
  const validatePosition = action<DataPlane, ClientAndPartition>("ValidatePosition", {
    kind: "protocol",
    cites: ["kafka.consumer-validation"],
    choices: skipsValidation(kafka) ? [] : choices,
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const consumer = state.clients[name]
      if (!consumer || consumer.stale || consumer.outstanding.consumer !== null) return false
      return wouldFindTruncation(kafka, state, name, partition) && findReachableLeader(state, name, partition) !== null
    },
    effect(draft, { client, partition }) {
      const name = clientProcess(client)
      const consumer = draft.clients[name]
      const known = findReachableLeader(draft, name, partition)
      const epoch = consumer?.lastEpochs[partition]
      if (!consumer || known === null || epoch === undefined) return
      const { leader, leaderEpoch } = known
      const offset = positionOf(consumer, partition)
      consumer.outstanding.consumer = { kind: "OffsetsForLeaderEpoch", broker: leader, partition, offset }
      send(draft.clientChannels, name, brokerProcess(leader), {
        kind: "ConsumerOffsetsForLeaderEpoch",
        partition,
        offset,
        leaderEpoch,
        epoch,
      })
    },
  })

  const handleOffsetsForLeaderEpoch = handleRequest(
    kafka,
    "HandleConsumerOffsetsForLeaderEpoch",
    "ConsumerOffsetsForLeaderEpoch",
    ["kafka.consumer-validation", "kafka.end-offset-for-epoch"],
    (draft, { broker }, request) => {
      const { partition, offset } = request
      const result = serveEpochEnd(kafka.behaviour, draft.replicas[replicaName(broker, partition)] ?? null, request)
      return { kind: "ConsumerOffsetsForLeaderEpochResponse", partition, offset, result }
    },
  )

  const handleOffsetsForLeaderEpochResponse = handleResponse(
    kafka,
    "HandleConsumerOffsetsForLeaderEpochResponse",
    "ConsumerOffsetsForLeaderEpochResponse",
    ["kafka.consumer-validation", "kafka.undefined-epoch-end", "kafka.older-epoch-end", "kafka.stale-metadata"],
    (draft, { broker, client }, { partition, offset, result }, consumer) => {
      const request = consumer.outstanding.consumer
      if (request?.kind !== "OffsetsForLeaderEpoch") return
      if (request.partition !== partition || request.broker !== broker || request.offset !== offset) return
      consumer.outstanding.consumer = null
      if ("error" in result) consumer.stale = true
      else {
        // For the properties: the consumer knows that its last record is gone, even if the reset returns to the same offset.
        if (resetsAtOlderEpoch(kafka, consumer, partition, result.end))
          delete draft.history.lastRead[`${clientProcess(client)}/${partition}`]
        completeValidation(kafka, consumer, partition, result.end)
      }
    },
  )

  return [
    lookUpLatestOffset,
    handleListOffsets,
    handleListOffsetsResponse,
    validatePosition,
    handleOffsetsForLeaderEpoch,
    handleOffsetsForLeaderEpochResponse,
  ]
}

/** Whether a rejected lookup makes a consumer request metadata. It only asks again if the offset is not yet available. */
const needsRefresh = (kafka: Kafka, error: string, isReset: boolean): boolean =>
  error !== "OFFSET_NOT_AVAILABLE" && !keepsFencedEpoch(kafka, error, isReset)

/** Before KAFKA-9535 an old leader epoch made a consumer request metadata only in an offset reset. */
const keepsFencedEpoch = ({ behaviour }: Kafka, error: string, isReset: boolean): boolean =>
  error === "FENCED_LEADER_EPOCH" && !isReset && behaviour.fencedLookup !== "refreshes"
