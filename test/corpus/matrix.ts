import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { compareWithEntry, searchMatrixRow, selectComparableBugs } from "../../src/commands/bugs/matrix.ts"
import { readRecordedFigures } from "../../src/commands/bugs/recorded.ts"
import { readBugs } from "../../src/formats/spec/bugs.ts"
import { readProfiles } from "../../src/formats/spec/profiles.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { type Portion, selectPortion } from "../helpers/sample.ts"

/** States of a bug's fixed side, beyond which its row takes too long for a test; `quorate bugs --matrix` has them all. */
const statesMax = 2_000
/** These have few states, but so many fair runs that their rows take minutes too. */
const withManyFairRuns = ["lost-isr-answer", "undone-reassignment"]

const profiles = readProfiles(packageRoot, systems)
const bugs = readBugs(join(packageRoot, "spec/bugs"))
const figures = readRecordedFigures(packageRoot, bugs)
const small = selectComparableBugs(bugs, profiles).compared.filter(
  ({ id }) => !withManyFairRuns.includes(id) && figures.some((one) => one.id === id && one.after.distinct <= statesMax),
)

/** Compares the releases in which a search finds a bug with those that its entry names. */
export function testMatrix(portion: Portion): void {
  test.each(selectPortion(portion, small, ({ id }) => id))(
    "the versions that have $id are those of its entry, or the entry says why not",
    (bug) => {
      const mine = profiles.filter(({ system }) => system === bug.model)
      const { cells } = searchMatrixRow(bug, mine, systems, { root: packageRoot })
      const marks = Object.fromEntries(cells.map((cell) => [cell.profile, compareWithEntry(cell)]))
      const known = ["agrees", "explained"]
      expect(Object.entries(marks).filter(([, mark]) => !known.includes(mark))).toEqual([])
      expect(Object.keys(marks)).toEqual(mine.map(({ name }) => name))
    },
  )
}
