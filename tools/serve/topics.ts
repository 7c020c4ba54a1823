// Validates new topics and topic settings as Kafka does, and passes them to the model's controller.

import type { TopicName } from "../../src/model/broker/ids.ts"
import { topicOf } from "../../src/model/broker/names.ts"
import type { AdminTopicSettings } from "../../src/model/broker/requests.ts"
import { metricName, topicName } from "../../src/model/broker/topics-config.ts"
import type { ControllerDecision } from "../../src/model/kraft/controller/decision.ts"
import type { TopicAssignment } from "../../src/model/kraft/controller/placement.ts"
import { placeReplicas } from "../../src/model/kraft/controller/placement.ts"
import { withSettings } from "../../src/model/kraft/controller/topic-settings.ts"
import { withAssignedTopic } from "../../src/model/kraft/controller/topics.ts"
import { offsetsLog, transactionLog } from "../../src/model/transactions/entries.ts"
import type { ErrorName } from "../wire/kafka/errors.ts"
import type { ClusterServer } from "./server.ts"
import { validateOverrides } from "./settings/checks.ts"
import { isTrue, type SettingOverrides } from "./settings.ts"
import { topicsAt } from "./topic-index.ts"

const partitionsMax = 2000

const internalTopics = [offsetsLog, transactionLog].map(topicOf)

/** The name under which requests know the log of the controllers. */
export const metadataTopic = "__cluster_metadata"

export const isInternal = (topic: string): boolean => internalTopics.includes(topic)

/** An error of Kafka, and its message. */
export type ApiError = readonly [error: ErrorName, message?: string]

export interface TopicToCreate {
  readonly name: string
  readonly partitions?: number | undefined
  readonly replicationFactor?: number | undefined
  readonly assignment?: TopicAssignment | undefined
  readonly settings?: ReadonlyMap<string, string | null>
  /** The place among the brokers of the first leader. */
  readonly startIndex?: number
}

export const validateTopicName = (name: string): ApiError | null =>
  topicName.test(name)
    ? null
    : ["INVALID_TOPIC_EXCEPTION", "a name has up to 249 letters, digits, dots, hyphens and underscores"]

const internalCount = (server: ClusterServer): number =>
  internalTopics.filter((name) => topicsAt(server).byName.has(name)).length

/** The partitions of the two coordinators do not count. */
export function checkPartitionLimit(server: ClusterServer, added: number): ApiError | null {
  if (topicsAt(server).partitionCount - internalCount(server) + added <= partitionsMax) return null
  return ["POLICY_VIOLATION", `a served cluster has at most ${partitionsMax} partitions`]
}

export const checkSettingsLimit = ({ plan }: ClusterServer): ApiError | null =>
  plan.settings.size > 32 * 2 ** 20 ? ["POLICY_VIOLATION", "a served cluster keeps at most 32 MiB of settings"] : null

/** The settings that the model has. */
function toModelSettings({ plan }: ClusterServer, overrides: SettingOverrides): AdminTopicSettings {
  const value = (name: string): string => overrides.get(name) ?? plan.settings.defaultOf("topic", name)
  return {
    minInsyncReplicas: Number(value("min.insync.replicas")),
    uncleanElection: isTrue(value("unclean.leader.election.enable")),
  }
}

/** Checks the name and the settings of a new topic. Kafka does that before it looks at the partitions. */
export function validateTopic(server: ClusterServer, { name, settings = new Map() }: TopicToCreate): ApiError | null {
  if (name === metadataTopic) return ["INVALID_REQUEST", "the name is reserved for the metadata log"]
  const twin = topicsAt(server).byMetricName.get(metricName(name))?.name
  if (twin === name) return ["TOPIC_ALREADY_EXISTS", `Topic '${name}' already exists.`]
  if (twin !== undefined) return ["INVALID_TOPIC_EXCEPTION", `the name collides with ${twin}`]
  const problem = validateOverrides(server.plan.settings, "topic", settings)
  return validateTopicName(name) ?? (problem === undefined ? checkSettingsLimit(server) : ["INVALID_CONFIG", problem])
}

/** Validates a new topic, places its replicas, and has the controller create it. Returns the error, or null. */
export function addTopic(server: ClusterServer, wanted: TopicToCreate, validateOnly = false): ApiError | null {
  const { driver, plan } = server
  const { kraft, metadata, nextTopicId: topicId } = driver
  const {
    name,
    partitions = server.number("num.partitions"),
    replicationFactor = server.number("default.replication.factor"),
    // Topics begin at broker 1, 2, 3 and so on, whenever the internal ones appear.
    startIndex = topicId - 1 - internalCount(server),
  } = wanted
  const wrongFactor: ApiError = [
    "INVALID_REPLICATION_FACTOR",
    `expected a replication factor from 1 to ${plan.brokers}, the number of brokers, found ${replicationFactor}`,
  ]
  // The single partition of an internal topic does not count against the limit.
  const countedPartitions = isInternal(name) ? partitions - 1 : partitions
  const refused = validateTopic(server, wanted) ?? checkPartitionLimit(server, countedPartitions)
  if (refused !== null) return refused
  if (replicationFactor < 1 && !wanted.assignment) return wrongFactor
  if (partitions < 1) return ["INVALID_PARTITIONS", "a topic needs at least 1 partition"]
  // Kafka draws `startIndex` and `shift`, the distance between a partition's replicas, at random. Here they are fixed.
  const start = { startIndex, shift: 0, firstPartition: 0 }
  const assignment = wanted.assignment ?? placeReplicas(kraft.kafka, metadata, { partitions, replicationFactor }, start)
  if (assignment === undefined) return wrongFactor
  const overrides = new Map(wanted.settings) as SettingOverrides
  const created = { topic: name, topicId, assignment, ...toModelSettings(server, overrides) }
  const decision = withAssignedTopic(kraft.rules, metadata, created)
  if (typeof decision === "string") return [decision]
  if (validateOnly) return null
  plan.settings.replace("topic", name, overrides)
  const error = driver.administer(decision)
  return error && [error]
}

/** Tells the controller the current settings of some topics. */
export function applySettings(server: ClusterServer, topics: Iterable<TopicName>): ApiError | null {
  const { driver, plan } = server
  let decision: ControllerDecision = driver.metadata
  for (const topic of topics)
    if (typeof decision !== "string")
      decision = withSettings(
        driver.kraft.rules,
        decision,
        topic,
        toModelSettings(server, plan.settings.overrides("topic", topic)),
      )
  const error = driver.administer(decision)
  return error && [error]
}
