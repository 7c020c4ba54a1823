import { type Action, action } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/index.ts"
import { withPeriodicElection, withRebalancedLeader } from "../controller/requested-election.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

/** What a timer of the controller does to one partition. */
const periodicAction = (
  { kafka, rules }: Kraft,
  name: string,
  about: { readonly kind: "healing" | "protocol"; readonly cites: readonly string[] },
  change: typeof withPeriodicElection,
): Action<KraftCluster> =>
  action<KraftCluster, { readonly partition: PartitionName }>(name, {
    ...about,
    choices: kafka.partitions.map((partition) => ({ partition })),
    guard(state, { partition }) {
      const { metadata } = newestVersion(state)
      return change(rules, metadata, partition) !== metadata
    },
    effect(draft, { partition }) {
      append(draft, change(rules, newestVersion(draft).metadata, partition))
    },
  })

/**
 * Every five minutes the controller tries to elect a leader for each partition that has none. This counts as healing, because a
 * cluster comes to rest long before that.
 */
export const electPeriodically = (kraft: Kraft): Action<KraftCluster> =>
  periodicAction(
    kraft,
    "ElectPeriodically",
    { kind: "healing", cites: ["kraft.periodic-election"] },
    withPeriodicElection,
  )

/** With auto.leader.rebalance.enable, the controller gives a partition back to its first replica. It needs no budget, because only a fault or a request can undo it. */
export const rebalanceLeader = (kraft: Kraft): Action<KraftCluster> =>
  periodicAction(
    kraft,
    "RebalanceLeader",
    { kind: "protocol", cites: ["kraft.leader-rebalance"] },
    withRebalancedLeader,
  )
