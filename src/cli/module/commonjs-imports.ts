// Lets a module that jiti compiles import CommonJS both by name and by default. Node finds only some names of such a module, and
// jiti returns it without a default once it is loaded.
//
// jiti's own `interopDefault` would do that with a proxy around every module. The proxy slows each use of an import, and keeps the
// first value of an `export let`. Here ES modules stay as they are.
import { fileURLToPath } from "node:url"
import { isModuleNamespaceObject } from "node:util/types"
import type { Jiti, TransformOptions, TransformResult } from "jiti"

const helperName = "quorate:import"

/**
 * Compiled imports call `jitiImport`, which is a parameter of the function in which jiti wraps a module. This
 * declaration shadows it. It is appended, so that no line of the module changes its number.
 */
const importDeclaration = `\nfunction jitiImport(id) { return require("${helperName}")(require, id) }`

const compiledFiles = new Set<string | undefined>()

/** The virtual module that code from `compileWithCommonJs` needs. */
export const importHelper = { [helperName]: importWithCommonJs }

export function compileWithCommonJs(compiler: Jiti, options: TransformOptions): TransformResult {
  compiledFiles.add(options.filename)
  // In a file that is loaded by `require`, imports become `require` too, and Babel adds the default.
  return { code: compiler.transform({ ...options, interopDefault: !options.async }) + importDeclaration }
}

async function importWithCommonJs(importer: Jiti, id: string): Promise<unknown> {
  const imported = await importer.import(id)
  const url = importer.esmResolve(id, { try: true })
  const loaded = url?.startsWith("file:") ? importer.cache[fileURLToPath(url)] : undefined
  if (loaded === undefined || isModuleNamespaceObject(loaded.exports)) return imported
  const isCompiledEsModule = compiledFiles.has(loaded.filename) && loaded.exports?.__esModule
  return isCompiledEsModule ? imported : toNamespace(loaded.exports)
}

/** As in Node, the default is all of `module.exports`. Inherited members are names too, because it may be an instance of a class. */
function toNamespace(exports: unknown): object {
  const members: object = Object(exports)
  return Object.create(members, {
    ...Object.getOwnPropertyDescriptors(members),
    default: { value: exports, enumerable: true },
  })
}
