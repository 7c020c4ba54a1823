// tsc writes the types of every module that the library runs. This adds those of the entries, and keeps only what they lead to.

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { libraryEntries } from "./entries.js"

const dist = fileURLToPath(new URL("../dist", import.meta.url))

const entries = Object.entries(libraryEntries).map(([name, path]) => {
  writeFileSync(join(dist, `${name}.d.ts`), `export * from "./${path}.js"\n`)
  return join(dist, `${name}.d.ts`)
})

// A set also visits what is added to it meanwhile.
const needed = new Set(entries)
for (const file of needed)
  for (const [, module] of readFileSync(file, "utf8").matchAll(/\b(?:from |import[ (])"(\.[^"]*)\.[jt]s"/g))
    needed.add(resolve(dirname(file), `${module}.d.ts`))

for (const name of readdirSync(dist, { recursive: true }))
  if (name.endsWith(".d.ts") && !needed.has(join(dist, name))) rmSync(join(dist, name))
