import { expect, test } from "vitest"
import { heal } from "../../src/engine/healing.ts"
import { exhaustive, replay } from "../../src/engine/index.ts"
import { exactlyOnceConfig, promptInExactlyOnce } from "../../src/model/groups/exactly-once/config.ts"
import { exactlyOnce } from "../../src/model/groups/exactly-once/model.ts"
import { createExactlyOnceSetup, type ExactlyOnceState } from "../../src/model/groups/exactly-once/setup.ts"
import { exactlyOnceProperties } from "./index.ts"

/** Two instances, one record and one pause. */
function application(instance: object, budgets: object = {}) {
  const config = exactlyOnceConfig.parse({
    kafka: { topics: { orders: { partitions: 1 } } },
    consumers: { a: instance, b: instance },
    prompt: Object.keys(promptInExactlyOnce),
    budgets: {
      consumerPauses: 1,
      consumerStarts: 0,
      consumerCloses: 0,
      consumerCrashes: 0,
      coordinatorChanges: 0,
      ...budgets,
    },
  })
  const properties = exactlyOnceProperties(createExactlyOnceSetup(config)).filter(({ kind }) => kind !== "sometimes")
  return { model: exactlyOnce(config), properties }
}

test.each([
  [{ protocol: "classic" }, "holds"],
  [{ protocol: "consumer", listener: true }, "holds"],
  [{ protocol: "consumer" }, "violated"],
])("exactly-once across a pause of %o: %s", (instance, verdict) => {
  const { model, properties } = application(instance)
  expect(exhaustive(model, properties).verdict).toBe(verdict)
})

test("a new coordinator loads a pending offset, and the next owner waits until its transaction is aborted", () => {
  const { model } = application({}, { consumerCrashes: 1, leaderChanges: 1 })
  const steps = Object.entries({
    AppendRecord: { partition: "orders-0" },
    PollRecord: { consumer: "a", partition: "orders-0" },
    ProcessAndCommit: { consumer: "a" },
    CrashConsumer: { consumer: "a" },
    ChangeLeader: { partition: "__consumer_offsets-0", lost: 0 },
    ExpireMember: { consumer: "a", timer: "session", broker: 0 },
  }).map(([action, choice]) => ({ action, choice }))
  const waiting = replay(model, steps).states[steps.length] as ExactlyOnceState
  expect([waiting.consumers.b?.owned, waiting.consumers.b?.positions]).toEqual([["orders-0"], {}])
  const { logs } = heal(model, waiting, 100).state
  expect(logs["output-0"]?.entries.map((entry) => entry?.content)).toMatchObject([
    { input: 0 },
    { result: "abort" },
    { input: 0 },
    { result: "commit" },
  ])
})
