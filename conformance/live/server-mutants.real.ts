import { afterAll, beforeAll, describe, expect, test } from "vitest"
import { selectRules } from "../../src/commands/test/catalog.ts"
import { kafkaModel } from "../../src/oracle/strict/kafka/index.ts"
import type { RealKafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import type { Address } from "../../src/wire/dial.ts"
import { parseUrl } from "../../src/wire/url.ts"
import { startHealthyKafka } from "./healthy-kafka.ts"
import { concurrentServerMutants } from "./mutants/concurrency.ts"
import { serverMutants } from "./mutants/index.ts"
import { noisyHooks } from "./noise.ts"
import { catchWrongServer, testThrough } from "./through-filter.ts"

const features = kafkaModel.features.map(({ name }) => name)

test("each rule has a wrong server", () => {
  const rules = selectRules(["kafka"], ["protocol", ...features]).map(({ name }) => name)
  expect(new Set(serverMutants.map(({ rule }) => rule))).toEqual(new Set(rules))
})

test("each rule of the second phase has a wrong server", () => {
  const rules = selectRules(["kafka"], ["concurrency"]).map(({ name }) => name)
  expect(new Set(concurrentServerMutants.map(({ rule }) => rule))).toEqual(new Set(rules))
})

describe("a real broker behind a filter", () => {
  let cluster: RealKafkaCluster
  let broker: Address
  beforeAll(async () => {
    cluster = await startHealthyKafka("kafka-4.4.0", 1)
    broker = parseUrl(cluster.url).addresses[0] as Address
  })
  afterAll(() => cluster?.close())

  // This also makes the broker create its internal topics, which would take too long for the short timeout of a wrong server.
  test("passes if the filter changes nothing", async () => {
    const report = await testThrough(broker, {}, { features, runs: 3 * features.length })
    expect(report).toMatchObject({ verdict: "passed", divergences: [], leftovers: [] })
  })

  test.concurrent.for(serverMutants.map((server) => [server.rule, server.wrong, server] as const))(
    "breaks %s if it %s",
    async ([, , server], { expect }) => {
      const { divergence } = await catchWrongServer(broker, server)
      expect(divergence?.lines.at(-1)?.answer).toMatch(server.shows ?? /./)
    },
  )

  test.concurrent.for(concurrentServerMutants.map((server) => [server.rule, server.wrong, server] as const))(
    "breaks %s for concurrent clients if it %s",
    async ([rule, , { hooks, restarts }], { expect }) => {
      const machine = { hasRestarted: false }
      const fault = async (): Promise<void> => {
        machine.hasRestarted = true
      }
      const options = { features: ["concurrency"], ...(restarts && { fault, faults: 1, timeout: 1 }) }
      const { divergences } = await testThrough(broker, hooks(machine), options)
      expect(divergences.map(({ id }) => id)).toContain(rule)
    },
  )

  test("gives findings, and no crash, if random fields of its answers are wrong", async () => {
    const report = await testThrough(broker, noisyHooks(1), { features, budget: 5, timeout: 1 })
    expect(report.verdict).toBe("violated")
  })
})
