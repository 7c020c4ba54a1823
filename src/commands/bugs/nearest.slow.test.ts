import { join } from "node:path"
import fc from "fast-check"
import { expect, test } from "vitest"
import { readCorpus } from "../../formats/spec/bugs.ts"
import { readCommonErrors } from "../../formats/spec/common-errors.ts"
import { readReportedIncidents } from "../../formats/spec/reported-incidents.ts"
import { packageRoot } from "../../support/package-root.ts"
import { type BugCatalogue, buildBugCatalogue } from "./catalogue.ts"
import { findNearestEntries } from "./nearest.ts"

/** Each question builds the index again, so the catalogue is small. */
const catalogue: BugCatalogue = {
  bugs: buildBugCatalogue(readCorpus(join(packageRoot, "spec/bugs")), packageRoot).slice(0, 20),
  errors: readCommonErrors(packageRoot).slice(0, 5),
  reports: readReportedIncidents(packageRoot).slice(0, 5),
}
const runs = { seed: 1, numRuns: 30 }
const anyBug = fc.constantFrom(...catalogue.bugs)

test("a bug is among the nearest entries of its own sentence, of which there are at most three", () => {
  fc.assert(
    fc.property(anyBug, (bug) => {
      const nearest = findNearestEntries(catalogue, bug.says)
      expect(nearest).toContainEqual({ kind: "bug", bug })
      expect(nearest.length).toBeLessThanOrEqual(3)
    }),
    runs,
  )
})

test("the time, the level and the numbers of a log line change nothing", () => {
  fc.assert(
    fc.property(anyBug, fc.nat(), ({ says }, number) => {
      const line = `[2024-03-01 10:15:00,${number}] WARN ${says} (${number})`
      expect(findNearestEntries(catalogue, line)).toEqual(findNearestEntries(catalogue, says))
    }),
    runs,
  )
})

test("one shared word among any symbols finds nothing", () => {
  fc.assert(
    fc.property(fc.string({ unit: "binary" }), (noise) => {
      const question = `leader ${noise.toLowerCase().replaceAll(/[a-z]/g, "")} constructor __proto__`
      expect(findNearestEntries(catalogue, question)).toEqual([])
    }),
    runs,
  )
})
