// The feature `metadata`: all brokers must agree on the partitions and leaders of a topic, and on their API versions.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { command, type StrictFeature } from "../../core/feature.ts"
import { FieldMatcher } from "../../core/pattern.ts"
import { convention, defineRules, guarantee, type StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { StrictPlacement } from "../operations/topics.ts"
import type { KafkaCapabilities, StrictKafkaState } from "../state.ts"

const handler = "Kafka's KafkaApis.handleTopicMetadataRequest"
const guide = "Kafka protocol guide, Retrieving Supported API versions"

const rules = defineRules({
  "any-broker-describes-the-topic": guarantee(
    "Any broker can bootstrap a client: it lists all partitions of a topic",
    "Kafka protocol guide, Partitioning and bootstrapping",
  ),
  "any-broker-lists-all-brokers": convention("Every broker lists all brokers of the cluster", handler),
  "brokers-name-the-same-leaders": convention(
    "Each response of each broker names the same leader for a partition",
    handler,
  ),
  "leaders-are-in-sync-replicas": convention(
    "The leader of a partition is in its ISR, and the ISR is among its replicas",
    "Kafka's documentation, Design, Replication",
  ),
  "missing-topics-are-unknown": convention(
    "Metadata without auto-creation returns UNKNOWN_TOPIC_OR_PARTITION for a missing topic, and does not create it",
    "Kafka's KafkaApis.getTopicMetadata",
  ),
  "api-versions-agree": convention("Each version of ApiVersions lists the same versions of each API", guide),
  "unknown-versions-are-unsupported": convention(
    "A version of ApiVersions that a broker does not have gets UNSUPPORTED_VERSION, so that the client can try an older one",
    guide,
  ),
})

const brokerText = (broker: number): string => `broker ${broker + 1} of the list`

/** Asks for a topic that does not exist: the run's deleted one, or another. */
export function* describeMissing(
  broker: number,
  other?: string,
  rule: StrictRule = rules["missing-topics-are-unknown"],
): ExchangeSteps {
  yield* ask(
    "metadata",
    { broker, other, mayBeMissing: true },
    {
      says: `get the metadata of ${other === undefined ? "the deleted topic" : `the ${other} topic`}, without auto-creation`,
      expect: [[rule, { error: "UNKNOWN_TOPIC_OR_PARTITION" }]],
    },
  )
}

const isValidPlacement = ({ leader, isr, replicas }: StrictPlacement): boolean =>
  isr.includes(leader) && isr.every((broker) => replicas.includes(broker))

/** Returns the leaders that a broker names. `known` are those of an earlier response. */
function* describe(
  partitions: number,
  broker: number,
  known?: readonly number[],
): ExchangeSteps<readonly number[] | undefined> {
  const example = Array.from({ length: partitions }, (): StrictPlacement => ({ leader: 1, isr: [1], replicas: [1] }))
  const placements = new FieldMatcher<readonly StrictPlacement[]>("with leader in ISR in replicas", example, (all) =>
    all.every(isValidPlacement),
  )
  const any = new FieldMatcher<readonly number[]>(
    "any",
    example.map(({ leader }) => leader),
    () => true,
  )
  const { leaders } = yield* ask(
    "metadata",
    { broker },
    {
      says: `get the metadata of the topic from ${brokerText(broker)}`,
      expect: [
        [rules["any-broker-describes-the-topic"], { partitions, leaders: any }],
        [rules["any-broker-lists-all-brokers"], { missingBrokers: [] }],
        [rules["leaders-are-in-sync-replicas"], { placements }],
        ...(known === undefined ? [] : [[rules["brokers-name-the-same-leaders"], { leaders: known }] as const]),
      ],
    },
  )
  return leaders
}

const broker = fc.nat(2)

export const metadataFeature: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "metadata",
  rules,
  commands: {
    metadata: command(3, { broker }, function* ({ partitions, offer }: StrictKafkaState, { broker }) {
      if (partitions === undefined) return
      const leaders = yield* describe(partitions.length, broker % offer.brokers)
      yield* describe(partitions.length, (broker + 1) % offer.brokers, leaders)
    }),

    // The second request shows whether the first has created the topic.
    "describe-a-missing-topic": command(1, { broker }, function* ({ offer }: StrictKafkaState, { broker }) {
      yield* describeMissing(broker % offer.brokers, "missing")
      yield* describeMissing(broker % offer.brokers, "missing")
    }),

    "api-versions": command(2, { broker }, function* ({ offer }: StrictKafkaState, given) {
      const broker = given.broker % offer.brokers
      const says = `get the API versions of ${brokerText(broker)}`
      yield* ask("apiVersions", { broker }, { says, expect: [[rules["api-versions-agree"], { differing: [] }]] })
    }),

    "api-versions-of-the-future": command(1, {}, function* () {
      yield* ask(
        "apiVersions",
        { broker: 0, isTooNew: true },
        {
          says: "send ApiVersions in a version that no broker has",
          expect: [[rules["unknown-versions-are-unsupported"], { error: "UNSUPPORTED_VERSION" }]],
        },
      )
    }),
  },
}
