import { expect, test } from "vitest"
import { scenarioOf } from "../../../test/helpers/properties/exemption-mutants.ts"
import { applyStep, retrace, type Violation } from "../../engine/index.ts"
import type { EngineResult } from "./outcome.ts"
import { needsReplacedRules } from "./replaced-rules.ts"

const kafka = { brokers: 1, consumer: "idle", topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1 } } }

test("a property that runs clients of its own is evaluated with the original rules too", () => {
  const config = { start: "settled", kafka, budgets: {} }
  const scenario = scenarioOf({ model: "kraft", config, rules: { acknowledge: () => "reject" } })
  const { model, properties } = scenario
  const violation = retrace(model, properties, { property: "clients-recover", steps: [] }) as Violation
  expect(needsReplacedRules({ scenario, properties } as EngineResult, violation)).toBe(true)
})

test("the original acknowledge rejects a write below the high watermark if the ISR is too small", () => {
  let result: unknown
  const { model } = scenarioOf({
    model: "kraft",
    config: { start: "settled", kafka: { ...kafka, acks: ["all"] }, prompt: ["clients"], budgets: { records: 1 } },
    rules: {
      acknowledge(input, original) {
        result = original({ ...input, highWatermark: 1, minInsyncReplicas: 2 })
        return original(input)
      },
    },
  })
  applyStep(model, model.initial, { action: "Produce", choice: { client: 1, partition: "orders-0", acks: "all" } })
  expect(result).toBe("reject")
})
