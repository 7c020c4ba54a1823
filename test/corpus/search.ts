import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { type BugFigures, countRunsToViolation, examineBug, isAsExpected } from "../../src/commands/bugs/examine.ts"
import type { BugScenario } from "../../src/commands/bugs/pair.ts"
import { estimateCost, readRecordedFigures } from "../../src/commands/bugs/recorded.ts"
import { formatBugTrace } from "../../src/commands/bugs/trace.ts"
import { type Bug, readBugs } from "../../src/formats/spec/bugs.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { selectPortion } from "../helpers/sample.ts"
import { splitByWeight } from "./shares.ts"

const all = readBugs(join(packageRoot, "spec/bugs"))
const recorded = readRecordedFigures(packageRoot, all)
const figuresOf = (id: string): BugFigures => recorded.find((figures) => figures.id === id) as BugFigures

/** A single large search would take longer than the whole sample. */
const sampleStatesMax = 20_000

const small = all.filter(({ id }) => figuresOf(id).after.distinct <= sampleStatesMax)
export const sampledBugs: readonly Bug[] = selectPortion("sample", small, ({ id }) => id)

/** The number of release files beside this one. Each can have a core of its own. */
const shareCount = 4

/** A share of the bugs outside the sample, by its number. */
export function selectShare(number: 1 | 2 | 3 | 4): readonly Bug[] {
  const rest = all.filter((bug) => !sampledBugs.includes(bug))
  return splitByWeight(rest, ({ id }) => costHere(figuresOf(id)), shareCount)[number - 1] ?? []
}

/** Searches for each bug with and without its fix, and compares the results with the recorded ones. */
export function testSearches(bugs: readonly Bug[]): void {
  test.each(bugs)("$id is found by a shortest trace, and gone with the rule of today", (bug) => {
    const { random } = figuresOf(bug.id)
    const { medianRuns, quickest } = random
    const withQuickest = (side: BugScenario) => ({
      medianRuns,
      quickest: quickest && countRunsToViolation(side, bug, quickest),
    })
    const examined = examineBug(bug, systems, {}, withQuickest)
    expect(isAsExpected(bug, examined.figures)).toBe(true)
    expect(examined.figures).toEqual(figuresOf(bug.id))
    const recordedTrace = readFileSync(join(packageRoot, "traces/bugs", `${bug.id}.yaml`), "utf8")
    expect(formatBugTrace(examined, recordedTrace)).toBe(recordedTrace)
  })
}

/** These tests look for a bug with its quickest seed only. `npm run generate -- corpus` tries all ten, and records their median. */
const costHere = (figures: BugFigures): number =>
  estimateCost({ ...figures, random: { ...figures.random, medianRuns: (figures.random.quickest?.runs ?? 0) / 10 } })
