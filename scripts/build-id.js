import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { transform } from "esbuild"

const root = new URL("..", import.meta.url)

// Code that runs from the sources computes its id with the same function. Node 20 cannot import TypeScript, so esbuild compiles it.
const { code } = await transform(readFileSync(new URL("src/support/hash-sources.ts", root), "utf8"), { loader: "ts" })
const { hashSources } = await import(`data:text/javascript,${encodeURIComponent(code)}`)

/** The entry for esbuild's `define` that writes the id of the current sources into a bundle. */
export const buildIdDefinition = { BUNDLED_BUILD_ID: JSON.stringify(hashSources(fileURLToPath(root))) }
