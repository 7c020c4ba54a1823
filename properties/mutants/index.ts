import type { Property } from "../../src/engine/index.ts"
import { clusterWrongModels } from "./cluster.ts"
import { compactionWrongModels } from "./compaction.ts"
import { consumerGroupWrongModels } from "./consumer-groups.ts"
import { exactlyOnceWrongModels } from "./exactly-once.ts"
import { groupWrongModels } from "./groups.ts"
import { healingWrongModels } from "./healing.ts"
import { judged } from "./judged.ts"
import { kip966WrongModels } from "./kip-966.ts"
import { kraftWrongModels } from "./kraft.ts"
import { kraftClusterWrongModels } from "./kraft-cluster.ts"
import { kraftQuorumWrongModels } from "./kraft-quorum.ts"
import { lastingFaultModels } from "./lasting-faults.ts"
import type { WrongModel } from "./mutant.ts"
import { publishedWrongModels } from "./published.ts"
import { publishedTxnWrongModels } from "./published-transactions.ts"
import { recordWrongModels } from "./records.ts"
import { serverWrongModels } from "./server.ts"
import { transactionWrongModels } from "./transactions.ts"
import { zabWrongModels } from "./zab.ts"
import { zooKeeperWrongModels } from "./zookeeper.ts"

export { judged, type WrongModel }

/** At least one mutant for each property. The property must fail on it. */
export const wrongModels: readonly WrongModel[] = [
  ...zooKeeperWrongModels,
  ...serverWrongModels,
  ...clusterWrongModels,
  ...healingWrongModels,
  ...recordWrongModels,
  ...lastingFaultModels,
  ...transactionWrongModels,
  ...publishedWrongModels,
  ...zabWrongModels,
  ...kraftWrongModels,
  ...kraftClusterWrongModels,
  ...kraftQuorumWrongModels,
  ...kip966WrongModels,
  ...publishedTxnWrongModels,
  ...groupWrongModels,
  ...consumerGroupWrongModels,
  ...exactlyOnceWrongModels,
  ...compactionWrongModels,
]

/**
 * A mutant that violates this very property. Models can share a property, and then one mutant serves them all.
 * They can also define different properties under one name, so the name is not enough.
 */
export const wrongModelOf = ({ name, says }: Pick<Property<object>, "name" | "says">): WrongModel | undefined =>
  wrongModels.find((one) => one.property === name && judged(one, "wrong").property.says === says)
