import { expect, test } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { runFaultPlan, testApplication } from "../library.ts"
import type { ChaosOptions } from "../options/types.ts"
import { createSetup } from "../setup/setup.ts"
import { realKafka, withoutIgnoredSettings } from "./real-backend.ts"

const choose = (options: ChaosOptions) =>
  realKafka.chooseServers(createSetup(["app"], { input: "orders", real: true, ...options }))

test("the release follows the model's, unless it is named", () => {
  expect(choose({ kafka: "3.9" }).release).toBe("kafka-3.9.1")
  expect(choose({ kafka: "3.9", release: "kafka-4.0.1" }).release).toBe("kafka-4.0.1")
})

test("real brokers get the settings of a Compose file, but not its listeners", async () => {
  const set = { KAFKA_NUM_PARTITIONS: 5, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092" }
  const setup = await withoutIgnoredSettings(createSetup(["app"], { input: "orders", real: true, set }))
  const { settings } = realKafka.chooseServers(setup)
  expect(settings["num.partitions"]).toBe(5)
  expect(settings["advertised.listeners"]).toBeUndefined()
})

test("a setting of groups is not mistaken for a rule of the model", () => {
  const set = { "group.initial.rebalance.delay.ms": 100 }
  expect(choose({ set }).settings).toMatchObject(set)
})

test.each([
  [{ release: "2.8" }, "3.3 and later"],
  [{ brokers: 2 }, "expected 1 or 3"],
  [{ set: { "kafka.truncation": "highWatermark" } }, "real Kafka has no such setting"],
])("%j cannot run on real brokers", (options, message) => {
  expect(() => choose(options)).toThrow(message)
})

posixTest("a plan with a fault that only the model has is undecided before anything starts", async () => {
  const plan = [{ kind: "isolate-broker", at: "record", count: 1 }] as const
  const options = { input: "orders", real: true }
  const reason = expect.stringContaining("isolate-broker needs separate controllers")
  expect(await testApplication(["app"], { ...options, plan })).toMatchObject({
    verdict: "undecided",
    doubts: [{ says: reason }],
  })
  expect(await runFaultPlan(["app"], plan, options)).toMatchObject({ verdict: "undecided", reason })
})
