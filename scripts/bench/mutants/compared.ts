/** Measures the mutation score of the comparisons with real code: `npm run bench -- compared`. docs/internals/comparison-coverage.md has the method. */

import { parseArgs } from "node:util"
import { measuredComparisons } from "../../../conformance/steps/comparisons.ts"
import { listSourceFiles } from "../../../conformance/steps/coverage/measure.ts"
import { findKindOfFile, readUntakenList } from "../../../conformance/steps/coverage/untaken.ts"
import { compileForRuns } from "../../../src/cli/process/compiler.ts"
import { isForTuning, shuffled } from "../halves.ts"
import { machine } from "../report.ts"
import { markdown } from "../table.ts"
import type { Change } from "./compared-trials.ts"
import { type Mutant, withMutants } from "./mutate.ts"
import { importWithModel } from "./rewritten-model.ts"
import { allMutants, readModelFile } from "./sample.ts"

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "40" },
    only: { type: "string", default: "" },
    deciding: { type: "string", default: "0.1" },
    tuning: { type: "boolean", default: false },
  },
})
const count = Number(values.count)

/** More than one in ten mutants changes a field. */
const candidatesMax = count * 10

const filesByComparison = measuredComparisons.map((comparison) => {
  const list = readUntakenList(comparison.name)
  return listSourceFiles(comparison).filter((file) => findKindOfFile(list, file) === undefined)
})
const candidates = shuffled(allMutants(), values.seed)
  .filter((one) => isForTuning(one) === values.tuning && new RegExp(values.only).test(one.id))
  .filter(({ file }) => filesByComparison.some((files) => files.includes(file)))
  .slice(0, candidatesMax)

const { ComparedTrials, changes } = await importWithModel<typeof import("./compared-trials.ts")>(
  "scripts/bench/mutants/compared-trials.ts",
  new Map(candidates.map(({ file }) => [file, withMutants(file, readModelFile(file), candidates)])),
  { switches: "scripts/bench/mutants/switches.ts" },
)
compileForRuns()

const allTrials = measuredComparisons.map(({ name }) => new ComparedTrials(name, Number(values.deciding)))
const trialsOf = ({ file }: Mutant) => allTrials.filter((_, index) => filesByComparison[index]?.includes(file))
const judged: { readonly mutant: Mutant; readonly change: Change; caught?: string | undefined }[] = []
const withChange = (change: Change) => judged.filter((one) => one.change === change)
const visible: readonly Change[] = ["changes a field", "adds steps", "removes steps"]

try {
  for (const [number, mutant] of candidates.entries()) {
    if (withChange("changes a field").length === count) break
    const found = trialsOf(mutant).map((trials) => trials.decide(number))
    judged.push({ mutant, change: changes.findLast((change) => found.includes(change)) as Change })
  }
  for (const one of visible.flatMap(withChange)) {
    const { mutant, change } = one
    for (const trials of trialsOf(mutant)) one.caught ??= await trials.catch(candidates.indexOf(mutant), change)
    const result = one.caught === undefined ? "MISSED" : `caught in ${one.caught.slice(0, 160)}`
    console.error(`${mutant.file}:${mutant.line} ${mutant.says.slice(0, 100)} → ${change}; ${result}`)
  }
} finally {
  for (const trials of allTrials) await trials.close()
}

const rows = [...visible, "throws" as const, "nothing" as const].map((change) => [
  change,
  String(withChange(change).length),
  visible.includes(change) ? String(withChange(change).filter(({ caught }) => caught !== undefined).length) : "",
])
console.log(markdown([["In the model, the mutant", "Mutants", "Caught"], ["---", "--:", "--:"], ...rows]).join("\n"))
console.log(`\nSeed ${values.seed}. Measured on ${machine}.`)
