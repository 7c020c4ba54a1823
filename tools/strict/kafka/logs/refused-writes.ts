// Commands that send writes which Kafka rejects: to a missing partition, to a follower, with a wrong checksum, or with
// an invalid acks value.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import { command } from "../../core/feature.ts"
import { anyError, errors } from "../../core/pattern.ts"
import { convention, defineRules, guarantee, type StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { StrictProduceRequest } from "../operations/logs.ts"
import { append, newRecords, type StrictKafkaState, type StrictPartition } from "../state.ts"
import { onPartition } from "./arguments.ts"
import { describeBatch } from "./writing.ts"

export const refusedWriteRules = defineRules({
  "writes-to-missing-partitions-are-refused": guarantee(
    "A write to a partition or a topic that does not exist is not acknowledged",
    "Kafka's KafkaApis.handleProduceRequest",
  ),
  "missing-partitions-are-unknown": convention(
    "A request to a partition that does not exist gets UNKNOWN_TOPIC_OR_PARTITION, or UNKNOWN_TOPIC_ID",
    "Kafka's KafkaApis.handleProduceRequest and handleFetchRequest; ReplicaManager.getPartitionOrError",
  ),
  "corrupt-batches-are-refused": guarantee(
    "A batch with a wrong checksum is not written",
    "Kafka's UnifiedLog.analyzeAndValidateRecords",
  ),
  "corrupt-batches-are-named": convention(
    "A batch with a wrong checksum gets CORRUPT_MESSAGE",
    "Kafka's UnifiedLog.analyzeAndValidateRecords",
  ),
  "invalid-acks-are-refused": convention(
    "A write with acks other than 0, 1 and all gets INVALID_REQUIRED_ACKS",
    "Kafka's ReplicaManager.isValidRequiredAcks",
  ),
  "only-leaders-take-writes": convention(
    "A broker that does not lead a partition rejects a write with NOT_LEADER_OR_FOLLOWER",
    "Kafka's Partition.appendRecordsToLeader",
  ),
})

const rules = refusedWriteRules

export const isUnknown: RuleExpectation<object> = [
  rules["missing-partitions-are-unknown"],
  ...errors("UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID"),
]

/** Writes to the first partition that does not exist. */
export function* writeToMissing(state: StrictKafkaState): ExchangeSteps {
  const request = { partition: state.partitions?.length ?? 0, records: newRecords(state, 1), acks: "all" } as const
  yield* ask("produce", request, {
    says: `produce ${describeBatch(request)}${state.partitions === undefined ? " of the deleted topic" : ", which does not exist"}`,
    expect: [[rules["writes-to-missing-partitions-are-refused"], anyError("UNKNOWN_TOPIC_OR_PARTITION")], isUnknown],
    // Otherwise a later topic or partition might hold the record.
    writes: true,
  })
}

/** A write that Kafka refuses, and that another server may accept without harm. */
function* sendInvalidWrite(
  state: StrictKafkaState,
  partition: StrictPartition,
  how: Partial<StrictProduceRequest>,
  remark: string,
  refusal: Refusal,
): ExchangeSteps {
  const request = { partition: partition.index, records: newRecords(state, 1), acks: "all", ...how } as const
  const [rule, error] = refusal
  const { offset } = yield* ask("produce", request, {
    says: `produce ${describeBatch(request)} ${remark}`,
    expect: [[rule, { error }]],
  })
  if (offset === undefined) return
  append(partition, offset, request.records)
  partition.mayLag = true
}

type Refusal = readonly [rule: StrictRule, error: string]

export const refusedWriteCommands = {
  "produce-to-a-missing-partition": command(1, {}, writeToMissing),

  "produce-a-corrupt-batch": onPartition(1, {}, ({ index }, _, state) => {
    const request = { partition: index, records: newRecords(state, 1), acks: "all", hasWrongChecksum: true } as const
    return ask("produce", request, {
      says: `produce ${describeBatch(request)} with a wrong checksum`,
      expect: [
        [rules["corrupt-batches-are-refused"], anyError("CORRUPT_MESSAGE")],
        [rules["corrupt-batches-are-named"], { error: "CORRUPT_MESSAGE" }],
      ],
      writes: true,
    })
  }),

  "produce-with-invalid-acks": onPartition(1, {}, (partition, _, state) =>
    sendInvalidWrite(state, partition, { acks: "2" }, "with acks=2", [
      rules["invalid-acks-are-refused"],
      "INVALID_REQUIRED_ACKS",
    ]),
  ),

  "produce-to-a-follower": onPartition(1, {}, function* (partition, _, state) {
    if (state.offer.brokers === 1) return
    yield* sendInvalidWrite(state, partition, { avoidsLeader: true }, "at a broker that does not lead it", [
      rules["only-leaders-take-writes"],
      "NOT_LEADER_OR_FOLLOWER",
    ])
  }),
}
