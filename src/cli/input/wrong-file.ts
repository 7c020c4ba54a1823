import { existsSync } from "node:fs"
import { findScenario } from "../../formats/spec/find-scenario.ts"
import { findFileKind } from "../../formats/stored/file-kind.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { type ErrorCode, QuorateError } from "../../support/errors.ts"

/** Whether a file is a trace or an incident. */
export const isTrace = (file: string): boolean => ["trace", "incident"].includes(findFileKind(file) ?? "")

/** The message ends with the right command, so `hasNextStep` suppresses the usual hint after an error. */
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
  if (existsSync(given) ? findFileKind(given) !== "scenario" : !isScenarioName(given, root)) return
  throw wrongFileError("BAD_TRACE", `${given}: this is a scenario, not a trace. To check it`, [program, "check", given])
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
  if (!file.endsWith(".json") || findFileKind(file) !== "chaos") return
  throw wrongFileError("BAD_TRACE", `${file}: this is a failure saved by chaos, not a trace. To run it again`, [
    program,
    "chaos",
    "--replay",
    file,
    "--",
    "COMMAND",
  ])
}
