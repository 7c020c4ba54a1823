import { expect, test } from "vitest"
import { listKnownBugs } from "../../formats/spec/known-bugs.ts"
import { defineScenario } from "../../index.ts"
import { rankSuspects } from "./blame.ts"

test("an open bug is suspected before a fixed one, and a stall last", () => {
  const scenario = defineScenario({ extends: "recommended", config: { kafka: { profile: "3.9.1" } } })
  const suspects = rankSuspects(scenario, listKnownBugs(scenario), { property: "leaders-wait-for-eligible-replicas" })
  const expected = ["forgotten-isr-request", "KAFKA-18106", "KAFKA-8206"]
  expect(suspects.filter((id) => expected.includes(id))).toEqual(expected)
})
