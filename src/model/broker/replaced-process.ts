/**
 * A second process can start with the id of a running broker, and take over that id. The state then has the new process
 * under the id, and keeps the old one in `replaced`, with its replicas and its connected clients. Those clients keep
 * using the old process until their connections close.
 */
import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import type { Step } from "../../engine/index.ts"
import { type Budgets, hasBudget } from "../budgets.ts"
import { linkName, splitLink } from "../network/state.ts"
import { loseData } from "./actions/brokers/data-loss.ts"
import type { BrokerLifecycle } from "./actions/brokers/lifecycle.ts"
import type { Kafka } from "./config.ts"
import { brokerProcess, clientProcess, replicaName } from "./names.ts"
import type { BrokerId, DataPlane, ReplacedProcess } from "./state.ts"
import type { StoredMetadata } from "./stored-metadata.ts"

/** The list of replaced processes at the start. A state has it only if a second process can start. */
export const noReplacedProcesses = (budgets: Budgets): Pick<DataPlane, "replaced"> =>
  hasBudget({ budgets }, "secondBrokers") ? { replaced: [] } : {}

/** Whether a step starts a second process with a broker's id. The broker can then be another process than before the step. */
export const startsSecondProcess = ({ action, choice }: Step, broker: BrokerId): boolean =>
  action === "StartSecondBroker" && (choice as { readonly broker: BrokerId }).broker === broker

/** The parts of a state that the processes of brokers hold. */
export type BrokerProcesses = Pick<DataPlane, "brokers" | "metadata" | "replicas" | "replaced" | "newestReplicas">

/** The old processes that a client is connected to. */
export const findOldProcesses = ({ replaced = [] }: BrokerProcesses, client: number): readonly ReplacedProcess[] =>
  replaced.filter(({ clients }) => clients.includes(client))

/** A view of a state in which an old process has its id. Changes to its replicas reach the state. */
export const withProcess = <S extends BrokerProcesses>(state: S, old: ReplacedProcess): S => ({
  ...state,
  brokers: { ...state.brokers, [old.broker]: old.process },
  metadata: { ...state.metadata, [old.broker]: old.metadata },
  replicas: { ...state.replicas, ...old.replicas },
  newestReplicas: state.newestReplicas ?? state.replicas,
})

/**
 * A new process takes the id of a running broker. It runs on another machine, so its disks are empty and its links
 * work. The old process keeps its logs and its clients. `processes` has the mode's own functions that stop and start a
 * broker.
 */
export function replaceProcess<S extends DataPlane>(
  kafka: Kafka,
  draft: Draft<S>,
  broker: BrokerId,
  processes: BrokerLifecycle<S>,
): void {
  const plane = draft as Draft<DataPlane>
  const old = snapshotProcess(kafka, plane, broker)
  // Stopping a process drops the requests that are in flight to it. The old process keeps running, so they are put
  // back.
  const requests = old.clients.map((client) => {
    const link = linkName(clientProcess(client), brokerProcess(broker))
    return [link, current(plane.clientChannels[link] ?? [])]
  })
  processes.stop(draft, broker, "crashed")
  Object.assign(plane.clientChannels, Object.fromEntries(requests))
  if (old.clients.length > 0) plane.replaced?.push(old as Draft<ReplacedProcess>)

  // Nothing is left of any replica on the new machine. The history records this loss with the cause `secondBroker`.
  loseData(kafka, plane, withOthersInSync(processes.metadata(draft), broker), broker, () => null, "secondBroker")
  for (const name of Object.keys(old.replicas)) plane.replicas[name] = null
  plane.checkpoints[broker] = {}
  processes.emptyDisk?.(draft, broker)
  processes.noteLoss?.(draft, broker)
  healServerLinks(kafka, plane, broker)
  processes.start(draft, broker)
}

/**
 * While other brokers are in the ISR, the properties treat the new disk like any lost one. The records of the last member have no such
 * exemption: they are still on its disk, and the old process may acknowledge more.
 */
const withOthersInSync = (metadata: StoredMetadata, broker: BrokerId): StoredMetadata => ({
  ...metadata,
  partitions: metadata.partitions.filter(({ isr }) => isr.some((member) => member !== broker)),
})

/** A broker's process as it is now, with the clients that have its address. */
function snapshotProcess(kafka: Kafka, draft: Draft<DataPlane>, broker: BrokerId): ReplacedProcess {
  const names = kafka.partitions.map((partition) => replicaName(broker, partition))
  const isConnected = (client: number): boolean =>
    draft.clients[clientProcess(client)]?.metadata?.brokers.includes(broker) === true &&
    !findOldProcesses(draft, client).some((earlier) => earlier.broker === broker)
  return {
    broker,
    clients: kafka.clients.filter(isConnected),
    process: current(draft.brokers[broker]) as ReplacedProcess["process"],
    metadata: current(draft.metadata[broker]) as ReplacedProcess["metadata"],
    replicas: Object.fromEntries(names.map((name) => [name, current(draft.replicas[name] ?? null)])),
  }
}

/** The links of a broker id to other servers are those of the new machine from now on. */
function healServerLinks(kafka: Kafka, { links }: Draft<DataPlane>, broker: BrokerId): void {
  const clients = kafka.clients.map(clientProcess)
  for (const link of Object.keys(links)) {
    const both = Object.values(splitLink(link))
    if (both.includes(brokerProcess(broker)) && !both.some((end) => clients.includes(end))) links[link] = true
  }
}
