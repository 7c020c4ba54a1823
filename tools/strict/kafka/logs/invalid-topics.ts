// Commands that send requests about topics which must change nothing. `tryTopic` is a CreateTopics that must create no topic.

import * as fc from "fast-check"
import { command, oneOf } from "../../core/feature.ts"
import { convention, defineRules } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { StrictKafkaState } from "../state.ts"
import { describeMissing } from "./metadata.ts"

/** Requests about topics that must change nothing. */
export const invalidTopicRules = defineRules({
  "existing-topics-are-not-created": convention(
    "CreateTopics for a topic that exists gets TOPIC_ALREADY_EXISTS",
    "Kafka's ReplicationControlManager.createTopics",
  ),
  "missing-topics-are-not-deleted": convention(
    "DeleteTopics for a topic that does not exist gets UNKNOWN_TOPIC_OR_PARTITION",
    "Kafka's ControllerApis.deleteTopics",
  ),
  "invalid-partition-counts-are-refused": convention(
    "CreateTopics with no partitions gets INVALID_PARTITIONS",
    "Kafka's ReplicationControlManager.createTopic",
  ),
  "invalid-replication-factors-are-refused": convention(
    "CreateTopics with no replicas, or with more replicas than brokers, gets INVALID_REPLICATION_FACTOR",
    "Kafka's ReplicationControlManager.createTopic",
  ),
  "partitions-are-not-removed": convention(
    "CreatePartitions that does not raise the number of partitions gets INVALID_PARTITIONS",
    "Kafka's ReplicationControlManager.createPartitions",
  ),
  "validation-creates-no-topic": convention(
    "CreateTopics with validateOnly succeeds for a valid topic, and does not create it",
    "Kafka's CreateTopicsRequest.json, validateOnly",
  ),
})

const rules = invalidTopicRules

export const invalidTopicCommands = {
  "create-an-existing-topic": command(1, {}, function* ({ partitions }: StrictKafkaState) {
    if (partitions === undefined) return
    yield* ask(
      "tryTopic",
      { partitions: partitions.length },
      {
        says: "create the topic, which exists",
        expect: [[rules["existing-topics-are-not-created"], { error: "TOPIC_ALREADY_EXISTS" }]],
      },
    )
  }),

  "delete-a-missing-topic": command(1, {}, function* () {
    yield* ask(
      "deleteTopic",
      { other: "never-created" },
      {
        says: "delete a topic that does not exist",
        expect: [[rules["missing-topics-are-not-deleted"], { error: "UNKNOWN_TOPIC_OR_PARTITION" }]],
      },
    )
  }),

  "create-a-topic-without-partitions": command(1, {}, function* () {
    yield* ask(
      "tryTopic",
      { other: "no-partitions", partitions: 0 },
      {
        says: "create another topic with 0 partitions",
        expect: [[rules["invalid-partition-counts-are-refused"], { error: "INVALID_PARTITIONS" }]],
      },
    )
  }),

  "create-a-topic-with-invalid-replicas": command(
    1,
    { factor: oneOf(0, 1000) },
    function* (_: StrictKafkaState, { factor }) {
      yield* ask(
        "tryTopic",
        { other: `${factor}-replicas`, partitions: 1, replicationFactor: factor },
        {
          says: `create another topic with replication factor ${factor}`,
          expect: [[rules["invalid-replication-factors-are-refused"], { error: "INVALID_REPLICATION_FACTOR" }]],
        },
      )
    },
  ),

  "remove-partitions": command(1, { fewer: fc.nat(1) }, function* ({ partitions }: StrictKafkaState, { fewer }) {
    if (partitions === undefined) return
    const total = Math.max(1, partitions.length - fewer)
    yield* ask(
      "addPartitions",
      { total },
      {
        says: `change the number of partitions from ${partitions.length} to ${total}`,
        expect: [[rules["partitions-are-not-removed"], { error: "INVALID_PARTITIONS" }]],
        writes: true,
      },
    )
  }),

  "validate-a-topic": command(1, {}, function* ({ offer }: StrictKafkaState) {
    const rule = rules["validation-creates-no-topic"]
    yield* ask(
      "tryTopic",
      { other: "validated", partitions: offer.partitions ?? 2, validateOnly: true },
      { says: "create another topic with validateOnly", expect: [[rule, {}]] },
    )
    // The first broker must then say that this topic does not exist.
    yield* describeMissing(0, "validated", rule)
  }),
}
