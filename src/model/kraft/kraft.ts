import { createKafka, type Kafka, withFixedChoices } from "../broker/index.ts"
import type { Rules as ReplacedRules } from "../rules.ts"
import { transactionSupport } from "../transactions/replicated/support.ts"
import { isrInMetadataLog } from "./brokers/isr-in-metadata-log.ts"
import type { KraftClusterConfig } from "./config.ts"
import type { ControllerRules } from "./controller/elections.ts"
import type { KraftCluster } from "./state.ts"

/** The brokers of a cluster, and how its controller behaves. */
export interface Kraft {
  readonly kafka: Kafka
  readonly rules: ControllerRules
  /** auto.leader.rebalance.enable */
  readonly rebalancesLeaders: boolean
  /** Whether some controller is active, so that requests have a response. */
  isActive(state: Pick<KraftCluster, "controller">): boolean
}

export function createKraft(config: KraftClusterConfig, replacedRules: ReplacedRules = {}): Kraft {
  const brokerEpochInAlterPartition = config.kraft.isrMemberEpochs === "compared" ? "compared" : "notSent"
  const behaviour = { ...withFixedChoices(config.kafka), brokerEpochInAlterPartition } as const
  return {
    kafka: createKafka(behaviour, isrInMetadataLog, {
      sendsTopicIds: true,
      stripesReplicas: true,
      namesFencedFollowers: () => config.kraft.fencedFollower === "named",
      hasElr: () => config.kraft.eligibleLeaderReplicas === "on",
      transactions: transactionSupport(config),
      replacedRules,
    }),
    rules: { ...config.kraft, uncleanElection: config.kafka.uncleanElection, replaced: replacedRules },
    rebalancesLeaders: config.kafka.autoLeaderRebalance === true,
    isActive: config.kraft.grain === "log" ? () => true : ({ controller }) => controller.isActive === true,
  }
}
