import { expect, test } from "vitest"
import { checkResponses } from "../../../../src/oracle/history/judge-history.ts"
import type { Portion } from "../../sample.ts"
import { altered } from "./altered.ts"
import { followedByModel, withHeader } from "./by-model.ts"
import { type Chance, newChance } from "./chance.ts"
import { type SmallHistory, smallHistory } from "./history.ts"

const seedRanges = { sample: { first: 0, count: 400 }, rest: { first: 400, count: 3_600 } }

/** What the checker may leave out. Only then may it allow a history that the model does not. */
const excuses =
  /nobody read|sent again|the last read|several requests|sequence numbers? of other|deleted topic|lost records and offsets|lost and skipped|duplicates/

type Outcome = "allowed" | "violated" | "left out" | "too many states"

/** Fails where the checker and the model disagree. */
function outcomeOf(history: SmallHistory): Outcome {
  const byModel = followedByModel(history)
  if (byModel === "undecided") return "too many states"
  const { verdict, leftOut } = checkResponses(withHeader(history))
  const isViolated = verdict === "violated"
  if (byModel === "impossible" && !isViolated && leftOut.some(({ what }) => excuses.test(what))) return "left out"
  expect(isViolated, JSON.stringify(history)).toBe(byModel === "impossible")
  return isViolated ? "violated" : "allowed"
}

/** For each outcome, its share of the histories. */
function sharesOf(portion: Portion, historyOf: (chance: Chance) => SmallHistory): (outcome: Outcome) => number {
  const { first, count } = seedRanges[portion]
  const outcomes = Array.from({ length: count }, (_, at) => outcomeOf(historyOf(newChance(first + at))))
  return (outcome) => outcomes.filter((one) => one === outcome).length / count
}

/** Compares the verdicts of `judge` on small Kafka histories with those of a search through a model's runs. */
export function testAgreement(portion: Portion): void {
  test("the checker and the model allow the histories of a correct cluster", () => {
    const share = sharesOf(portion, smallHistory)
    expect(share("violated") + share("left out")).toBe(0)
    expect(share("allowed")).toBeGreaterThan(0.98)
  })

  test.each([
    ["once", (chance: Chance) => altered(smallHistory(chance), chance)],
    ["twice", (chance: Chance) => altered(altered(smallHistory(chance), chance), chance)],
  ])("they agree on histories that were altered %s", (_, historyOf) => {
    const share = sharesOf(portion, historyOf)
    expect(share("allowed")).toBeGreaterThan(0.4)
    expect(share("violated")).toBeGreaterThan(0.15)
    expect(share("left out") + share("too many states")).toBeLessThan(0.05)
  })
}
