import type { Draft } from "immer"
import { type BrokerLifecycle, newBroker, stopServing } from "../../../broker/actions/brokers/lifecycle.ts"
import { brokerProcess } from "../../../broker/names.ts"
import type { BrokerId } from "../../../broker/state.ts"
import type { StoredMetadata } from "../../../broker/stored-metadata.ts"
import { drop } from "../../../network/channels.ts"
import { startClient, stopClient } from "../../../zookeeper/index.ts"
import { dropRequests, dropResponses } from "../../controller/control-requests.ts"
import type { ReceivedAlterPartition } from "../../controller/state.ts"
import type { ZkKafka } from "../../kafka.ts"
import { metadataInZooKeeper } from "../../metadata-in-zookeeper.ts"
import type { ClusterState } from "../../state.ts"

/** The processes of a cluster with ZooKeeper. */
export const processesWithZooKeeper = (kafka: ZkKafka): BrokerLifecycle<ClusterState> => ({
  start: startBroker,
  stop: (draft, broker, status) => stopBroker(kafka, draft, broker, status),
  noteLoss(draft, broker) {
    if (reportsLoss(kafka)) markLoss(draft, broker)
  },
  metadata: withJoiningMembers,
})

/** Starts a broker's process with what is on its disks. */
export function startBroker(draft: Draft<ClusterState>, broker: BrokerId): void {
  const mayLackRecords = draft.brokers[broker]?.mayLackRecords
  // `mayLackRecords` is on disk, so it is carried over when the process's state is reset, here and at a stop.
  draft.brokers[broker] = newBroker()
  if (mayLackRecords) markLoss(draft, broker)
  startClient(draft, brokerProcess(broker))
}

/**
 * Stops a broker's process; only what is on disk survives. Messages that it has sent may still arrive, except responses
 * on connections that the other side has closed. Controllers keep the requests that they have for it until they learn
 * that it is gone (`kafka.control-channel`).
 */
export function stopBroker(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  broker: BrokerId,
  status: "crashed" | "removed",
): void {
  const process = brokerProcess(broker)
  const mayLackRecords = draft.brokers[broker]?.mayLackRecords
  stopServing(kafka, draft, broker, status)
  if (mayLackRecords) markLoss(draft, broker)
  draft.controllers[broker] = null
  stopClient(draft, process)
  drop(draft.controlChannels, process, process)
  draft.lateRequests[broker] = []
  drop(draft.controllerRequestChannels, process, process)
  for (const other of kafka.brokers) {
    dropRequests(draft, broker, other)
    dropResponses(draft, other, broker)
    drop(draft.controllerRequestChannels, brokerProcess(other), process)
  }
}

/** A fix that no release has: a broker that may have lost records says so in all its later registrations. */
const reportsLoss = ({ behaviour }: ZkKafka): boolean => behaviour.leaderAfterLoss === "bounced"

function markLoss({ brokers }: Draft<ClusterState>, id: BrokerId): void {
  const broker = brokers[id]
  if (broker) broker.mayLackRecords = true
}

/**
 * The metadata that tells whether a broker loses data as an ISR member. A request for a new ISR outlives the leader that sent it.
 * While that request can succeed, its registered brokers count as members, because nobody can know of their restart yet.
 */
function withJoiningMembers(state: ClusterState): StoredMetadata {
  const metadata = metadataInZooKeeper(state)
  const requests = requestsInFlight(state)
  const partitions = metadata.partitions.map((stored) => {
    const joining = requests
      .filter(({ partition, change }) => partition === stored.partition && change.partitionEpoch === stored.version)
      .flatMap(({ change }) => change.isr.filter((member) => metadata.brokers[member] !== undefined))
    return { ...stored, isr: [...new Set([...stored.isr, ...joining])] }
  })
  return { ...metadata, partitions }
}

const requestsInFlight = (state: ClusterState): Pick<ReceivedAlterPartition, "partition" | "change">[] => [
  ...Object.values(state.controllerRequestChannels).flatMap((sent) =>
    sent.filter((one) => one.kind === "AlterPartition"),
  ),
  ...Object.values(state.controllers).flatMap((one) => (one?.task && "asked" in one.task ? [one.task.asked] : [])),
]
