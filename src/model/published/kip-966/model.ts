import type { Model } from "../../../engine/model.ts"
import { alterPartitionActions } from "./alter-partition.ts"
import type { Kip966Config } from "./config.ts"
import { kip966Timeline } from "./descriptions.ts"
import { fencingActions } from "./fencing.ts"
import { fetchActions } from "./fetching.ts"
import { initialKip966 } from "./initial.ts"
import { metadataActions } from "./metadata-update.ts"
import { reassignmentActions } from "./reassignment.ts"
import { registrationActions } from "./registration.ts"
import { shutdownActions } from "./shutdowns.ts"
import { type Kip966State, kip966Components } from "./state.ts"
import { writeActions } from "./writes.ts"

/** The published specification of KIP-966, action by action: kafka_replication_kip_966 of Vanlightly/kafka-tlaplus. */
export const kip966 = (config: Kip966Config): Model<Kip966State> => ({
  name: "kraft/published/kip-966",
  initial: initialKip966(config),
  components: kip966Components,
  actions: [
    ...registrationActions(config),
    ...metadataActions(config),
    ...alterPartitionActions(config),
    ...fetchActions(config),
    ...writeActions(config),
    ...shutdownActions(config),
    ...fencingActions(config),
    ...reassignmentActions(config),
  ],
  story: kip966Timeline,
})
