// Builds the pages of `--html` to `dist/page`: `node scripts/bundle-page.js [TOOL…]`. The command renders a page with `render.cjs`, and
// embeds `browser.js` in it. The script of the core's pages has the models and the engine. Each tool's page has a folder of its own.
import { existsSync, globSync, readFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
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
  target: "es2024",
  tsconfig: "src/page/tsconfig.json",
  write: false,
  logLevel: "warning",
}

/**
 * The page checks a reader's run with the code of `replay`, which looks for the catalogue of bugs among the package's
 * files. A browser has no files, so there that code finds no catalogue, and names no known bug.
 */
const browserModules = {
  node: `module.exports = { existsSync: () => false, join: (...parts) => parts.join("/") }`,
  root: `export const packageRoot = ""`,
}

const withoutFiles = {
  name: "without-files",
  setup(bundler) {
    const namespace = "browser"
    bundler.onResolve({ filter: /^node:/ }, () => ({ path: "node", namespace }))
    bundler.onResolve({ filter: /\/package-root\.ts$/ }, () => ({ path: "root", namespace }))
    bundler.onLoad({ filter: /./, namespace }, ({ path }) => ({ contents: browserModules[path] }))
  },
}

/** Builds the pages of a tool, or for "" those of the core. */
function buildPage(tool) {
  const source = tool === "" ? "src/page" : `tools/${tool}/page`
  const packages = tool === "" ? "preact, zod, immer and fast-check" : "preact"
  const buildScript = () =>
    build({
      ...options,
      entryPoints: [`${source}/main.tsx`],
      outfile: join("dist/page", tool, "browser.js"),
      minify: true,
      plugins: [withoutFiles],
      define: { BUNDLED_BUILD_ID: JSON.stringify(version), "import.meta.url": '""' },
      banner: { js: `/* quorate ${version} (Apache-2.0), with ${packages} (MIT) */` },
    })
  const renderer = build({
    ...options,
    entryPoints: [`${source}/render.tsx`],
    outfile: join("dist/page", tool, "render.cjs"),
    platform: "node",
    external: Object.keys(dependencies),
    loader: { ".css": "text" },
    banner: { js: "/* Includes preact and preact-render-to-string (MIT) */" },
  })
  return existsSync(join(root, source, "main.tsx")) ? [renderer, buildScript()] : [renderer]
}

const toolsWithPages = globSync("tools/*/page", { cwd: root }).map((folder) => basename(dirname(folder)))
const named = process.argv.slice(2)
const builds = await Promise.all((named.length > 0 ? named : ["", ...toolsWithPages]).flatMap(buildPage))
for (const { outputFiles } of builds) outputFiles.forEach(writeOutput)
