import { expect, expectTypeOf, test } from "vitest"
import { ZodError } from "zod"
import { nothingAcknowledged, oneRecord } from "../../test/helpers/library/library-scenario.ts"
import { applyEachAlternative } from "../formats/spec/variations.ts"
import { applyStep, clusterConfig, defineScenario, enabledSteps, replay, type ZooKeeperState } from "../index.ts"

test("takes Kafka's keys, for the cluster and for a topic", () => {
  const { config } = defineScenario({
    model: "cluster",
    config: {
      start: "cold",
      kafka: {
        acks: -1,
        "min.insync.replicas": 3,
        "unclean.leader.election.enable": true,
        profile: undefined,
        topics: { a: {}, b: { "min.insync.replicas": 1 } },
      },
    },
  })
  expect(config).toMatchObject({
    kafka: {
      acks: ["all"],
      uncleanElection: "on",
      topics: { a: { minInsyncReplicas: 3 }, b: { minInsyncReplicas: 1 } },
    },
  })
})

test.each<[string, () => unknown]>([
  [
    "defineScenario: config.kafka.brokres: expected a known key, found brokres; did you mean brokers?",
    // @ts-expect-error
    () => defineScenario({ model: "kraft", config: { kafka: { acks: 1, brokres: 3 } } }),
  ],
  // @ts-expect-error
  ["did you mean brokers?", () => defineScenario({ extends: "kraft", config: { kafka: { brokres: 3 } } })],
  // @ts-expect-error
  ["three", () => defineScenario({ model: "kraft", config: { kafka: { brokers: "three" } } })],
  // @ts-expect-error
  ["did you mean raft?", () => defineScenario({ model: "kraft", config: { kraft: { grain: "rafts" } } })],
  // @ts-expect-error
  ["did you mean cuts?", () => defineScenario({ model: "cluster", config: { budgets: { cut: 1 } } })],
  // @ts-expect-error
  ["did you mean cuts?", () => defineScenario({ model: "zookeeper", config: { budgets: { cut: 1 } } })],
  // @ts-expect-error
  ["did you mean rules?", () => defineScenario({ model: "kraft", rule: {} })],
  // @ts-expect-error
  ["no such rule", () => defineScenario({ model: "kraft", rules: { ack: () => true } })],
  // @ts-expect-error
  ["did you mean kraft?", () => defineScenario({ model: "craft" })],
  // @ts-expect-error
  ["did you mean kraft?", () => defineScenario({ extends: "craft" })],
  ["which is the model of kraft", () => defineScenario({ model: "cluster", extends: "kraft" })],
  ["did you mean replicas-agree?", () => defineScenario({ ...oneRecord, properties: ["replica-agree"] })],
  ["run.maxStates has no effect", () => defineScenario({ ...oneRecord, run: { maxStates: 5 } })],
])("rejects mistake %$: %s", (message, define) => {
  expect(define).toThrow(message)
})

test("no alternative of an extended scenario replaces a given value", () => {
  const { system, config, variations, run } = defineScenario({
    extends: "kraft",
    config: { kraft: {}, kafka: { acks: 1 }, budgets: { records: 1 } },
    otherBudgets: 0,
    run: { runs: 5 },
  })
  expect(run).toEqual({ runs: 5, seed: 1 })
  expect(variations.flat(2).map(({ text }) => text)).toContain("kraft.grain=voters")
  for (const varied of applyEachAlternative(system, config, variations))
    expect(varied).toMatchObject({ kafka: { acks: ["1"] }, budgets: { records: 1, brokerCrashes: 0 } })
})

test("names select the built-in properties beside one's own", () => {
  const namesWith = (...names: string[]): string[] =>
    defineScenario({ ...oneRecord, properties: [...names, nothingAcknowledged] }).properties.map(({ name }) => name)
  expect(namesWith()).toEqual(expect.arrayContaining(["replicas-agree", "nothing-acknowledged"]))
  expect(namesWith("replicas-agree")).toEqual(["replicas-agree", "nothing-acknowledged"])
  expect(namesWith("none")).toEqual(["nothing-acknowledged"])
})

test("states, action names and choices are typed", () => {
  expectTypeOf(() => defineScenario({ extends: "ensemble" }).model.initial).returns.toEqualTypeOf<ZooKeeperState>()
  const { model } = defineScenario(oneRecord)
  const steps = enabledSteps(model, model.initial).filter((step) => step.action === "Produce")
  expect(steps.map(({ choice }) => choice.acks)).toEqual(["all"])
  expect(replay(model, [...steps, { action: "CrashBroker", choice: { broker: 1 } }]).states).toHaveLength(2)
  // @ts-expect-error
  expect(applyStep(model, model.initial, { action: "Crash", choice: { broker: 1 } })).toBeUndefined()
  // @ts-expect-error
  expect(replay(model, [{ action: "CrashBroker", choice: { voter: 1 } }]).kind).toBe("refused")
})

test("parse takes a scenario's keys, and throws a ZodError with a scenario's message", () => {
  expect(clusterConfig.parse({ kafka: { acks: "all", "min.insync.replicas": 1 }, otherBudgets: 0 })).toMatchObject({
    kafka: { acks: ["all"], topics: { orders: { minInsyncReplicas: 1 } } },
    budgets: { brokerCrashes: 0 },
  })
  const parse = (): unknown => clusterConfig.parse({ budgets: { brokerCrash: 1 } })
  expect(parse).toThrow(ZodError)
  expect(parse).toThrow(/^config.budgets.brokerCrash: expected a known key.*did you mean brokerCrashes\?$/)
})
