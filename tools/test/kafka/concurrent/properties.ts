// The properties of Kafka's history checker, as rules of the concurrent phase.

import { properties } from "../../../../src/oracle/history/kafka/properties.ts"
import type { StrictRule } from "../../../strict/core/rule.ts"
import { firstSentence, type LiveProperties } from "../../concurrent/properties.ts"
import { type CheckedProperty, countChecks, countProgress, type KafkaLine } from "./counts.ts"

const delivery = "Kafka's design, Message Delivery Semantics"
const replication = "Kafka's design, Replication"
const transactional = "KafkaConsumer, Reading Transactional Messages"
const position = "KafkaConsumer, Offsets and Consumer Position"

const sources: Readonly<Record<CheckedProperty, string>> = {
  "acknowledged-records-survive": replication,
  "consumers-read-what-stays": replication,
  "consumers-read-what-was-sent": delivery,
  "records-appear-once": delivery,
  "records-keep-their-order": "Kafka's introduction, on the order in a partition",
  "sequences-are-in-order": "ProducerAppendInfo.checkSequence",
  "logs-have-no-gaps": "LogValidator.assignOffsetsNonCompressed",
  "one-leader-per-epoch": "PartitionRegistration.merge",
  "only-committed-is-visible": transactional,
  "one-outcome": transactional,
  "transactions-end": "KafkaProducer.initTransactions",
  "successors-fence": "KafkaProducer.initTransactions",
  "polls-go-forward": position,
  "polls-skip-nothing": position,
  "committed-offsets-were-sent": "KafkaProducer.sendOffsetsToTransaction",
  "acknowledged-offsets-survive": "Kafka's implementation, Consumer Offset Tracking",
  "processed-once": delivery,
}

/** Applications work without these. */
const conventions: readonly string[] = ["logs-have-no-gaps", "one-leader-per-epoch"] satisfies CheckedProperty[]

const rules = Object.entries(sources).map(([name, source]): [string, StrictRule] => {
  const kind = conventions.includes(name) ? "convention" : "guarantee"
  return [name, { name, kind, says: firstSentence(properties[name as CheckedProperty]), source }]
})

/**
 * What `quorate test` needs to judge concurrent Kafka clients. Kafka's checker goes on after a violation (`judgesAll`).
 * `progress` counts the acknowledged writes and the reads with data, and `counts` how often each rule was checked.
 */
export const kafkaLiveProperties: LiveProperties<KafkaLine> = {
  rules: Object.fromEntries(rules),
  judgesAll: true,
  progress: countProgress,
  counts: countChecks,
}
