// Builds the command and the library: `node scripts/bundle.js [FOLDER [MORE ENTRIES…]]`, to `dist` by default. Node would need
// longer to load each of our modules by itself than most commands need for their work, and would do it again in each thread.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { build } from "esbuild"
import { buildThreads } from "./bundle-threads.js"

const root = fileURLToPath(new URL("..", import.meta.url))
const [folder = "dist", ...more] = process.argv.slice(2).filter((word) => word !== "--small")
const outdir = resolve(root, folder)

/** Entries keep their paths, and the code that they share goes to `chunks`. */
const entries = [
  "src/index.ts",
  "src/serve/index.ts",
  "src/cli/worker.ts",
  "src/cli/test-worker.ts",
  "src/cli/serve-worker.ts",
]

/** Another command may be reading the file, as when shards start together. So it is replaced in one step, and only if it differs. */
function write({ path, contents }) {
  if (existsSync(path) && readFileSync(path).equals(contents)) return
  const temporary = `${path}.${process.pid}`
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(temporary, contents, { mode: path.endsWith("bin.js") ? 0o755 : 0o644 })
  renameSync(temporary, path)
}

function removeOldCode(files) {
  for (const folder of ["chunks", "src/cli"])
    for (const name of readdirSync(join(outdir, folder))) {
      const old = join(outdir, folder, name)
      if (/\.(c?js|br)$/.test(name) && !files.some(({ path }) => path === old)) rmSync(old, { force: true })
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

/** A thread starts sooner from CommonJS. */
const loader = {
  entryPoints: { "src/cli/load-thread": "src/cli/start/load-thread.ts" },
  format: "cjs",
  outExtension: { ".js": ".cjs" },
}

try {
  const builds = await Promise.all([
    build({ ...options, entryPoints: [...entries, ...more], chunkNames: "chunks/[hash]", splitting: true }),
    build({ ...options, entryPoints: ["src/cli/bin.ts"] }),
    build({ ...options, ...loader }),
    buildThreads(options),
  ])
  const outputFiles = builds.flatMap((one) => one.outputFiles)
  outputFiles.forEach(write)
  removeOldCode(outputFiles)
} catch (error) {
  // esbuild has already printed the mistakes in the sources.
  if (error.errors === undefined) throw error
  process.exitCode = 1
}
