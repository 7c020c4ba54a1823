import { expect, test } from "vitest"
import type { GroupModelState, GroupSetup } from "../state.ts"
import { describeUnowned, explainGroupViolation } from "./reasons.ts"

test("kafkajs members with different topics explain a partition without an owner, and nothing else", () => {
  const client = { client: "kafkajs" }
  const setup = { names: ["a", "b"], config: { consumers: { a: client, b: client } } } as unknown as GroupSetup
  const consumers = { a: { status: "running", topics: ["orders"] }, b: { status: "running", topics: ["payments"] } }
  const state = { consumers, ends: { "orders-0": 0, "payments-0": 0 } } as unknown as GroupModelState
  const explain = (what: string) => explainGroupViolation(setup, state, { what }, "groups-settle")
  expect(explain(describeUnowned("payments-0"))[0]).toContain("A kafkajs leader assigns only its own topics")
  expect(explain("payments-0 keeps two owners")).toEqual([])
})
