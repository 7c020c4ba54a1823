import { isDeepStrictEqual } from "node:util"
import type { ErrorCode } from "../../support/errors.ts"
import { type DataPath, formatPath, inputError } from "../../support/problem.ts"
import { shapeOf } from "../../support/shape.ts"
import { partAt, validateData } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { newKeyHints } from "./known-settings.ts"
import { plainConfig } from "./plain-config.ts"
import type { System } from "./system.ts"

/** The `config` of a document, with the system's defaults. If a default does not fit, the error says what to write. */
export function checkConfig(document: SpecDocument, system: System, code: ErrorCode): unknown {
  const written = partAt(document.data, ["config"]) ?? {}
  const checked = validateData(plainConfig(system.config), written, newKeyHints(shapeOf(system.config), system))
  if (checked.ok) return checked.value
  // Whether the user did not write the value at a path. It is then absent, or it was filled in and has the place of the
  // key `config`.
  const isDefault = (at: DataPath): boolean =>
    partAt(document.data, at) === undefined || isDeepStrictEqual(document.place(at), document.place(["config"]))
  const problems = checked.problems.map(({ path, part, says }) => {
    const at = ["config", ...path]
    const advice = isDefault(at) ? adviseOnDefault(system, path) : ""
    return { ...document.place(at, part), says: `${formatPath(at)}: ${says}${advice}` }
  })
  throw inputError(code, document.file, problems)
}

/** Names the real system's setting that replaces a default for all topics. */
function adviseOnDefault({ knownSettings = [] }: System, path: DataPath): string {
  const shared = formatPath(path.map((key, index) => (index === path.length - 2 ? "*" : key)))
  const setting = knownSettings.find(({ is, in: part }) => is === shared && !part.includes("*"))
  if (setting === undefined) return ""
  return `. That value is a default. To change it, write ${setting.name} under ${setting.in}, or give each of ${formatPath(path.slice(0, -2))} its ${path.at(-1)}`
}
