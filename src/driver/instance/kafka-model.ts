// One interface for the models of KRaft and of ZooKeeper mode, for code that sends them admin requests.

import { type DataPlane, listBrokerIds } from "../../model/broker/index.ts"
import type { AdminRequest, Answered } from "../../model/broker/requests.ts"
import * as kraft from "../../model/kraft/index.ts"
import type { Rules } from "../../model/rules.ts"
import * as zk from "../../model/zk-mode/index.ts"
import { type ClusterDriver, newDriver } from "../driver.ts"
import type { ClusterShape } from "./recording.ts"
import type { ViewOptions } from "./view.ts"

export type KafkaConfig = kraft.KraftClusterConfig | zk.ClusterConfig

/** A model of either mode that takes requests. It hides the type of its state, as a driver does. */
export interface KafkaModel extends ClusterDriver, ViewOptions {
  readonly administer: (state: DataPlane, topic: string, request: AdminRequest) => Answered<DataPlane>
}

type Administer = (config: KafkaConfig, ...request: Parameters<KafkaModel["administer"]>) => Answered<DataPlane>

export const modeIn = (config: KafkaConfig): ClusterShape["mode"] => ("kraft" in config ? "kraft" : "zookeeper")

export function createKafkaModel(config: KafkaConfig, rules: Rules = {}): KafkaModel {
  const mode = modeIn(config)
  // `newDriver` takes the number of brokers as `replicationFactor`, and numbers them from 1. Their real ids replace those below.
  const sizes = { replicationFactor: config.kafka.brokers, metadata: { kind: mode } }
  const administer = (mode === "kraft" ? kraft.administer : zk.administer) as unknown as Administer
  return {
    ...("kraft" in config
      ? newDriver(sizes, config, () => kraft.kraftCluster(config, rules), kraft.metadataInLog)
      : newDriver(sizes, config, () => zk.cluster(config, rules), zk.metadataInZooKeeper)),
    brokers: listBrokerIds(config.kafka).initial,
    mode,
    behaviour: config.kafka,
    administer: (...request) => administer(config, ...request),
  }
}

/**
 * The response that the client gets, once the cluster is at rest. With ZooKeeper, some accepted requests wait for their effect,
 * and `timesOut` says whether that has failed to come.
 */
export const finalResponse = ({ answer, timesOut }: Answered<DataPlane>, atRest: DataPlane): string =>
  timesOut?.(atRest) ? "REQUEST_TIMED_OUT" : answer
