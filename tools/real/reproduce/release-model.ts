// Builds the model of the cluster that a replay really starts. It has the size and the topics of the trace, but the
// rules of the real release and default settings. A trace may differ from that, and `departures` lists where.

import {
  createKafkaModel,
  type KafkaConfig,
  type KafkaModel,
  modeIn,
} from "../../../src/driver/instance/kafka-model.ts"
import type { ClusterShape } from "../../../src/driver/instance/recording.ts"
import { withReleaseRules } from "../../../src/driver/release.ts"
import { isObject, sameData } from "../../../src/engine/data.ts"
import type { Property } from "../../../src/engine/index.ts"
import { plainConfig } from "../../../src/formats/spec/plain-config.ts"
import { withValue } from "../../../src/formats/spec/profiled-config.ts"
import { propertiesByName } from "../../../src/formats/spec/system.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { type DataPlane, listAllBrokerIds } from "../../../src/model/broker/index.ts"
import { partAt } from "../../../src/support/validate.ts"

/** The cluster of a trace as a real release runs it. */
export interface ReleaseModel extends KafkaModel {
  readonly cluster: ClusterShape
  readonly config: KafkaConfig
  /** The property of the trace, or its parts. */
  readonly properties: readonly Property<DataPlane>[]
  readonly departures: readonly ConfigDifference[]
}

/** A rule or a setting of the trace that the real cluster does not have. */
export interface ConfigDifference {
  readonly id: string
  readonly inTrace: unknown
  readonly inCluster: unknown
}

/**
 * The keys that keep the trace's values. Each is either applied to the real cluster too, or read only by steps that
 * cannot run on real servers.
 */
const kept = [
  ...[
    "brokers",
    "spareBrokers",
    "brokerIds",
    "racks",
    "clients",
    "topics",
    "consumer",
    "remembersAcks1",
    "extraAcks",
  ].map((key) => `kafka.${key}`),
  ...["uncleanElection", "altersUncleanElection", "autoCreateTopics"].map((key) => `kafka.${key}`),
  ...["kraft.grain", "kraft.controllers", "kraft.spareControllers", "zookeeper.servers", "zookeeper.grain"],
  ...["kraft.racks", "zookeeper.racks", "start", "budgets"],
]

/** These keys only limit which runs a search visits, so a difference in them is not reported. */
const ofSearch = [
  "prompt",
  "diskReports",
  "late",
  "inFlight",
  "cutLinks",
  "shutdowns",
  "sites",
  "kafka.acks",
  "kafka.profile",
]

/** The budgets that a model needs to simulate the crashes and restarts of a single real controller. */
const forFailovers = { cuts: 100, controllerFailovers: 100 }

export const modeOf = ({ system }: Pick<Trace, "system">): ClusterShape["mode"] =>
  system.name === "kraft" ? "kraft" : "zookeeper"

/** Whether one process of the model stands for all KRaft controllers. */
export const hasOneController = (config: KafkaConfig): boolean => "kraft" in config && config.kraft.grain === "log"

/** The model of a trace of Kafka, with the rules of a release and the settings of the real cluster. */
export function createReleaseModel(trace: Trace, release: string): ReleaseModel {
  const own = trace.config as KafkaConfig
  const real = buildRealConfig(trace, release)
  const config = hasOneController(real)
    ? ({ ...real, budgets: { ...real.budgets, ...forFailovers } } as KafkaConfig)
    : real
  const mode = modeOf(trace)
  const brokers = own.kafka.brokers + own.kafka.spareBrokers
  const { name } = trace.property
  const all = propertiesByName(trace.system, config) as readonly Property<DataPlane>[]
  // A liveness property can consist of parts, each of which names its parent in `partOf`.
  const parts = all.filter((one) => one.kind === "afterHealing" && one.partOf?.name === name)
  return {
    ...createKafkaModel(config),
    config,
    cluster: {
      release,
      mode,
      brokers,
      ...(own.kafka.brokerIds && { brokerIds: listAllBrokerIds(own.kafka) }),
      quorum: quorumOf(config),
    },
    properties: parts.length > 0 ? parts : all.filter((one) => one.name === name),
    departures: diffConfigs(own, real),
  }
}

function quorumOf(config: KafkaConfig): number {
  if ("zookeeper" in config) return config.zookeeper.servers
  return hasOneController(config) ? 1 : config.kraft.controllers
}

/** The rules and settings of a trace that a real cluster of a release does not have. */
export const findConfigDifferences = (trace: Trace, release: string): readonly ConfigDifference[] =>
  diffConfigs(trace.config, buildRealConfig(trace, release))

function buildRealConfig(trace: Trace, release: string): KafkaConfig {
  let written: unknown = {}
  for (const id of kept) {
    const path = id.split(".")
    const value = partAt(trace.config, path)
    if (value !== undefined) written = withValue(written, path, value)
  }
  const config = plainConfig(trace.system.config).parse(written) as KafkaConfig
  return withReleaseRules({ profiles: { kafka: release }, metadata: { kind: modeIn(config) } }, config)
}

function diffConfigs(inTrace: unknown, inCluster: unknown, id = ""): readonly ConfigDifference[] {
  // A real broker has one log directory.
  if (id === "kafka.logDirectories" && inTrace === 1) return []
  // An optional switch that is absent is off.
  if (ofSearch.includes(id) || sameData(inTrace ?? false, inCluster ?? false)) return []
  if (!isObject(inTrace) || !isObject(inCluster)) return [{ id, inTrace, inCluster }]
  return Object.keys({ ...inTrace, ...inCluster }).flatMap((key) =>
    diffConfigs(partAt(inTrace, [key]), partAt(inCluster, [key]), id === "" ? key : `${id}.${key}`),
  )
}
