import { expect, test } from "vitest"
import { retrace } from "../../src/engine/index.ts"
import { defineScenario, search } from "../../src/index.ts"
import { joinAtLogEnd, rareUnsafeRules } from "../helpers/search/rare-rules.ts"

test.each(Object.entries(rareUnsafeRules))("a default check finds %s", (_, [name, rules]) => {
  expect(search(defineScenario({ extends: name as "kraft", rules })).verdict).toBe("violated")
})

test("a safe rule that is as rare passes", () => {
  expect(search(defineScenario({ extends: "kraft", rules: joinAtLogEnd })).verdict).toBe("passed")
})

test("a commit quorum of two shows its lost commit, although it first stalls a single controller", () => {
  const scenario = defineScenario({ extends: "kraft", rules: { kraftCommitQuorum: ({ acks }) => acks.length >= 2 } })
  const { model, properties, violation } = search(scenario).counterexample ?? expect.fail("no counterexample")
  // If the lost record raised a leader epoch, the same step violates epochs-never-fall, which is reported first.
  expect(retrace(model, properties, { ...violation, property: "committed-metadata-stays" })?.steps).toEqual(
    violation.steps,
  )
})
