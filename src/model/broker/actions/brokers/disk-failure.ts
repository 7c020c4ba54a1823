import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { affords, spend } from "../../../budgets.ts"
import { connected } from "../../../network/channels.ts"
import { servingController } from "../../../zk-mode/actions/administration/serving-controller.ts"
import { continueWork } from "../../../zk-mode/controller/next-work.ts"
import type { Kafka } from "../../config.ts"
import { isServing } from "../../liveness.ts"
import { brokerProcess, replicaName } from "../../names.ts"
import { refuseWaiting } from "../../replica/leader.ts"
import type { BrokerId, DataPlane, KafkaState, PartitionName, ReplicaName } from "../../state.ts"
import {
  type BrokerAndController,
  type BrokerAndPartition,
  brokersAndControllers,
  brokersAndPartitions,
} from "../participants.ts"
import { stopBroker } from "./lifecycle.ts"

/** The disk with one replica fails, with ZooKeeper or with KRaft. */
export const failDiskAction = <S extends DataPlane>(
  kafka: Kafka,
  rule: string,
  react: (draft: Draft<S>, broker: BrokerId, partition: PartitionName) => void,
): Action<S> =>
  action<S, BrokerAndPartition>("FailDisk", {
    kind: "fault",
    cites: [rule],
    choices: brokersAndPartitions(kafka),
    guard(state, { broker, partition }) {
      if (!affords(state, "diskFailures") || !isServing(state, broker)) return false
      const replica = state.replicas[replicaName(broker, partition)] ?? null
      return replica !== null && replica.isOffline !== true
    },
    effect(draft, { broker, partition }) {
      spend(draft, "diskFailures")
      react(draft, broker, partition)
    },
  })

/** One of a broker's disks fails, and the controller learns of it (KIP-112). */
export function diskFailureActions(kafka: Kafka): Action<KafkaState>[] {
  const rule = "kafka.disk-errors"

  const failDisk = failDiskAction<KafkaState>(kafka, rule, (draft, broker, partition) => {
    if (kafka.behaviour.diskFailure === "stopsBroker") stopBroker(kafka, draft, broker, "crashed")
    else stopReplica(draft, broker, partition)
  })

  /**
   * The broker leaves a notification in ZooKeeper. The controller then sends LeaderAndIsr, which the broker answers with
   * KAFKA_STORAGE_ERROR for these replicas. A new controller sends that request anyway.
   */
  const reportDiskFailure = action<KafkaState, BrokerAndController>("ReportDiskFailure", {
    kind: "protocol",
    cites: [rule],
    choices: brokersAndControllers(kafka),
    guard(state, { broker, controller }) {
      const known = servingController(state, controller)
      const { brokerEpoch = null } = state.brokers[broker] ?? {}
      return (
        known != null &&
        brokerEpoch !== null &&
        known.live[broker] === brokerEpoch &&
        failedReplicas(kafka, state, broker).some((replica) => !known.offlineReplicas?.includes(replica)) &&
        (broker === controller || connected(state.links, brokerProcess(broker), brokerProcess(controller)))
      )
    },
    effect(draft, { broker, controller }) {
      const known = draft.controllers[controller]
      if (!known) return
      const before = known.offlineReplicas ?? []
      known.offlineReplicas = [...new Set([...before, ...failedReplicas(kafka, draft, broker)])].sort()
      if (known.task === null) continueWork(kafka, draft, controller)
    },
  })

  return [failDisk, reportDiskFailure]
}

const failedReplicas = (
  { partitions }: Kafka,
  { replicas }: Visible<Pick<KafkaState, "replicas">>,
  broker: BrokerId,
): ReplicaName[] =>
  partitions.map((partition) => replicaName(broker, partition)).filter((name) => replicas[name]?.isOffline === true)

/** The broker neither leads nor follows the partition any more. The log stays as it is (ReplicaManager.handleLogDirFailure). */
export function stopReplica(draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  refuseWaiting(draft, broker, partition)
  const replica = draft.replicas[replicaName(broker, partition)]
  if (replica) Object.assign(replica, { leadership: null, fetcher: null, isOffline: true })
}
