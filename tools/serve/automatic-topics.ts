// Creates topics on demand, as Kafka does: those that clients ask for, and the internal topics of the coordinators.

import type { BrokerId } from "../../src/model/broker/ids.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import { activeBrokers, placeReplicas } from "../../src/model/kraft/controller/placement.ts"
import { offsetsLog, transactionLog } from "../../src/model/transactions/entries.ts"
import type { ClusterServer } from "./server.ts"
import type { ServedSettings } from "./settings.ts"
import { topicsAt } from "./topic-index.ts"
import { type ApiError, addTopic, isInternal, type TopicToCreate } from "./topics.ts"

/** The partition whose leader is the coordinator. */
export const coordinatorLogs = { groups: offsetsLog, transactions: transactionLog }

/** Creates a topic that a request needs, with the brokers' defaults (AutoTopicCreationManager). */
export function autoCreate(server: ClusterServer, name: string): ApiError | null {
  if (!isInternal(name)) return addTopic(server, { name })
  const refused = addTopic(server, { name, ...chooseLayout(server, name) })
  // A client sees only COORDINATOR_NOT_AVAILABLE.
  if (refused?.[0] === "INVALID_REPLICATION_FACTOR") server.warn(`Cannot create ${name}: ${refused[1]}.`)
  return refused
}

/**
 * Creates a coordinator's topic unless it exists, and lets the coordinator load. Returns whether the topic exists then.
 */
export function ensureInternalTopic(server: ClusterServer, kind: keyof typeof coordinatorLogs): boolean {
  const name = topicOf(coordinatorLogs[kind])
  if (topicsAt(server).byName.has(name)) return true
  const refused = autoCreate(server, name)
  server.driver.settle()
  return refused === null
}

/** The coordinator or, while its topic does not exist, the broker that would become it. */
export function expectedCoordinator(server: ClusterServer, kind: keyof typeof coordinatorLogs): BrokerId | null {
  const { kraft, metadata } = server.driver
  const partition = metadata.partitions[coordinatorLogs[kind]]
  if (partition !== undefined) return partition.leader
  const layout = chooseLayout(server, topicOf(coordinatorLogs[kind]))
  const start = { startIndex: layout.startIndex, shift: 0, firstPartition: 0 }
  return placeReplicas(kraft.kafka, metadata, layout, start)?.[0]?.[0] ?? null
}

type Layout = Pick<TopicToCreate, "settings"> &
  Readonly<Record<"partitions" | "replicationFactor" | "startIndex", number>>

/**
 * The size, the settings and the first leader of an internal topic. A template's `startIndex` is a position among all
 * brokers, but placement counts only the active ones. So the index is converted, and the loss of another broker does
 * not change the leader.
 */
function chooseLayout({ plan, driver }: ClusterServer, name: string): Layout {
  const layout = name === topicOf(offsetsLog) ? offsetsTopic(plan.settings) : transactionsTopic(plan.settings)
  const active = activeBrokers(driver.kraft.kafka, driver.metadata)
  return { ...layout, startIndex: active.filter((broker) => broker <= layout.startIndex % plan.brokers).length }
}

/** Broker 2 (index 1) leads it, so that a fault of broker 1, which leads the first topic, spares the coordinator. */
const offsetsTopic = (settings: ServedSettings): Layout => ({
  partitions: 1,
  startIndex: 1,
  replicationFactor: settings.number("offsets.topic.replication.factor"),
  settings: new Map([
    ["cleanup.policy", "compact"],
    ["compression.type", "producer"],
    ["segment.bytes", "104857600"],
  ]),
})

const transactionsTopic = (settings: ServedSettings): Layout => ({
  partitions: 1,
  startIndex: 2,
  replicationFactor: settings.number("transaction.state.log.replication.factor"),
  settings: new Map([
    ["cleanup.policy", "compact"],
    ["compression.type", "uncompressed"],
    ["segment.bytes", "104857600"],
    ["min.insync.replicas", settings.text("transaction.state.log.min.isr")],
    ["unclean.leader.election.enable", "false"],
  ]),
})
