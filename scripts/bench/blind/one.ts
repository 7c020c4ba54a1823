import { join } from "node:path"
import { compileForRuns } from "../../../src/cli/process/compiler.ts"
import { readEntryOf } from "../../../src/formats/spec/bugs.ts"
import { invariant } from "../../../src/support/errors.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { type Examined, examineBug, examineChoice } from "./examine.ts"

/**
 * Searches for one mistake, in a process of its own so that its CPU time includes the start: `one.js BUG SEED SECONDS`, or
 * `one.js RULE=VALUE SEED SCENARIO`.
 */
const [id = "", seed, last = ""] = process.argv.slice(2)

function ofBug(): Examined {
  const bug = readEntryOf(id, join(packageRoot, "spec/bugs"))
  invariant(typeof bug !== "string" && "document" in bug, `${id} is a bug of the catalogue`)
  return examineBug(bug, Number(seed), Number(last))
}

compileForRuns()
process.stdout.write(JSON.stringify(id.includes("=") ? examineChoice(last, id, Number(seed)) : ofBug()))
