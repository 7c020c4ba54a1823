import { systems } from "../../../properties/systems.ts"
import { cached } from "../../collections.ts"
import { dataText } from "../../engine/data.ts"
import { invariant, QuorateError } from "../../errors.ts"
import type { DataPlane } from "../../model/broker/index.ts"
import type { AdminRequest, Answered } from "../../model/broker/requests.ts"
import * as kraft from "../../model/kraft/index.ts"
import * as zk from "../../model/zk-mode/index.ts"
import { override, parseOverride } from "../../spec/overrides.ts"
import type { Metadata } from "../../survive/cluster.ts"
import { profileOf, withRulesOf } from "../../survive/release.ts"
import { type Trial, trial } from "../../survive/runs/trial.ts"
import { systemOf } from "../tape/stored.ts"
import type { ClusterShape } from "../tape/tape.ts"
import type { Viewed } from "./view.ts"

/** Every topic of a tape has a model of its own, and has this name there. */
export const modelTopic = "orders"

/** The model of a real cluster with one topic, which does not exist at first. All its processes have just been started. */
export interface Twin extends Trial, Viewed {
  readonly administer: (state: DataPlane, request: AdminRequest) => Answered<DataPlane>
}

/** The rules of the model. Default: the profile of the release that was recorded. */
export interface Rules {
  /** Another profile, such as `kafka-4.2`. */
  readonly profile?: string
  /** Single rules, as `--set` takes them: `kafka.isrShrink=silent`. */
  readonly set?: readonly string[]
}

/** Each event gets these budgets afresh. */
const oneOfEach = { brokerCrashes: 1, controlledShutdowns: 1, lostDisks: 1 }

const twins = new Map<string, Twin>()

/** `partitions` is the largest number that the topic ever has. Tapes of equal clusters share their twins. */
export const twinOf = (cluster: ClusterShape, partitions: number, rules: Rules): Twin =>
  cached(twins, dataText([cluster, partitions, rules]), () => newTwin(cluster, partitions, rules))

function newTwin(cluster: ClusterShape, partitions: number, rules: Rules): Twin {
  const { mode, brokers, quorum } = cluster
  const topics = { [modelTopic]: { exists: false, expandsTo: partitions, replicationFactor: 1 } }
  const kafka = { brokers, topics, consumer: "idle" }
  const common = { start: "cold", inFlight: "kept" }
  const sizes = { replicationFactor: brokers, metadata: metadataOf(cluster) }
  if (mode === "kraft") {
    const budgets = { ...kraft.noKraftBudgets, ...oneOfEach, controllerFailovers: 1 }
    const config = withRules(cluster, rules, kraft.kraftClusterConfig.parse({ ...common, kafka, budgets }))
    const administer = administering(config, kraft.administer)
    return {
      ...trial(sizes, config, kraft.kraftCluster, kraft.metadataInLog),
      mode,
      behaviour: config.kafka,
      administer,
    }
  }
  const plain = zk.clusterConfig.parse({
    ...common,
    kafka: { ...kafka, altersUncleanElection: true, removesReplicasOneByOne: true },
    zookeeper: { servers: quorum },
    budgets: { ...zk.noBudgets, ...oneOfEach, serverCrashes: 1, serverDiskLosses: 1 },
  })
  const config = withRules(cluster, rules, plain)
  const administer = administering(config, zk.administer)
  return { ...trial(sizes, config, zk.cluster, zk.metadataInZooKeeper), mode, behaviour: config.kafka, administer }
}

const metadataOf = ({ mode, quorum }: ClusterShape): Metadata =>
  mode === "kraft" ? { kind: mode, controllers: quorum, onBrokers: false } : { kind: mode, servers: quorum }

/** Hides the type of the state, as a trial does. */
const administering =
  <C, S>(config: C, administer: (config: C, state: S, topic: string, request: AdminRequest) => Answered<S>) =>
  (state: DataPlane, request: AdminRequest): Answered<DataPlane> =>
    administer(config, state as S, modelTopic, request) as unknown as Answered<DataPlane>

function withRules<C>(cluster: ClusterShape, { profile = cluster.release, set = [] }: Rules, config: C): C {
  const name = systemOf(cluster.mode)
  const named = profileOf(name, profile)
  if (typeof named === "string") throw new QuorateError("USAGE", `no model can follow this tape: ${named}`)
  const system = systems.find((one) => one.name === name)
  invariant(system, `no system ${name}`)
  const ofRelease = withRulesOf({ profiles: { kafka: profile }, metadata: metadataOf(cluster) }, config)
  return override(system, ofRelease, set.map(parseOverride)) as C
}
