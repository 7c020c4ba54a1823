import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { failDiskAction, hasLastDirectory, stopReplica } from "../../../broker/actions/brokers/disk-failure.ts"
import { type BrokerAndController, brokersAndControllers } from "../../../broker/actions/participants.ts"
import { brokerProcess, replicaName } from "../../../broker/names.ts"
import type { BrokerId, ReplicaName } from "../../../broker/state.ts"
import { connected } from "../../../network/channels.ts"
import { continueWork } from "../../controller/next-work.ts"
import { electAfterFailure } from "../../controller/unelected.ts"
import type { ZkBehaviour, ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { servingController } from "../administration/serving-controller.ts"
import { stopBroker } from "./lifecycle.ts"

/** One of a broker's disks fails, and the controller learns of it (KIP-112). */
export function diskFailureActions(kafka: ZkKafka): Action<ClusterState>[] {
  const rule = "kafka.disk-errors"

  const failDisk = failDiskAction<ClusterState>(kafka, rule, (draft, broker, partition) => {
    if (stopsWithAnyDisk(kafka.behaviour) || hasLastDirectory(kafka, draft, broker))
      stopBroker(kafka, draft, broker, "crashed")
    else stopReplica(draft, broker, partition)
  })

  /**
   * The broker leaves a notification in ZooKeeper. The controller then sends LeaderAndIsr, to which the broker responds
   * with KAFKA_STORAGE_ERROR for these replicas. A new controller sends that request anyway. The model makes this
   * exchange one step: the controller adds the replicas to `offlineReplicas`, and holds the elections as soon as it is
   * idle.
   */
  const reportDiskFailure = action<ClusterState, BrokerAndController>("ReportDiskFailure", {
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
      electAfterFailure(known)
      if (known.task === null) continueWork(kafka, draft, controller)
    },
  })

  return [failDisk, reportDiskFailure]
}

const failedReplicas = (
  { partitions }: ZkKafka,
  { replicas }: Visible<Pick<ClusterState, "replicas">>,
  broker: BrokerId,
): ReplicaName[] =>
  partitions.map((partition) => replicaName(broker, partition)).filter((name) => replicas[name]?.isOffline === true)

/** Before KIP-112 a broker stopped when any of its disks failed. */
const stopsWithAnyDisk = ({ diskFailure }: ZkBehaviour): boolean => diskFailure === "stopsBroker"
