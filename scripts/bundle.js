// Builds the command and the library: `node scripts/bundle.js [FOLDER [MORE ENTRIES…]]`, to `dist` by default. Node would need
// longer to load each of our modules by itself than most commands need for their work, and would do it again in each thread.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "esbuild"
import { oneLanguage } from "./one-language.js"

const root = fileURLToPath(new URL("..", import.meta.url))
const [folder = "dist", ...more] = process.argv.slice(2).filter((word) => word !== "--small")
const outdir = resolve(root, folder)

/** Entries keep their paths, and the code that they share goes to `chunks`. */
const entries = [
  "src/index.ts",
  "src/serve/index.ts",
  "src/cli/bin.ts",
  "src/cli/worker.ts",
  "src/cli/test-worker.ts",
  "src/cli/serve-worker.ts",
  "src/cli/search-thread.ts",
]

/** Another command may be reading the file, as when shards start together. So it is replaced in one step, and only if it differs. */
function write({ path, text }) {
  if (existsSync(path) && readFileSync(path, "utf8") === text) return
  const temporary = `${path}.${process.pid}`
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(temporary, text, { mode: text.startsWith("#!") ? 0o755 : 0o644 })
  renameSync(temporary, path)
}

function removeOldChunks(files) {
  for (const name of readdirSync(join(outdir, "chunks"))) {
    const chunk = join(outdir, "chunks", name)
    if (name.endsWith(".js") && !files.some(({ path }) => path === chunk)) rmSync(chunk, { force: true })
  }
}

const options = {
  absWorkingDir: root,
  outbase: ".",
  outdir,
  bundle: true,
  packages: "external",
  platform: "node",
  format: "esm",
  target: "node20",
  // Only for the package. In a clone, a stack trace has the names of the source.
  ...(process.argv.includes("--small") && { minify: true, lineLimit: 500 }),
  write: false,
  logLevel: "warning",
}

/** The start counts most for `judge`. Its thread is one file, which also holds the hundred modules of zod. */
const judgeThread = {
  entryPoints: ["src/cli/judge-worker.ts"],
  alias: { zod: fileURLToPath(import.meta.resolve("zod")) },
  plugins: [oneLanguage],
  banner: { js: "/* quorate (Apache-2.0), with zod (MIT) */" },
  minifyWhitespace: true,
  lineLimit: 160,
}

try {
  const builds = await Promise.all([
    build({ ...options, entryPoints: [...entries, ...more], chunkNames: "chunks/[hash]", splitting: true }),
    build({ ...options, ...judgeThread }),
  ])
  const outputFiles = builds.flatMap((one) => one.outputFiles)
  outputFiles.forEach(write)
  removeOldChunks(outputFiles)
} catch (error) {
  // esbuild has already printed the mistakes in the sources.
  if (error.errors === undefined) throw error
  process.exitCode = 1
}
