import { expect, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import { parseSettings } from "./pasted-settings.ts"

const expected = { KAFKA_NUM_PARTITIONS: "4", KAFKA_LISTENERS: "A://:1,B://:2" }

test.each([
  "KAFKA_NUM_PARTITIONS: 4 # four\r\n      KAFKA_LISTENERS: 'A://:1,B://:2'\r\n",
  '- KAFKA_NUM_PARTITIONS=4\n   # both\n   - "KAFKA_LISTENERS=A://:1,B://:2"',
  `export KAFKA_NUM_PARTITIONS="\${N:-4}"\nKAFKA_LISTENERS = A://:1,\\\n  B://:2`,
  "    environment:\n      KAFKA_NUM_PARTITIONS: 4\n      KAFKA_LISTENERS: >-\n        A://:1,B://:2",
  `x-common: &common { KAFKA_NUM_PARTITIONS: 4 }
services:
  ui: { environment: [KAFKA_CLUSTERS_0_NAME=local] }
  controller: { environment: { KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: controller } }
  kafka: { environment: { <<: *common, KAFKA_LISTENERS: "A://:1,B://:2" } }`,
])("%j is read", (text) => {
  expect(parseSettings(text, "a.yml")).toEqual(expected)
})

test.each([
  ["environment:\n  KAFKA_A: 9223372036854775807", "9223372036854775807"],
  ["  KAFKA_A: A://:1,\n    B://:2", "A://:1, B://:2"],
  ["services:\n  ui: { image: kafka-ui }\n  b: { image: apache/kafka:4.1.0, environment: [KAFKA_A=1] }", "1"],
])("%j has the value %s", (text, value) => {
  expect(parseSettings(text, "a.yml")).toEqual({ KAFKA_A: value })
})

test.each([
  ["services:\n  a: { env_file: a.env }", "in its env_file. Pass that file"],
  ["```yaml\nenvironment:\n  A: 1\n```", "a.yml: line 1: expected YAML, found the fence"],
  ["environment:\n  A: 1\n  B:\u00a02\n  C: 3", "a.yml: line 3: expected a plain space"],
  ["environment:\n  A: 1\n\u00a0\u00a0B: 2", "a.yml: line 3: expected a plain space"],
  ["num.partitions", "a.yml: expected KEY=VALUE"],
  ["services:\n  a: { image: a }\n  b: { image: b }", "expected a service with a broker's environment"],
  ["environment:\n  A: [", /^a.yml: .*line 2/],
])("%j is refused", (text, message) => {
  expect(() => parseSettings(text, "a.yml")).toThrow(message)
})

test("pasted settings take effect, one note names the others, and their listeners open nothing", async () => {
  const settings = `
    KAFKA_CFG_NUM_PARTITIONS: 2
    KAFKA_DEFAULT_REPLICATION_FACTOR: 1
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092
    KAFKA_SSL_KEY_PASSWORD: secret
    no_proxy: localhost
    CLUSTER_ID: abc`
  const { cluster, lines } = await served({ settings, set: { "default.replication.factor": 2 }, topics: { a: {} } })
  expect(cluster.status().partitions["a-1"]?.replicas).toHaveLength(2)
  expect(lines).toEqual([
    expect.stringContaining("no effect: KAFKA_LISTENERS, KAFKA_SSL_KEY_PASSWORD, no_proxy, CLUSTER_ID."),
  ])
  expect(Object.values(cluster.listeners).flatMap(({ bound }) => bound)).toEqual(
    Array(3).fill(expect.stringMatching(/^127\./)),
  )
})
