import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { type BugFigures, countRunsToViolation, examineBug, isAsExpected } from "../../src/commands/bugs/examine.ts"
import type { BugScenario } from "../../src/commands/bugs/pair.ts"
import { estimateCost, readRecordedFigures, splitByWeight } from "../../src/commands/bugs/recorded.ts"
import { formatBugTrace } from "../../src/commands/bugs/trace.ts"
import { readBugs } from "../../src/formats/spec/bugs.ts"
import { packageRoot } from "../../src/support/package-root.ts"

/** Files beside this one, each of which a worker of its own can take: more than most machines have cores. */
const count = 4

/** The tests of one share of the corpus, by its number, from 1 on. */
export function testShare(number: 1 | 2 | 3 | 4): void {
  const bugs = readBugs(join(packageRoot, "spec/bugs"))
  const recorded = readRecordedFigures(packageRoot, bugs)
  const figuresOf = (id: string) => recorded.find((figures) => figures.id === id) as BugFigures
  const mine = splitByWeight(bugs, ({ id }) => costHere(figuresOf(id)), count)[number - 1] ?? []

  test.each(mine)("$id is found by a shortest trace, and gone with the rule of today", (bug) => {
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
