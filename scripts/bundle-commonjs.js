// Builds the library as CommonJS, to `dist/cjs`, for loaders that cannot require an ES module, such as Jest's. Node itself can,
// so the condition `module-sync` gives it the ES modules, and a program that uses both `import` and `require` loads one copy.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "esbuild"
import { buildIdDefinition } from "./build-id.js"

const root = fileURLToPath(new URL("..", import.meta.url))
const dist = join(root, "dist")
const outdir = join(dist, "cjs")

// TypeScript takes the format of a declaration file from the nearest package.json, so CommonJS needs its own copies.
for (const name of readdirSync(dist, { recursive: true }))
  if (name.endsWith(".d.ts")) cpSync(join(dist, name), join(outdir, name))
writeFileSync(join(outdir, "package.json"), '{ "type": "commonjs" }\n')

// Both entries share one bundle, and so one QuorateError. Each runs only the modules that it imports.
const entries = Object.entries({ index: "./src/index.ts", serve: "./src/serve/index.ts" })
for (const [name] of entries)
  writeFileSync(join(outdir, `${name}.js`), `module.exports = require("./library.js").${name}()\n`)

const { dependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))

// zstddec has no CommonJS build, so the bundle includes it, with its licence.
const licence = readFileSync(new URL("../LICENSE", import.meta.resolve("zstddec")), "utf8")

await build({
  stdin: {
    contents: entries.map(([name, path]) => `exports.${name} = () => require("${path}")`).join("\n"),
    resolveDir: root,
  },
  absWorkingDir: root,
  outfile: join(outdir, "library.js"),
  // Paths in the output are then the same, even if node_modules is a link.
  preserveSymlinks: true,
  bundle: true,
  external: Object.keys(dependencies).filter((name) => name !== "zstddec"),
  platform: "node",
  format: "cjs",
  target: "node20",
  supported: { "dynamic-import": false },
  define: { ...buildIdDefinition, "import.meta.url": "bundleUrl" },
  banner: { js: '"use strict"; const bundleUrl = require("node:url").pathToFileURL(__filename).href;' },
  footer: { js: `/* Includes zstddec:\n\n${licence}*/` },
  logLevel: "warning",
})
