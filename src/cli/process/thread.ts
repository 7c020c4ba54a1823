import { join } from "node:path"
import { Worker, type WorkerOptions } from "node:worker_threads"
import { packageRoot } from "../../support/package-root.ts"

/** Node reserves far more address space for the code of each thread, and aborts if `ulimit -v` does not allow that. */
const codeRangeSizeMb = 128

/**
 * Starts a module of `src/cli`, named without its suffix, in a thread. It must be an entry of `scripts/bundle.js`. The tests
 * compile each module on its own. From the source it needs tsx, since Node 20 reads no TypeScript in threads.
 */
export function startThread(name: string, given: WorkerOptions): Worker {
  const options = { ...given, resourceLimits: { ...given.resourceLimits, codeRangeSizeMb } }
  if (import.meta.url.endsWith("/thread.js")) return new Worker(new URL(`../${name}.js`, import.meta.url), options)
  if (!import.meta.url.endsWith(".ts")) return new Worker(join(packageRoot, `dist/src/cli/${name}.js`), options)
  const url = new URL(`../${name}.ts`, import.meta.url)
  const tsx = import.meta.resolve("tsx/esm/api")
  const start = `import(${JSON.stringify(tsx)}).then(({ register }) => { register(); return import(${JSON.stringify(url.href)}) })`
  return new Worker(start, { ...options, eval: true })
}
