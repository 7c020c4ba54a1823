import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { createMutantCheck, type PropertyMutant, propertyMutants } from "../properties/mutants/index.ts"
import { systems } from "../properties/systems.ts"
import { buildScenarioPair } from "../src/commands/bugs/pair.ts"
import { formatFoundTrace, rewriteBugTrace } from "../src/commands/bugs/trace.ts"
import { describeMutant, planTraces } from "../src/commands/bugs/trace-plan.ts"
import { exhaustive, explore } from "../src/engine/index.ts"
import { type Bug, readBugs } from "../src/formats/spec/bugs.ts"
import { traceOf } from "../src/formats/trace/violation.ts"
import { traceText } from "../src/formats/trace/write.ts"
import { QuorateError } from "../src/support/errors.ts"
import { packageRoot } from "../src/support/package-root.ts"

/**
 * `npm run generate -- traces` writes the traces that are missing in `traces/`. With names, it also writes those of a model, a
 * property, a file, a bug or all `bugs` again. A bug keeps its steps if they still lead to it. No file is deleted.
 * It does not write `traces/real`, whose traces are chosen to run on real servers.
 */
try {
  const bugs = readBugs(join(packageRoot, "spec/bugs"))
  const plan = planTraces(packageRoot, { mutants: propertyMutants, bugs }, process.argv.slice(2))
  for (const { of, file } of plan.mutants) write(file, () => ofWrongModel(of, file))
  for (const { of, file } of plan.bugs) write(file, (recorded) => ofBug(of, recorded))
  if (plan.mutants.length + plan.bugs.length === 0) console.log("No trace is missing.")
  for (const file of plan.orphans) console.log(`${file}: belongs to no mutant and no bug; delete it, or add one`)
} catch (error) {
  if (!(error instanceof QuorateError)) throw error
  console.error(error.message)
  process.exitCode = 1
}

function write(file: string, textFor: (recorded: string) => string | null): void {
  const path = join(packageRoot, file)
  const recorded = existsSync(path) ? readFileSync(path, "utf8") : ""
  const text = textFor(recorded)
  if (text === null) {
    console.error(`${file}: not written, because the search found no violation`)
    process.exitCode = 1
    return
  }
  mkdirSync(dirname(path), { recursive: true })
  if (text !== recorded) writeFileSync(path, text)
  console.log(`${file}: ${text === recorded ? "unchanged" : "written"}`)
}

function ofWrongModel(wrongModel: PropertyMutant, file: string): string | null {
  const { system, config, model, property } = createMutantCheck(wrongModel, "wrong")
  const random = wrongModel.isRare
    ? null
    : explore(model, [property], { runs: 8_000, depth: 80, seed: 1, healEvery: 1 })
  const report = random?.violation === undefined ? exhaustive(model, [property]) : random
  if (report.violation === undefined) return null
  const trace = traceOf({ file: undefined, system, config, model, properties: [property] }, report, report.violation)
  return traceText({ ...trace, says: `${trace.says}. ${describeMutant(wrongModel)}` }, `quorate replay ${file}`)
}

function ofBug(bug: Bug, recorded: string): string | null {
  const side = buildScenarioPair(bug, systems).before
  const again = recorded === "" ? null : rewriteBugTrace(bug, side, recorded)
  if (again !== null) return again
  const report = exhaustive(side.model, [side.property])
  return report.violation === undefined ? null : formatFoundTrace(bug, side, { report, violation: report.violation })
}
