import { expect, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import { parseSettings } from "./pasted-settings.ts"

const expected = { KAFKA_NUM_PARTITIONS: "4", KAFKA_LISTENERS: "A://:1,B://:2" }

test.each([
  "KAFKA_NUM_PARTITIONS: 4 # four\r\n      KAFKA_LISTENERS: 'A://:1,B://:2'\r\n",
  '- KAFKA_NUM_PARTITIONS=4\n   # both\n   - "KAFKA_LISTENERS=A://:1,B://:2"',
  `export KAFKA_NUM_PARTITIONS="\${N:-4}"\nKAFKA_LISTENERS = A://:1,\\\n  B://:2`,
  "    environment:\n      KAFKA_NUM_PARTITIONS: 4\n      KAFKA_LISTENERS: A://:1,B://:2",
])("%j is read", (text) => {
  expect(parseSettings(text, "a.yml")).toEqual(expected)
})

test.each([
  ["num.partitions", "a.yml: expected KEY=VALUE"],
  ["```yaml\nA: 1\n```", "a.yml: expected KEY=VALUE"],
  ["KAFKA_LISTENERS: >-\n  A://:1", "expected the value of KAFKA_LISTENERS on the same line"],
  ["services:\n  a: { image: a }", "found a whole file. Pass it with --set-file"],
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
