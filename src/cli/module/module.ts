import { createHash } from "node:crypto"
import type { SystemExtension } from "../../formats/spec/system.ts"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import type { CommandContext } from "../context.ts"
import type { ExitCode } from "../exit.ts"
import { importExports } from "./import-module.ts"
import type { ModuleExports } from "./module-exports.ts"
import { readExportsWithSettings } from "./module-settings.ts"
import { watchExports } from "./watch-exports.ts"

/** `--module` may be given once. It is parsed as a list, because otherwise the last one would silently win. */
export const moduleOption = { module: { type: "string", multiple: true } } as const

export function parseModuleOption(files: readonly string[] = []): string | undefined {
  if (files.length <= 1) return files[0]
  throw new QuorateError("USAGE", `--module: expected one file, found ${files.length}. Import them into one module`)
}

/** Runs a command with the exports of `--module`. Nothing else makes Quorate load a user's code. */
export function withModule(
  file: string | undefined,
  { io }: CommandContext,
  run: (extension: SystemExtension) => ExitCode,
): ExitCode {
  if (file === undefined) return run({})
  return loadModule(file).then(({ extension, unusedExports }) => {
    if (unusedExports.length > 0)
      io.err(
        `note: ${file}: Quorate reads only properties, rules, state, actions and model. Not used: ${unusedExports.join(", ")}`,
      )
    return run(extension)
  })
}

/** Imports a user's module, and validates its exports. */
export async function loadModule(file: string): Promise<ModuleExports> {
  if (!/\.[cm]?[jt]s$/.test(file))
    throw new QuorateError(
      "USAGE",
      `--module: expected a file that ends in .js, .mjs, .cjs, .ts, .mts or .cts, found ${file}`,
    )
  const source = readText(file)
  try {
    // `watchExports` wraps each function, so that the main thread can name one that hangs or exits.
    const { extension: exported, unusedExports } = readExportsWithSettings(await importExports(file))
    return {
      extension: { ...watchExports(exported), source: { file, digest: digestModule(source, exported) } },
      unusedExports,
    }
  } catch (cause) {
    const problem = cause instanceof QuorateError ? cause.message : `it cannot be loaded: ${String(cause)}`
    throw new QuorateError("BAD_MODEL", `${file}: ${problem}`, { cause })
  }
}

/** Covers the file and the text of each exported function, even an imported one. It cannot cover what those functions read. */
function digestModule(source: string, exported: object): string {
  const text = JSON.stringify([source, exported], (_key, value) =>
    typeof value === "function" ? String(value) : value,
  )
  return createHash("sha256").update(text).digest("hex").slice(0, 32)
}
