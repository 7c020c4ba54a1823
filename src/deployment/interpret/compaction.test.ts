import { expect, test } from "vitest"
import { described, interpretOne } from "../../../test/helpers/survive/operator-files.ts"

const topic = (configs: string, replicas = "1,2,3") => described("prices", configs, replicas)
const broker = (more: string, id = 1) => `broker.id=${id}\nzookeeper.connect=zk:2181\n${more}\n`
const offsets = "__consumer_offsets"
const own = `5000 prices; 86400000 ${offsets}`

test.each([
  ["kafka-topics", [topic("cleanup.policy=delete,compact,delete.retention.ms=5000")], own],
  ["a topic without compaction", [topic("delete.retention.ms=5000")], `86400000 ${offsets}`],
  ["a single replica", [topic("cleanup.policy=compact", "1") + described("other", "", "1,2,3")], `86400000 ${offsets}`],
  [
    "kafka-configs",
    [
      `${topic("delete.retention.ms=5000")}Dynamic configs for topic prices are:\n  cleanup.policy=compact sensitive=false synonyms={}\n`,
    ],
    own,
  ],
  [
    "a KafkaTopic",
    [
      "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: prices }\nspec: { replicas: 3, config: { cleanup.policy: compact, delete.retention.ms: 5000 } }\n",
    ],
    own,
  ],
  [
    "brokers that differ",
    [topic(""), broker("log.cleanup.policy=compact"), broker("log.cleaner.delete.retention.ms=5000", 2)],
    `5000 prices,${offsets}`,
  ],
  [
    "a topic that overrides the brokers",
    [topic("cleanup.policy=delete"), broker("log.cleanup.policy=compact\ntransaction.state.log.min.isr=2")],
    `86400000 ${offsets},__transaction_state`,
  ],
  [
    "Compose",
    [
      `services:\n${[1, 2, 3].map((id) => `  k${id}: { image: wurstmeister/kafka, environment: { KAFKA_BROKER_ID: ${id}, KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_CREATE_TOPICS: "prices:1:3:compact", KAFKA_LOG_CLEANER_DELETE_RETENTION_MS: 5000 } }\n`).join("")}`,
    ],
    "5000 prices",
  ],
])("the downtime limits from %s", (_, texts, limits) => {
  const { downtimeLimits = [] } = interpretOne(texts).layout
  expect(downtimeLimits.map(({ ms, topics }) => `${ms} ${topics}`).join("; ")).toBe(limits)
})

test("an invalid time is named, and so is a topic's key in a broker's file", () => {
  const { reading } = interpretOne([broker("log.cleaner.delete.retention.ms=1d\ndelete.retention.ms=1")])
  expect(reading.notes.join()).toContain("expected a number of milliseconds, found 1d")
  expect(reading.ignored).toEqual(["delete.retention.ms"])
})
