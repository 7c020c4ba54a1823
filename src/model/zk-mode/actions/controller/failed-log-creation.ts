import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import {
  type BrokerAndController,
  type BrokerAndPartition,
  brokersAndControllers,
} from "../../../broker/actions/participants.ts"
import { isServing } from "../../../broker/liveness.ts"
import type { PartitionState } from "../../../broker/messages.ts"
import { brokerProcess, replicaName } from "../../../broker/names.ts"
import { applyPartitionState } from "../../../broker/replica/partition-state.ts"
import type { BrokerId, DataPlane } from "../../../broker/state.ts"
import { peekMessage, receive } from "../../../network/channels.ts"
import type { ZkBehaviour, ZkKafka } from "../../kafka.ts"
import { acceptsRequest } from "../../replica/accept-request.ts"
import type { ClusterState } from "../../state.ts"

/** A broker handles LeaderAndIsr while its session expires, and cannot read the settings for the new log of a follower. */
export const failToCreateLog = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, BrokerAndController & BrokerAndPartition>("FailToCreateLog", {
    kind: "fault",
    spends: "failedLogCreations",
    cites: ["kafka.failed-log-creation", "kafka.leader-and-isr"],
    choices: brokersAndControllers(kafka).flatMap((pair) =>
      kafka.partitions.map((partition) => ({ ...pair, partition })),
    ),
    guard(state, { broker, controller, partition }) {
      if (state.replicas[replicaName(broker, partition)]) return false
      if (state.zkClients[brokerProcess(broker)]?.phase !== "expired" || !isServing(state, broker)) return false
      const request = peekMessage(state.controlChannels, state.links, brokerProcess(controller), brokerProcess(broker))
      return (
        request?.kind === "LeaderAndIsr" &&
        request.partitions.some(
          (next) => next.partition === partition && next.leader !== broker && next.replicas.includes(broker),
        )
      )
    },
    effect(draft, { broker, controller, partition }) {
      const request = receive(draft.controlChannels, brokerProcess(controller), brokerProcess(broker))
      if (request.kind !== "LeaderAndIsr" || !acceptsRequest(kafka, draft, broker, request)) return
      const failed = request.partitions.findIndex((next) => next.partition === partition)
      const handle = abortsWholeRequest(kafka.behaviour) ? abortRequest : skipPartition
      handle(kafka, draft, broker, request.partitions, failed)
    },
  })

/** Today's Kafka applies all partitions of the request except the one at the index `failed`. */
function skipPartition(
  kafka: ZkKafka,
  draft: Draft<DataPlane>,
  id: BrokerId,
  partitions: readonly PartitionState[],
  failed: number,
): void {
  for (const [index, next] of partitions.entries()) if (index !== failed) applyPartitionState(kafka, draft, id, next)
  const broker = draft.brokers[id]
  // A broker starts to checkpoint its high watermarks after its first LeaderAndIsr.
  if (broker) broker.checkpoints = true
}

/**
 * Before KAFKA-9769 the error ended the request after all leaders and some followers (ReplicaManager.makeFollowers).
 * Fetchers are started last, so the followers before the index `failed` have their new leader epoch, but do not fetch.
 */
function abortRequest(
  kafka: ZkKafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partitions: readonly PartitionState[],
  failed: number,
): void {
  for (const [index, next] of partitions.entries())
    if (next.leader === broker || index < failed) applyPartitionState(kafka, draft, broker, next, followWithoutFetcher)
}

function followWithoutFetcher(
  _kafka: unknown,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  { partition }: PartitionState,
): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (!replica) return
  replica.leadership = null
  replica.fetcher = null
}

/** Before KAFKA-9769 the failure ended the handling of the whole request. */
const abortsWholeRequest = ({ failedLogCreation }: ZkBehaviour): boolean => failedLogCreation === "abortsRequest"
