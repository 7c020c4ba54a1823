import { existsSync } from "node:fs"
import { findScenario } from "../../formats/spec/find-scenario.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { type ErrorCode, QuorateError } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"

/** Whether a file has the keys that only a trace has; a file that cannot be read is none, and says so when it is read. */
export function isTrace(file: string): boolean {
  try {
    const { data } = readDocument(file)
    if (typeof data !== "object" || data === null) return false
    return "events" in data || ("steps" in data && ("property" in data || !("about" in data)))
  } catch {
    return false
  }
}

const wrongFileError = (code: ErrorCode, says: string, command: readonly [string, ...string[]]): QuorateError =>
  new QuorateError(code, `${says}:\n  ${formatCommandLine(...command)}`, { details: { hasNextStep: true } })

/** Rejects code that is given as a scenario. */
export function refuseModule(file: string, program: string): void {
  if (!/\.[cm]?[jt]s$/.test(file)) return
  throw wrongFileError("BAD_SPEC", `${file}: this is code, not a scenario. To load it`, [
    program,
    "check",
    "--module",
    file,
  ])
}

/** Rejects a scenario that is given as a trace, by its file or its name. */
export function refuseScenario(given: string, root: string, program: string): void {
  if (existsSync(given) ? !isScenario(given) : !isScenarioName(given, root)) return
  throw wrongFileError("BAD_TRACE", `${given}: this is a scenario, not a trace. To check it`, [program, "check", given])
}

function isScenario(file: string): boolean {
  try {
    const { data } = readDocument(file)
    return typeof data === "object" && data !== null && "about" in data && !("steps" in data || "events" in data)
  } catch {
    return false
  }
}

function isScenarioName(given: string, root: string): boolean {
  try {
    findScenario(given, root)
    return true
  } catch {
    return false
  }
}

/** Rejects a failure that `chaos` has saved, because that needs its application. */
export function refuseChaosFile(file: string, program: string): void {
  if (!file.endsWith(".json") || partAt(readDocument(file, "BAD_TRACE").data, ["format"]) !== "quorate-chaos/1") return
  throw wrongFileError("BAD_TRACE", `${file}: this is a failure saved by chaos, not a trace. To run it again`, [
    program,
    "chaos",
    "--replay",
    file,
    "--",
    "COMMAND",
  ])
}
