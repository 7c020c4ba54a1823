import { cached } from "../../collections.ts"
import { type EnabledStep, initialState, type Model } from "../../engine/index.ts"
import type { BrokerId, DataPlane, StoredMetadata } from "../../model/broker/index.ts"
import { kraftCluster, kraftClusterConfig, metadataInLog, noKraftBudgets } from "../../model/kraft/index.ts"
import { upTo } from "../../model/up-to.ts"
import { clusterConfig, cluster as clusterModel, metadataInZooKeeper, noBudgets } from "../../model/zk-mode/index.ts"
import { type Cluster, modelledMost } from "../cluster.ts"
import { withRulesOf } from "../release.ts"

/** The partition that is written and read, and the topic that is created, to see whether that still works. */
export const partition = "orders-0"
export const newTopic = "created"

/** What a model is made of. Brokers without a copy change nothing for a partition, so the model has one broker for each copy. */
export type Modelled = Omit<Cluster, "brokers" | "racks">

/** The model of a partition that is about to be broken. */
export interface Trial {
  readonly brokers: readonly BrokerId[]
  readonly hasZooKeeper: boolean
  /** The cluster before anything has failed. */
  readonly atRest: Situation
  readonly config: object
  readonly model: Model<DataPlane>
  /** Finds the metadata that is committed. */
  readonly metadata: (state: DataPlane) => StoredMetadata
}

/** A state of the cluster, with what the model does not record. */
export interface Situation {
  readonly state: DataPlane
  /** Whether the controllers can commit anything. The model has all of them as one process. */
  readonly hasQuorum: boolean
  /** The brokers that run, and copy nothing from their leader. */
  readonly lagging: readonly BrokerId[]
  /** The numbers of the records that were acknowledged with acks=1. */
  readonly early: readonly number[]
  /** How the cluster got here. Null before anything has happened. */
  readonly trail: Trail | null
}

/** Some steps of the model, and what came before them. */
export interface Trail {
  readonly from: DataPlane
  readonly steps: readonly EnabledStep<DataPlane>[]
  readonly before: Trail | null
}

/** More than any run here needs, so that no event is refused because its budget is spent. */
const plenty = 100

const anything = {
  ...{ brokerCrashes: plenty, controlledShutdowns: plenty, lostDisks: plenty, lostTails: plenty },
  ...{ records: plenty, topicsCreated: plenty, cuts: plenty },
}

const trials = new Map<string, Trial>()

/** The model of one partition at rest, in which broker 1 leads and anything may happen. Equal settings share one. */
export function trialOf(modelled: Modelled): Trial {
  const { replicationFactor, minInsyncReplicas, uncleanElection, metadata, profiles } = modelled
  const quorum = metadata.kind === "kraft" ? null : metadata
  const key = JSON.stringify([replicationFactor, minInsyncReplicas, uncleanElection, quorum, profiles])
  return cached(trials, key, () => trialWith(modelled))
}

/** The same with a list of what may happen, and how often. */
export function trialWith(modelled: Modelled, allowed?: Readonly<Record<string, number>>): Trial {
  const { metadata, uncleanElection, replicationFactor } = modelled
  const minInsyncReplicas = Math.min(modelled.minInsyncReplicas, modelledMost)
  const topic = { partitions: 1, replicationFactor, minInsyncReplicas }
  const kafka = {
    brokers: replicationFactor,
    acks: ["all", "1"],
    uncleanElection: uncleanElection ? "on" : "off",
    topics: { orders: { ...topic, startIndex: 0 }, [newTopic]: { ...topic, exists: false } },
  }
  const common = { kafka, start: "settled", inFlight: "kept" }
  if (metadata.kind === "kraft") {
    const ofKraft = { ...noKraftBudgets, ...(allowed ?? { ...anything, controllerFailovers: plenty }) }
    const config = kraftClusterConfig.parse({ ...common, budgets: ofKraft, prompt: ["clients", "checkpoints"] })
    return trial(modelled, withRulesOf(modelled, config), kraftCluster, metadataInLog)
  }
  const { kind: _, ...zookeeper } = metadata
  const ofZooKeeper = { ...noBudgets, ...(allowed ?? { ...anything, serverCrashes: plenty }) }
  const config = clusterConfig.parse({
    ...common,
    zookeeper,
    budgets: ofZooKeeper,
    prompt: ["clients", "zookeeper", "control", "checkpoints"],
  })
  return trial(modelled, withRulesOf(modelled, config), clusterModel, metadataInZooKeeper)
}

/** The one place where the type of a state is hidden. Events need only what every cluster has. */
export function trial<C extends object, S extends DataPlane>(
  modelled: { readonly replicationFactor: number; readonly metadata: Pick<Modelled["metadata"], "kind"> },
  config: C,
  modelOf: (config: C) => Model<S>,
  metadata: (state: S) => StoredMetadata,
): Trial {
  const model = modelOf(config)
  return {
    brokers: upTo(modelled.replicationFactor),
    hasZooKeeper: modelled.metadata.kind === "zookeeper",
    atRest: { state: initialState(model), hasQuorum: true, lagging: [], early: [], trail: null },
    config,
    model: model as unknown as Model<DataPlane>,
    metadata: metadata as unknown as Trial["metadata"],
  }
}
