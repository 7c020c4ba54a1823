import type { Model, Property } from "../../src/engine/index.ts"
import { clientsDoNotFail } from "../kafka/clients-do-not-fail.ts"
import { consumersSkipNothing } from "../kafka/consumers-skip-nothing.ts"
import { acknowledgedRecordsAreDurable } from "../kafka/durability.ts"
import { leadersKnowMinInsyncReplicas } from "../kafka/leaders-know-min-insync-replicas.ts"
import { orderlyStopsHandOver } from "../kafka/orderly-stops-hand-over.ts"
import { recordsKeepTheirOrder } from "../kafka/records-keep-their-order.ts"
import { sequencesHaveNoGaps } from "../kafka/sequences-have-no-gaps.ts"
import { chanceToReorder } from "../kafka/situations.ts"
import type { AnyClusterConfig, KafkaClusterState } from "../kafka/stored-partitions.ts"
import { propertiesWhileFaultsStay } from "../kafka/while-faults-stay.ts"
import { majoritiesElectALeader } from "../kraft/quorum/durability.ts"

/** The same cluster with clients that write with acks=all until that works, and read as `consumer` says. */
const withProbeClients = <C extends AnyClusterConfig>(config: C, consumer: "reads" | "idle"): C => ({
  ...config,
  // Only its actions are used, so it need not settle first.
  start: "cold",
  kafka: { ...config.kafka, producer: "retries", acks: ["all"], extraAcks: undefined, consumer },
})

/** What users expect in both modes, and Kafka gives only with some settings or up to some number of faults. */
export const createConditionalProperties = <C extends AnyClusterConfig, S extends KafkaClusterState>(
  config: C,
  model: (config: C) => Model<S>,
): readonly Property<S>[] => [
  acknowledgedRecordsAreDurable(config),
  ...propertiesWhileFaultsStay(config.kafka, (consumer) => model(withProbeClients(config, consumer))),
  ...("kraft" in config && config.kraft.grain === "voters"
    ? [majoritiesElectALeader as Property<KafkaClusterState>]
    : []),
  consumersSkipNothing,
  {
    ...recordsKeepTheirOrder,
    exercisedBy: chanceToReorder(config.kafka.pipelining === true && config.kafka.produceRequests > 1),
  },
  clientsDoNotFail,
  sequencesHaveNoGaps,
  orderlyStopsHandOver(config.budgets),
  leadersKnowMinInsyncReplicas(config.kafka.topics),
]
