// Builds the page of `--html`, with the models and the engine that run in it, to `dist/page`. The command renders a page with
// `render.cjs`, and embeds `browser.js` in it.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "esbuild"
import { writeOutput } from "./write-output.js"

const root = fileURLToPath(new URL("..", import.meta.url))
const { version, dependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))

const options = {
  absWorkingDir: root,
  bundle: true,
  // Paths in the output are then the same, even if node_modules is a link.
  preserveSymlinks: true,
  target: "es2022",
  tsconfig: "src/page/tsconfig.json",
  write: false,
  logLevel: "warning",
}

const builds = await Promise.all([
  build({
    ...options,
    entryPoints: ["src/page/main.tsx"],
    outfile: "dist/page/browser.js",
    minify: true,
    banner: { js: `/* quorate ${version} (Apache-2.0), with preact, zod, immer and fast-check (MIT) */` },
  }),
  build({
    ...options,
    entryPoints: ["src/page/render.tsx"],
    outfile: "dist/page/render.cjs",
    platform: "node",
    external: Object.keys(dependencies),
    loader: { ".css": "text" },
    banner: { js: "/* Includes preact and preact-render-to-string (MIT) */" },
  }),
])
for (const { outputFiles } of builds) outputFiles.forEach(writeOutput)
