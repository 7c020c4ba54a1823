// The feature `topics`: a topic is deleted, created again or given more partitions, and no old record may come back.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { command, oneOf, type StrictCommand, type StrictFeature } from "../../core/feature.ts"
import { anyError } from "../../core/pattern.ts"
import { defineRules, guarantee } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import { type KafkaCapabilities, requireApis, type StrictKafkaState } from "../state.ts"
import { readMissing } from "./fetch.ts"
import { invalidTopicCommands, invalidTopicRules } from "./invalid-topics.ts"
import { describeMissing } from "./metadata.ts"
import { waits } from "./reading.ts"
import { writeToMissing } from "./refused-writes.ts"
import { createTopic, deleteTopic, grow, lifeRules, somePartitions } from "./topic-life.ts"

const rules = defineRules({
  "new-topics-are-empty": guarantee(
    "A topic that is created again has none of the records of the deleted one",
    "Kafka's ReplicaManager.applyDelta",
  ),
  "old-topic-ids-are-refused": guarantee(
    "A fetch with the id of a deleted topic fails, although a new topic has the same name",
    "Kafka's KafkaApis.handleFetchRequest; FetchRequest.json, version 13 (KIP-516)",
  ),
  "partitions-can-be-added": guarantee(
    "Partitions can be added to a topic, and soon each has an available leader",
    "Kafka's ReplicationControlManager.createPartitions",
  ),
})

const fromStart = { partition: 0, offset: 0, isolation: "read_uncommitted", wait: waits.forNothing } as const

function* createAgain(state: StrictKafkaState, partitions: number): ExchangeSteps {
  yield* createTopic(state, partitions)
  yield* ask("fetch", fromStart, {
    says: "fetch partition 0 from offset 0",
    expect: [[rules["new-topics-are-empty"], { records: [], highWatermark: 0 }]],
    // The model does not know the old records, so the run ends if they are back.
    writes: true,
  })
  const { topicId, oldTopicId } = state
  if (oldTopicId === undefined || oldTopicId === topicId) return
  yield* ask(
    "fetch",
    { ...fromStart, topicId: oldTopicId },
    {
      says: "fetch partition 0 with the id of the deleted topic",
      expect: [[rules["old-topic-ids-are-refused"], anyError("UNKNOWN_TOPIC_ID")]],
    },
  )
}

/** The topic comes back at once, so that the rest of the run has one. */
const whileDeleted = (use: (state: StrictKafkaState) => ExchangeSteps): StrictCommand<StrictKafkaState> =>
  command(1, {}, function* (state: StrictKafkaState) {
    if (!(yield* deleteTopic(state))) return
    yield* use(state)
    yield* createAgain(state, 2)
  })

export const topicsFeature: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "topics",
  rules: { ...lifeRules, ...rules, ...invalidTopicRules },
  commands: {
    "recreate-topic": command(1, { partitions: oneOf(2, 1, 3) }, function* (state: StrictKafkaState, { partitions }) {
      if (yield* deleteTopic(state)) yield* createAgain(state, partitions)
    }),

    "describe-a-deleted-topic": whileDeleted(() => describeMissing(0)),
    "produce-to-a-deleted-topic": whileDeleted(writeToMissing),
    "fetch-from-a-deleted-topic": whileDeleted(readMissing),

    "add-partitions": command(
      2,
      { more: fc.integer({ min: 1, max: 2 }) },
      function* (state: StrictKafkaState, { more }) {
        if (state.partitions === undefined || state.partitions.length > 3) return
        const total = state.partitions.length + more
        const response = yield* ask(
          "addPartitions",
          { total },
          {
            says: `raise the number of partitions to ${total}`,
            expect: [
              [rules["partitions-can-be-added"], { partitions: somePartitions(total) }],
              [lifeRules["topics-have-their-partitions"], { partitions: total }],
            ],
            writes: true,
          },
        )
        grow(state, response)
      },
    ),

    ...invalidTopicCommands,
  },
  uses: ["produce", "fetch", "offsets", "metadata", "produce-to-several", "fetch-from-several"],
  lacks: requireApis("CreateTopics"),
}
