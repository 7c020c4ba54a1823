// Writes the CommonJS entries and their types to `dist/cjs`, for loaders that cannot require an ES module, such as Jest's. Node itself
// can, so the condition `module-sync` gives it the ES modules, and a program that uses both `import` and `require` loads one copy.

import { cpSync, readdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { libraryEntries } from "./entries.js"

const dist = fileURLToPath(new URL("../dist", import.meta.url))
const outdir = join(dist, "cjs")

// TypeScript takes the format of a declaration file from the nearest package.json, so CommonJS needs its own copies.
for (const name of readdirSync(dist, { recursive: true }))
  if (name.endsWith(".d.ts")) cpSync(join(dist, name), join(outdir, name))
writeFileSync(join(outdir, "package.json"), '{ "type": "commonjs" }\n')

// Both entries share one copy of the library, and so one QuorateError.
for (const name of Object.keys(libraryEntries))
  writeFileSync(join(outdir, `${name}.js`), `module.exports = require("../library.cjs").${name}()\n`)
