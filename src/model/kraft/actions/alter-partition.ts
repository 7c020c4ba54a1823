/**
 * The AlterPartition exchange with KRaft. The controller decides on a request at once, and puts the response into the
 * channel with `committedAt`, the offset of the metadata that the response depends on. The leader can receive it only
 * when that offset is committed. A leader retries a request if neither it nor its response is in flight.
 */
import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../engine/model.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../../broker/actions/participants.ts"
import { type BrokerId, brokerProcess, type PartitionName } from "../../broker/index.ts"
import { isServing, isUp } from "../../broker/liveness.ts"
import { type AlterPartitionResult, isRetried, settleIsrChange } from "../../broker/replica/isr-change.ts"
import { connected, peekMessage, receive, send } from "../../network/channels.ts"
import { linkName } from "../../network/state.ts"
import { canRespond } from "../active-controller.ts"
import { sendIsrChange } from "../brokers/isr-in-metadata-log.ts"
import { withAlteredPartition } from "../controller/alter-partition.ts"
import { waitsForMetadata, withEpochsReadLate } from "../controller/alter-partition.variants.ts"
import type { PartitionRegistration } from "../controller/partition.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import { controllerProcess } from "../names.ts"
import type { KraftCluster, KraftControllerMessage } from "../state.ts"

interface Choice {
  readonly broker: BrokerId
}

type AlterPartitionResponse = Extract<KraftControllerMessage, { kind: "AlterPartitionResponse" }>

/** Leaders ask the controller for a new ISR. */
export function alterPartitionActions(kraft: Kraft): Action<KraftCluster>[] {
  const { kafka, rules } = kraft
  const choices: Choice[] = kafka.brokers.map((broker) => ({ broker }))

  const handleAlterPartition = action<KraftCluster, Choice>("HandleAlterPartition", {
    kind: "protocol",
    cites: [
      "kraft.alter-partition",
      "kraft.isr-member-epochs",
      "kraft.offline-isr-member",
      "kraft.follower-readings",
      "kraft.commit",
    ],
    choices,
    guard: (state, { broker }) =>
      kraft.isActive(state) &&
      peekMessage(state.controllerChannels, state.links, brokerProcess(broker), controllerProcess) !== undefined,
    effect(draft, { broker }) {
      const request = receive(draft.controllerChannels, brokerProcess(broker), controllerProcess)
      if (request.kind !== "AlterPartition") return
      const { partition, brokerEpoch } = request
      const change = withEpochsReadLate(rules, draft, broker, partition, request.change)
      const { offset, metadata } = newestVersion(draft)
      const after = withAlteredPartition(rules, metadata, { broker, brokerEpoch, partition, change })
      const isChanged = typeof after !== "string" && after !== metadata
      // A response without a record waits too: it may tell of records that are not committed.
      const committedAt = isChanged ? append(draft, after) : offset
      const result = typeof after === "string" ? { error: after } : buildResult(after.partitions[partition], broker)
      const response: AlterPartitionResponse = {
        kind: "AlterPartitionResponse",
        brokerEpoch,
        partition,
        result,
        committedAt,
      }
      send(
        draft.controllerChannels,
        controllerProcess,
        brokerProcess(broker),
        response as Draft<AlterPartitionResponse>,
      )
    },
  })

  const handleAlterPartitionResponse = action<KraftCluster, Choice>("HandleAlterPartitionResponse", {
    kind: "protocol",
    cites: ["kafka.isr-change-response", "kafka.rejected-expansion", "kraft.isr-answer", "kraft.commit"],
    choices,
    guard({ brokers, controllerChannels, followers, links, metadataLog }, { broker }) {
      const response = peekMessage(controllerChannels, links, controllerProcess, brokerProcess(broker))
      if (response === undefined || !("committedAt" in response) || !isUp({ brokers }, broker)) return false
      if (waitsForMetadata(rules, followers[broker]?.position ?? 0, response.committedAt)) return false
      return canRespond(rules, metadataLog, response.committedAt)
    },
    effect(draft, { broker }) {
      const response = receive(
        draft.controllerChannels,
        controllerProcess,
        brokerProcess(broker),
      ) as AlterPartitionResponse
      const { partition, brokerEpoch, result } = response
      const updates = draft.brokers[broker]?.isrUpdates
      const sent = updates?.[partition]?.inFlight
      if (!updates || !sent || sent.brokerEpoch !== brokerEpoch) return
      // After a retriable error the request stays in `isrUpdates`, so that `RetryAlterPartition` sends it again.
      if ("error" in result && isRetried(result.error)) return
      delete updates[partition]
      settleIsrChange(kafka, draft, broker, partition, sent.change, result)
    },
  })

  const retryAlterPartition = action<KraftCluster, BrokerAndPartition>("RetryAlterPartition", {
    kind: "protocol",
    cites: ["kraft.alter-partition"],
    choices: brokersAndPartitions(kafka),
    guard: (state, { broker, partition }) =>
      state.brokers[broker]?.isrUpdates[partition] !== undefined &&
      isServing(state, broker) &&
      kraft.isActive(state) &&
      connected(state.links, brokerProcess(broker), controllerProcess) &&
      newestVersion(state).metadata.brokers[broker]?.epoch === state.brokers[broker]?.brokerEpoch &&
      !isInFlight(state, broker, partition),
    effect: (draft, { broker, partition }) => sendIsrChange(draft, broker, partition),
  })

  return [handleAlterPartition, handleAlterPartitionResponse, retryAlterPartition]
}

/** The response for a leader that has got its ISR, or that has lost its leadership with it, at the end of a reassignment. */
function buildResult(stored: PartitionRegistration | undefined, broker: BrokerId): AlterPartitionResult {
  if (stored?.leader !== broker) return { error: "NEW_LEADER_ELECTED" }
  const { leaderEpoch, partitionEpoch, isr } = stored
  return { leaderEpoch, partitionEpoch, isr }
}

function isInFlight(
  { controllerChannels }: Visible<KraftCluster>,
  broker: BrokerId,
  partition: PartitionName,
): boolean {
  const process = brokerProcess(broker)
  return [linkName(process, controllerProcess), linkName(controllerProcess, process)].some((link) =>
    controllerChannels[link]?.some((message) => message.partition === partition),
  )
}
