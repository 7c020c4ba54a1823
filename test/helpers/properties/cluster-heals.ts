import { clusterHealsParts } from "../../../properties/kafka/cluster-heals.ts"
import { type AfterHealing, withParentProperties } from "../../../src/engine/index.ts"
import type { ClusterState } from "../../../src/model/zk-mode/index.ts"

/** All parts of `cluster-heals` with ZooKeeper, as one property. */
export const clusterHeals = withParentProperties(clusterHealsParts).at(-1) as AfterHealing<ClusterState>
