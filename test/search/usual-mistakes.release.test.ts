import { expect, test } from "vitest"
import { createMutantCheck, propertyMutants } from "../../properties/mutants/index.ts"
import { systems } from "../../properties/systems.ts"
import { examineChoice } from "../../scripts/bench/blind/examine.ts"
import { explore } from "../../src/engine/index.ts"
import { findScenario } from "../../src/formats/spec/find-scenario.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { createPlan } from "../../src/search/plan.ts"
import { runSearch } from "../../src/search/search.ts"

test.each([
  ["kraft", "kraft.votes=twice", "controllers-agree-on-leaders"],
  ["kraft", "kraft.votes=forAnyEpoch", "votes-stay-in-their-epoch"],
  ["kraft", "kraft.olderRecords=atOnce", "commits-bind-elections"],
  ["kraft", "kafka.sequenceGap=accepted", "sequences-have-no-gaps"],
  ["ensemble", "zookeeper.writeQuorum=half", "no-split-brain-in-zookeeper"],
  ["transactions", "transactions.olderCoordinator=obeyed", "replaced-coordinators-are-fenced"],
])("check %s finds %s with default options", (scenario, set, property) => {
  expect(examineChoice(scenario, set, 1).property).toBe(property)
})

// A server must lose its followers twice before its epoch is ahead. So the search needs to know which rule has changed.
test("check ensemble --set zookeeper.earlierEpoch=accepted is violated without stored traces", () => {
  const overrides = [parseOverride("zookeeper.earlierEpoch=accepted")]
  const plan = createPlan(readScenario(findScenario("ensemble").path, systems, { overrides }), { seed: 1 })
  const { report } = runSearch({ ...plan, withoutTraces: "all" }, {}, { shouldShrink: () => false })
  expect(report.violation?.property).toBe("epochs-are-promised-once")
})

test.each(propertyMutants.filter(({ set }) => set["kraft.votes"] === "twice"))(
  "races alone find two leaders where $wrong",
  (wrong) => {
    const { model, property } = createMutantCheck(wrong, "wrong")
    expect(explore(model, [property], { strategy: "races", runs: 5_000, seed: 1, extraRuns: 0 }).verdict).toBe(
      "violated",
    )
  },
)
