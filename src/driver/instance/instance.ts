// Builds the model that follows one topic of a recording: a cluster of the recorded size, with the release's rules.

import { toCanonicalJson } from "../../engine/data.ts"
import { systemOf } from "../../formats/spec/kafka-mode.ts"
import { applyOverrides, parseOverride } from "../../formats/spec/overrides.ts"
import * as kraft from "../../model/kraft/index.ts"
import type { Rules } from "../../model/rules.ts"
import * as zk from "../../model/zk-mode/index.ts"
import { cached } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { findBuiltInSystem, findReleaseProfile, withReleaseRules } from "../release.ts"
import { createKafkaModel, type KafkaConfig, type KafkaModel } from "./kafka-model.ts"
import type { ClusterShape } from "./recording.ts"

/** Every topic of a recording has a model of its own, and has this name there. */
export const modelTopic = "orders"

/**
 * The model of a real cluster with one topic, which does not exist at first. All its processes have just been started.
 */
export type TopicModel = KafkaModel

/** The rules of the model. Default: the profile of the release that was recorded. */
export interface RuleSelection {
  /** Another profile, such as `kafka-4.2`. */
  readonly profile?: string
  /** Single rules, as `--set` takes them: `kafka.isrShrink=silent`. */
  readonly set?: readonly string[]
  /** Functions that decide in place of the servers, as in a mutant. */
  readonly replaced?: Rules
}

/** One of each fault is enough, because `servers.ts` restores the budgets before each server event. */
const oneOfEach = { brokerCrashes: 1, controlledShutdowns: 1, lostDisks: 1 }

const instances = new Map<string, TopicModel>()

/** `partitions` is the largest number that the topic ever has. Recordings of equal clusters share their instances. */
export function getTopicModel(cluster: ClusterShape, partitions: number, rules: RuleSelection): TopicModel {
  const create = (): TopicModel => ({
    ...createKafkaModel(withRules(cluster, rules, buildConfig(cluster, partitions)), rules.replaced),
    hasRelays: cluster.hasRelays,
  })
  return rules.replaced ? create() : cached(instances, toCanonicalJson([cluster, partitions, rules]), create)
}

function buildConfig({ mode, brokers, brokerIds, quorum }: ClusterShape, partitions: number): KafkaConfig {
  // The requests of the recording create the topic, and `expandsTo` leaves room for all its partitions.
  const topics = { [modelTopic]: { exists: false, expandsTo: partitions, replicationFactor: 1 } }
  const kafka = { brokers, ...(brokerIds && { brokerIds }), topics, consumer: "idle" }
  // All processes have just started, and a cut link keeps its messages until it heals.
  const common = { start: "cold", inFlight: "kept" }
  if (mode === "kraft") {
    const budgets = { ...kraft.noKraftBudgets, ...oneOfEach, controllerFailovers: 1 }
    return kraft.kraftClusterConfig.parse({ ...common, kafka, budgets })
  }
  return zk.clusterConfig.parse({
    ...common,
    kafka: { ...kafka, altersUncleanElection: true, removesReplicasOneByOne: true },
    zookeeper: { servers: quorum },
    budgets: { ...zk.noBudgets, ...oneOfEach, serverCrashes: 1, serverDiskLosses: 1 },
  })
}

function withRules(
  { mode, release }: ClusterShape,
  { profile = release, set = [] }: RuleSelection,
  config: KafkaConfig,
): KafkaConfig {
  const name = systemOf(mode)
  const named = findReleaseProfile(name, profile)
  if (typeof named === "string") throw new QuorateError("USAGE", `no model can follow this recording: ${named}`)
  // The release's rule choices come first, so that those of `set` can replace them.
  const ofRelease = withReleaseRules({ profiles: { kafka: profile }, metadata: { kind: mode } }, config)
  return applyOverrides(findBuiltInSystem(name), ofRelease, set.map(parseOverride)) as KafkaConfig
}
