// Recognises the values of Bitnami's Kafka chart by their keys, because a values file does not name its chart.

import type { YamlPart } from "../yaml-part.ts"
import { valueAt } from "./helm-values.ts"

const words = (text: string): readonly string[] => text.trim().split(/\s+/)

/**
 * The keys before chart 24 that stand for settings of Kafka (bitnami/charts, `bitnami/kafka/values.yaml` of 11 to 23).
 */
export const oldSettings = {
  defaultReplicationFactor: "default.replication.factor",
  offsetsTopicReplicationFactor: "offsets.topic.replication.factor",
  transactionStateLogReplicationFactor: "transaction.state.log.replication.factor",
  transactionStateLogMinIsr: "transaction.state.log.min.isr",
} as const

/** Keys that only the charts before 24 have, and that other charts do not use. */
export const oldKeys = [
  ...Object.keys(oldSettings),
  ...words(`deleteTopicEnable autoCreateTopicsEnable allowPlaintextListener minBrokerId logsDirs auth.clientProtocol
    auth.interBrokerProtocol kraft.processRoles`),
]

/** Keys of the charts before 24 that only fit Kafka. A chart that someone wrote for their own use may have them too. */
export const oldTuning =
  words(`logFlushIntervalMessages logFlushIntervalMs logRetentionBytes logRetentionCheckIntervalMs logRetentionHours
  logSegmentBytes maxMessageBytes numIoThreads numNetworkThreads numPartitions numRecoveryThreadsPerDataDir
  socketReceiveBufferBytes socketRequestMaxBytes socketSendBufferBytes zookeeperConnectionTimeoutMs zookeeperChrootPath
  advertisedListeners listenerSecurityProtocolMap interBrokerListenerName allowEveryoneIfNoAclFound`)

/** Keys in Bitnami's style. Its charts for other programs have them too. */
const styleKeys =
  words(`externalAccess.enabled externalAccess.service volumePermissions logPersistence podAffinityPreset podAntiAffinityPreset
  nodeAffinityPreset extraEnvVars extraDeploy diagnosticMode pdb.create heapOpts metrics.kafka metrics.jmx global.storageClass
  zookeeper.replicaCount zookeeper.persistence zookeeper.auth`)

/** Keys that only the charts from 24 on have. Other charts have some of them too. */
export const newKeys =
  words(`controller.replicaCount broker.replicaCount controller.controllerOnly controller.persistence
  broker.persistence controller.extraConfig broker.extraConfig extraConfig extraConfigYaml overrideConfiguration
  controller.overrideConfiguration broker.overrideConfiguration listeners.client listeners.interbroker listeners.controller`)

/** Keys that belong to no other chart that we know of. */
const ownKeys =
  words(`controller.controllerOnly listeners.client.protocol listeners.interbroker listeners.controller.protocol
  sasl.client.users sasl.interbroker kraft.clusterId kraftVersion provisioning.topics externalZookeeper.servers
  externalAccess.controller externalAccess.broker externalAccess.autoDiscovery brokerRackAssignment brokerRackAwareness`)

/** Keys with which other charts count their brokers or set them up. */
const foreignKeys =
  words(`apiVersion services replicas brokers configurationOverrides imageTag controller.replicas broker.replicas
  bookkeeper nodePools kafkaConfig cluster statefulset strimzi shards kafkaHeapOptions envOverrides`)

/**
 * Whether a mapping has values for Bitnami's Kafka chart. Bitnami's image proves that, and another chart's key or image
 * rules it out. Otherwise it takes one key that only this chart has, or several weaker signs. `isNested` says that the
 * mapping is under the key `kafka`, which is such a sign.
 */
function fits(root: YamlPart, isNested: boolean): boolean {
  const has = (path: string): boolean => valueAt(root, path) !== undefined
  const image = valueAt(root, "image.repository")?.text ?? root.at("image")?.text
  if (/bitnami\w*\/kafka$/.test(image ?? "") && has("image.repository")) return true
  if (
    foreignKeys.some(has) ||
    (image !== undefined && (!/\/kafka$/.test(image) || /^(apache|wurstmeister)\//.test(image)))
  )
    return false
  const counts = ["controller.replicaCount", "broker.replicaCount"].filter(has).length
  const hints = words(
    "kraft.enabled extraConfig extraConfigYaml overrideConfiguration controller.extraConfig controller.overrideConfiguration",
  )
  if (ownKeys.some(has) || counts === 2 || (counts === 1 && (isNested || hints.some(has)))) return true
  // Three weak signs are enough, if one of them points to Kafka and one to Bitnami.
  const ofKafka = [...oldTuning, "metrics.kafka"].filter(has).length + Number(isNested)
  const ofStyle = styleKeys.filter(has).length
  if (ofKafka > 0 && ofStyle > 0 && ofKafka + ofStyle + Number(has("replicaCount")) >= 3) return true
  const marks = oldKeys.filter(has).length
  return (
    marks >= 2 ||
    (has("replicaCount") && (marks === 1 || has("kraft.enabled") || (isNested && has("zookeeper.replicaCount"))))
  )
}

/**
 * The part of a document that has the chart's values: all of it, or the key `kafka` of a chart that includes this one.
 */
export function findChartValues(root: YamlPart): YamlPart | undefined {
  const nested = root.at("kafka")
  if (root.at("apiVersion") !== undefined) return undefined
  if (nested !== undefined && fits(nested, true)) return nested
  return nested === undefined && fits(root, false) ? root : undefined
}
