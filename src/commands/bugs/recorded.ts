// The "figures" of a bug are the results of searching for it: with the bug, with its fix (`after`), and in random runs.
// Those searches take minutes, so the figures of the whole catalogue (the "corpus") are stored in a file.
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { Bug } from "../../formats/spec/bugs.ts"
import { QuorateError } from "../../support/errors.ts"
import type { BugFigures } from "./examine.ts"

/** The file with the figures of the last run of the corpus. */
export const recordFile = (root: string): string => join(root, "spec/bugs/recorded.json")

/** The figures of the last run of the corpus. A new bug has none yet. */
export function readAllFigures(root: string): readonly BugFigures[] {
  const file = recordFile(root)
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as readonly BugFigures[]) : []
}

/** The figures of the last run of the corpus, in the order of the bugs. Fails with FILE if some are missing. */
export function readRecordedFigures(root: string, bugs: readonly Bug[]): readonly BugFigures[] {
  const file = recordFile(root)
  const all = readAllFigures(root)
  return bugs.map(({ id }) => {
    const figures = all.find((one) => one.id === id)
    if (figures !== undefined) return figures
    throw new QuorateError("FILE", `${file}: expected the figures of ${id}; run the corpus: npm run generate -- corpus`)
  })
}

/** The text of that file. */
export const formatFigures = (figures: readonly BugFigures[]): string => `${JSON.stringify(figures, null, 2)}\n`

/** Steps to count for each random run that a bug needs: ten seeds, of about fifty states each. */
const stepsPerRun = 500
/**
 * The cost of a bug without figures. It is the highest, so that such a bug does not come last if the costliest are
 * examined first.
 */
const unknownCost = Number.MAX_SAFE_INTEGER

/** Roughly how many steps it takes to examine a bug, by the figures of its last run. */
export function estimateCost(figures: BugFigures | undefined): number {
  if (figures === undefined) return unknownCost
  const { after, random } = figures
  return after.distinct + stepsPerRun * (random.medianRuns ?? 0)
}
