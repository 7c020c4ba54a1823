import { expect, test } from "vitest"
import { loadTable } from "../../src/deployment/kafka-settings/catalogue.ts"
import { validateValue } from "../../src/deployment/kafka-settings/values.ts"
import { served } from "../../test/helpers/serve/served.ts"
import { errorName } from "../wire/kafka/errors.ts"
import { validateOverrides } from "./settings/checks.ts"
import { effectiveSettings, ServedSettings } from "./settings.ts"
import type { ClusterOptions } from "./types.ts"

const topic = 2
const broker = 4
const group = 32

async function administered(options?: ClusterOptions) {
  const started = await served(options)
  async function alter(
    resourceType: number,
    resourceName: string,
    name: string,
    value: string | null,
    configOperation = 0,
  ) {
    const resources = [{ resourceType, resourceName, configs: [{ name, value, configOperation }] }]
    return errorName(Number((await started.call(1, "IncrementalAlterConfigs", { resources }))?.responses[0]?.errorCode))
  }
  async function describe(resourceType: number, resourceName: string, name: string) {
    const resources = [{ resourceType, resourceName, configurationKeys: [name] }]
    return (await started.call(1, "DescribeConfigs", { resources, includeSynonyms: true }))?.results[0]?.configs[0]
  }
  return { ...started, alter, describe }
}

test("each default is valid, and each name that is referred to exists", () => {
  const all = (["broker", "topic", "group", "metrics"] as const).flatMap(loadTable)
  expect(all.flatMap((one) => (one.fallback && validateValue(one.name, one, one.fallback)) || [])).toEqual([])
  const known = new Set(loadTable("broker").map(({ name }) => name))
  expect(
    [...effectiveSettings, ...all.flatMap(({ synonym }) => synonym ?? [])].filter((name) => !known.has(name)),
  ).toEqual([])
})

test.each([
  ["segment.bytes=1000", [309]],
  ["message.format.version=3.0", [309]],
  ["internal.segment.bytes=1000", [404]],
  ["min.cleanable.dirty.ratio=1.0E-4 retention.ms=+5 retention.bytes=-2", [309, 404]],
  ["compression.gzip.level=0", []],
  ["retention.ms=9223372036854775808", []],
  ["leader.replication.throttled.replicas=1", []],
  ["min.compaction.lag.ms=9 max.compaction.lag.ms=1", []],
])("a topic takes %s in the releases %j", (text, releases) => {
  const overrides = new Map(text.split(" ").map((one) => one.split("=") as [string, string]))
  expect(
    [309, 404].filter((release) => !validateOverrides(new ServedSettings(release, new Map()), "topic", overrides)),
  ).toEqual(releases)
})

test("timestamps ahead have a limit only from 4.0 on", () => {
  const limits = [303, 309, 400].map((release) =>
    new ServedSettings(release, new Map()).ofTopic("t", "message.timestamp.after.max.ms"),
  )
  expect(limits.map(Number)).toEqual([2 ** 63, 2 ** 63, 3_600_000])
})

test("a topic inherits from its broker, the cluster and the static settings, in that order", async () => {
  const { alter, describe } = await administered({ set: { "log.retention.hours": 1, "ssl.key.password": "secret" } })
  expect(await describe(topic, "orders", "retention.ms")).toMatchObject({ value: "3600000" })
  await alter(broker, "", "log.retention.ms", "3")
  await alter(broker, "1", "log.retention.ms", "2")
  await alter(topic, "orders", "retention.ms", "+1")
  const described = await describe(topic, "orders", "retention.ms")
  expect(described?.synonyms.map(({ source, value }) => `${source}:${value}`)).toEqual([
    "1:1",
    "2:2",
    "3:3",
    "4:1",
    "5:168",
  ])
  expect(await describe(broker, "1", "ssl.key.password")).toMatchObject({ value: null, synonyms: [{ value: null }] })
})

test("a dynamic default applies to existing topics", async () => {
  const { alter, write, cluster } = await administered()
  cluster.run("stop 3")
  expect([await write("a"), await alter(broker, "", "min.insync.replicas", "3"), await write("b")]).toEqual([
    0,
    "NONE",
    "NOT_ENOUGH_REPLICAS",
  ])
})

test("invalid changes get Kafka's errors, and no change is possible without a quorum", async () => {
  const { alter, describe, cluster } = await administered()
  expect(await alter(topic, "orders", "retention.ms", null)).toBe("INVALID_REQUEST")
  expect(await alter(topic, "orders", "retention.ms", "1", 2)).toBe("INVALID_CONFIG")
  expect(await alter(broker, "1", "num.partitions", "2")).toBe("INVALID_REQUEST")
  expect(await alter(broker, "1", "min.insync.replicas", "1")).toBe("INVALID_CONFIG")
  expect(await alter(group, "g", "consumer.session.timeout.ms", "1000")).toBe("INVALID_CONFIG")
  expect(await alter(group, "g", "consumer.session.timeout.ms", "50000")).toBe("NONE")
  for (const id of [2, 3]) cluster.crashController(id)
  expect(await alter(group, "g", "consumer.session.timeout.ms", "55000")).toBe("REQUEST_TIMED_OUT")
  expect(await describe(group, "g", "consumer.session.timeout.ms")).toMatchObject({ value: "50000" })
})
