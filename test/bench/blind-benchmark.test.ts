import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { foundTable } from "../../scripts/bench/blind/found-table.ts"
import { isForTuning } from "../../scripts/bench/halves.ts"
import { packageRoot } from "../../src/support/package-root.ts"

test("the two frozen samples have 100 different bugs of the catalogue, and none of the tuning half", () => {
  const ids = ["sample.txt", "second-sample.txt"].flatMap((name) =>
    readFileSync(join(packageRoot, "scripts/bench/blind", name), "utf8")
      .trim()
      .split(/\s+/),
  )
  const usable = ids.filter((id) => existsSync(join(packageRoot, "spec/bugs", `${id}.yaml`)) && !isForTuning({ id }))
  expect([ids.length, new Set(usable).size]).toEqual([100, 100])
})

test("several seeds are reported together, and each alone", () => {
  const seconds = { a: [1, 8], b: [null, 6], c: [null, 31] }
  const results = Object.entries(seconds).flatMap(([id, times]) =>
    times.map(
      (time, index) =>
        [
          { id, model: "kraft", seed: String(index + 1) },
          { seconds: time, property: null, runs: 1, others: [] },
        ] as const,
    ),
  )
  expect(foundTable(new Map(results), ["cluster", "kraft"], 30).slice(2, -1)).toEqual([
    "| `kraft` | 3 | 6 | 2 (33 %) | 3 (50 %) |",
    "| Seed 1 | 3 | 3 | 1 (33 %) | 1 (33 %) |",
    "| Seed 2 | 3 | 3 | 1 (33 %) | 2 (67 %) |",
    "| All | 3 | 6 | 2 (33 %) | 3 (50 %) |",
    "",
    "Not found: c.",
    "Missed only with some seeds: b (1).",
  ])
})
