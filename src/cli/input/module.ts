import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join, resolve } from "node:path"
import type * as Jiti from "jiti"
import type { Property } from "../../engine/index.ts"
import { isPlainRecord } from "../../engine/intern.ts"
import { checkExtension, type SystemExtension } from "../../formats/spec/extension.ts"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import { packageRoot } from "../../support/package-root.ts"
import { findIntendedName } from "../../support/similar-names.ts"
import type { CommandContext } from "../context.ts"
import type { ExitCode } from "../exit.ts"

/** `--module` may be given once. It is parsed as a list, because otherwise the last one would silently win. */
export const moduleOption = { module: { type: "string", multiple: true } } as const

export function parseModuleOption(files: readonly string[] = []): string | undefined {
  if (files.length <= 1) return files[0]
  throw new QuorateError("USAGE", `--module: expected one file, found ${files.length}. Import them into one module`)
}

/** Runs a command with the properties and rules of `--module`. Nothing else makes Quorate load a user's code. */
export function withModule(
  file: string | undefined,
  { io }: CommandContext,
  run: (extension: SystemExtension) => ExitCode,
): ExitCode {
  if (file === undefined) return run({})
  return loadModule(file).then(({ extension, unusedExports }) => {
    if (unusedExports.length > 0)
      io.err(`note: ${file}: not used, because they are in neither properties nor rules: ${unusedExports.join(", ")}`)
    return run(extension)
  })
}

interface LoadedModule {
  readonly extension: SystemExtension
  readonly unusedExports: readonly string[]
}

/** Imports a user's module, and validates its exports. */
export async function loadModule(file: string): Promise<LoadedModule> {
  if (!/\.[cm]?[jt]s$/.test(file))
    throw new QuorateError(
      "USAGE",
      `--module: expected a file that ends in .js, .mjs, .cjs, .ts, .mts or .cts, found ${file}`,
    )
  const source = readText(file)
  try {
    const { properties = [], rules = {}, ...others } = await importExports(file)
    const exported = { properties, rules } as { properties: Property<never>[]; rules: object }
    checkExtension(exported)
    const used: readonly unknown[] = [...exported.properties, ...Object.values(exported.rules)]
    const unusedExports = Object.keys(others).filter((name) => !used.includes(others[name]))
    checkExports(used.length, unusedExports)
    return { extension: { ...exported, source: { file, digest: digestModule(source, exported) } }, unusedExports }
  } catch (cause) {
    const problem = cause instanceof QuorateError ? cause.message : `it cannot be loaded: ${String(cause)}`
    throw new QuorateError("BAD_MODEL", `${file}: ${problem}`, { cause })
  }
}

/** Node 20 cannot run TypeScript, so jiti compiles it. CommonJS exports arrive as the default export. */
async function importExports(file: string): Promise<Readonly<Record<string, unknown>>> {
  if (readFileSync(file).includes(0))
    throw new QuorateError("FILE", "Node runs only code in UTF-8. Save it in that encoding")
  const { createJiti } = createRequire(import.meta.url)("jiti") as typeof Jiti
  // With the alias, a module can import Quorate from a folder that has not installed it.
  const alias = { quorate: join(packageRoot, "dist/src/index.js") }
  const jiti = createJiti(import.meta.url, { alias, fsCache: false, interopDefault: false })
  const exports = await jiti.import<Record<string, unknown>>(resolve(file))
  const { default: byDefault, "module.exports": _commonJs, __esModule, ...named } = exports
  return isPlainRecord(byDefault) ? { ...byDefault, ...named } : exports
}

function checkExports(usedCount: number, unusedExports: readonly string[]): void {
  for (const name of unusedExports) {
    const intended = findIntendedName(name, ["properties", "rules"])
    if (intended !== undefined) throw new QuorateError("BAD_MODEL", `unknown export ${name}; did you mean ${intended}?`)
  }
  if (usedCount > 0) return
  const found = unusedExports.length === 0 ? "" : ` It exports ${unusedExports.join(", ")}.`
  throw new QuorateError(
    "BAD_MODEL",
    `it has no property and no rule.${found} Write export const properties = […], or export const rules = { … }`,
  )
}

/** Covers the file and the text of each exported function, even an imported one. It cannot cover what those functions read. */
function digestModule(source: string, exported: object): string {
  const text = JSON.stringify([source, exported], (_key, value) =>
    typeof value === "function" ? String(value) : value,
  )
  return createHash("sha256").update(text).digest("hex").slice(0, 32)
}
