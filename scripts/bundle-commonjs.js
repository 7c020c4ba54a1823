// Builds the library as CommonJS, to `dist/cjs`, for loaders that cannot require an ES module, such as Jest's. Node itself can,
// so the condition `module-sync` gives it the ES modules, and a program that uses both `import` and `require` loads one copy.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "esbuild"
import { compressed } from "./compressed.js"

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
  writeFileSync(join(outdir, `${name}.js`), `module.exports = require("./bundle.js").${name}()\n`)

// This dependency has no CommonJS build, so the bundle includes it, with its licence.
const zstddec = import.meta.resolve("zstddec")
const licence = readFileSync(new URL("../LICENSE", zstddec), "utf8")

const { outputFiles } = await build({
  stdin: {
    contents: entries.map(([name, path]) => `exports.${name} = () => require("${path}")`).join("\n"),
    resolveDir: root,
  },
  write: false,
  bundle: true,
  packages: "external",
  alias: { zstddec: fileURLToPath(zstddec) },
  platform: "node",
  format: "cjs",
  target: "node20",
  supported: { "dynamic-import": false },
  define: { "import.meta.url": "bundleUrl" },
  banner: { js: '"use strict"; const bundleUrl = require("node:url").pathToFileURL(__filename).href;' },
  footer: { js: `/* Includes zstddec:\n\n${licence}*/` },
  minify: true,
  lineLimit: 500,
  logLevel: "warning",
})
writeFileSync(join(outdir, "bundle.js.br"), compressed(outputFiles[0].contents))

// Unlike `node:vm`, `Function` gives the code the globals of Jest's sandbox.
const loader = `const code = require("node:zlib").brotliDecompressSync(require("node:fs").readFileSync(__filename + ".br"))
new Function("exports", "require", "__filename", code + "//# sourceURL=quorate/bundle.js")(exports, require, __filename)
`
writeFileSync(join(outdir, "bundle.js"), loader)
