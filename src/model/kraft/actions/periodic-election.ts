import { type Action, action } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/index.ts"
import { withPeriodicElection } from "../controller/requested-election.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

/**
 * Every five minutes the controller tries to elect a leader for each partition that has none. This counts as healing, because a
 * cluster comes to rest long before that.
 */
export const electPeriodically = ({ kafka, rules }: Kraft): Action<KraftCluster> =>
  action<KraftCluster, { readonly partition: PartitionName }>("ElectPeriodically", {
    kind: "healing",
    cites: ["kraft.periodic-election"],
    choices: kafka.partitions.map((partition) => ({ partition })),
    guard(state, { partition }) {
      const { metadata } = newestVersion(state)
      return withPeriodicElection(rules, metadata, partition) !== metadata
    },
    effect(draft, { partition }) {
      append(draft, withPeriodicElection(rules, newestVersion(draft).metadata, partition))
    },
  })
