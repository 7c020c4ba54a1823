import { expect, test } from "vitest"
import { createMutantCheck, propertyMutants } from "../properties/mutants/index.ts"
import { examineChoice } from "../scripts/bench/blind/examine.ts"
import { explore } from "../src/engine/index.ts"

test.each([
  ["kraft", "kraft.votes=twice", "controllers-agree-on-leaders"],
  ["kraft", "kraft.votes=forAnyEpoch", "votes-stay-in-their-epoch"],
  ["kraft", "kraft.olderRecords=atOnce", "commits-bind-elections"],
  ["kraft", "kafka.sequenceGap=accepted", "sequences-have-no-gaps"],
  ["ensemble", "zookeeper.writeQuorum=half", "no-split-brain-in-zookeeper"],
  ["ensemble", "zookeeper.earlierEpoch=accepted", "epochs-are-promised-once"],
  ["transactions", "transactions.olderCoordinator=obeyed", "replaced-coordinators-are-fenced"],
])("check %s finds %s with default options", (scenario, set, property) => {
  expect(examineChoice(scenario, set, 1).property).toBe(property)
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
