// tsc writes the types of every module that the library runs. The package needs only those that its exports lead to.
import { readdirSync, readFileSync, rmSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"

const dist = fileURLToPath(new URL("../dist", import.meta.url))

// A set also visits what is added to it meanwhile.
const needed = new Set([join(dist, "src/index.d.ts")])
for (const file of needed)
  for (const [, module] of readFileSync(file, "utf8").matchAll(/\b(?:from |import[ (])"(\.[^"]*)\.[jt]s"/g))
    needed.add(resolve(dirname(file), `${module}.d.ts`))

for (const name of readdirSync(dist, { recursive: true }))
  if (name.endsWith(".d.ts") && !needed.has(join(dist, name))) rmSync(join(dist, name))
