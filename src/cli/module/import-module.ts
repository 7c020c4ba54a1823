import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join, resolve } from "node:path"
import { isDeepStrictEqual } from "node:util"
import type * as Jiti from "jiti"
import { isPlainRecord } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { packageRoot } from "../../support/package-root.ts"
import { hostModule } from "../process/module-host.ts"
import { compileWithCommonJs, importHelper } from "./commonjs-imports.ts"

type Exports = Readonly<Record<string, unknown>>

/** The exports of a user's module, not yet validated. */
export async function importExports(file: string): Promise<Exports> {
  // A zero byte is the sign of UTF-16.
  if (readFileSync(file).includes(0))
    throw new QuorateError("FILE", "Node runs only code in UTF-8. Save it in that encoding")
  // `hostModule` tells the main thread that the user's code runs, so that it can report a hang or an exit as the
  // module's.
  return mergeDefaultExport(await hostModule(file, () => importFile(resolve(file))))
}

function importFile(path: string): Promise<Exports> {
  try {
    return newLoader(dirname(path)).import(path)
  } catch (configError) {
    // An invalid tsconfig.json matters only to a module that needs its paths.
    return newLoader(false)
      .import<Exports>(path)
      .catch((cause) => {
        const message = `it cannot be loaded: ${String(cause)}\nIts tsconfig.json was ignored: ${String(configError)}`
        throw new QuorateError("BAD_MODEL", message, { cause })
      })
  }
}

/** Node only strips types, and reads no tsconfig.json, so jiti compiles the module. It uses the nearest tsconfig.json in or above the given folder. */
function newLoader(tsconfigPaths: string | false): Jiti.Jiti {
  const require = createRequire(import.meta.url)
  const { createJiti } = require("jiti") as typeof Jiti
  // With these aliases, a module can import Quorate from a folder that has not installed it. The entries share their
  // chunks with the command, so the module gets the command's own models and classes.
  const alias = {
    "quorate/package.json": join(packageRoot, "package.json"),
    "quorate/serve": join(packageRoot, "dist/serve.js"),
    quorate: join(packageRoot, "dist/index.js"),
  }
  // For require("quorate"), jiti would compile the whole library to CommonJS, which takes 20 seconds. Node can load it as it is.
  const virtualModules = { ...importHelper }
  for (const [name, path] of Object.entries(alias))
    Object.defineProperty(virtualModules, name, { enumerable: true, get: () => require(path) })
  const compiler = createJiti(import.meta.url, { fsCache: false })
  return createJiti(import.meta.url, {
    alias,
    virtualModules,
    tsconfigPaths,
    fsCache: false,
    interopDefault: false,
    transform: (options) => compileWithCommonJs(compiler, options),
  })
}

/** CommonJS exports arrive as the default export, and some of them by name too. */
function mergeDefaultExport(exports: Exports): Exports {
  const { default: byDefault, "module.exports": _commonJs, __esModule, ...named } = exports
  if (byDefault === undefined) return named
  if (!isPlainRecord(byDefault)) return { ...named, default: byDefault }
  for (const [name, value] of Object.entries(named))
    if (Object.hasOwn(byDefault, name) && !isDeepStrictEqual(value, byDefault[name]))
      throw new QuorateError(
        "BAD_MODEL",
        `it exports ${name} both by name and in its default export, and the two differ. Remove one of them`,
      )
  return { ...byDefault, ...named }
}
