import type { Property } from "../../src/engine/index.ts"
import type { KraftCluster, KraftClusterConfig } from "../../src/model/kraft/index.ts"
import { withDurability } from "../kafka/durability.ts"
import { brokerProperties } from "../kafka/index.ts"
import { createNotices } from "../kafka/lost-records.ts"
import { answeredIsCommitted } from "./answered-is-committed.ts"
import { brokersWaitForNoLaterMetadata } from "./brokers-wait-for-no-later-metadata.ts"
import { clusterHealsParts } from "./cluster-heals.ts"
import { eligibleReplicasAreApart, eligibleReplicasAreComplete, eligibleReplicasStay } from "./eligible-replicas.ts"
import { kraftGoals } from "./goals.ts"
import { isrMembersAreLive } from "./isr-members-are-live.ts"
import { leadersWaitForEligibleReplicas } from "./leaders-wait-for-eligible-replicas.ts"
import { quorumProperties } from "./quorum/index.ts"
import { reassignmentsKeepTheIsr } from "./reassignments-keep-the-isr.ts"
import { registrationsLast } from "./registrations-last.ts"

/** The properties of a cluster with KRaft. */
export const kraftClusterProperties = (config: KraftClusterConfig): readonly Property<KraftCluster>[] => [
  answeredIsCommitted,
  isrMembersAreLive(config.kafka.uncleanElection === "on"),
  eligibleReplicasAreComplete,
  eligibleReplicasAreApart,
  eligibleReplicasStay,
  leadersWaitForEligibleReplicas,
  reassignmentsKeepTheIsr,
  brokersWaitForNoLaterMetadata,
  registrationsLast,
  ...clusterHealsParts,
  ...withDurability<KraftCluster>(config, brokerProperties),
  ...quorumProperties(config.kraft.grain),
  ...kraftGoals,
  ...createNotices(config),
]
