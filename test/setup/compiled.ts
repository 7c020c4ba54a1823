import { join, relative, resolve } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"

/** `compile.ts` fills this folder before the tests. */
export const compiledFolder: string = join(packageRoot, ".compiled")

/** The file that Node can load in place of a module of the project. */
export const compiled = (source: string): string =>
  join(compiledFolder, relative(packageRoot, resolve(packageRoot, source)).replace(/\.ts$/, ".js"))
