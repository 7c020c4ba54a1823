import { type ChildProcess, fork } from "node:child_process"
import { readFileSync } from "node:fs"
import { join, relative } from "node:path"
import { fileURLToPath } from "node:url"
import { build, type Plugin } from "esbuild"
import { linkPackage } from "../build.ts"
import { type Mutant, withMutants } from "./mutate.ts"
import { modelFolder } from "./sample.ts"
import type { MutantTasks } from "./worker.ts"

/** Processes that run a build with mutants. They stay, because a new one spends its first ten seconds on compiling. */
export interface Pool {
  /** Rejects where the process dies or hangs. */
  run<Name extends keyof MutantTasks>(
    name: Name,
    ...given: Parameters<MutantTasks[Name]>
  ): Promise<ReturnType<MutantTasks[Name]>>
  close(): void
}

const millisecondsMax = 240_000

const beside = (file: string): string => fileURLToPath(new URL(file, import.meta.url))

const mutating = (mutants: readonly Mutant[]): Plugin => ({
  name: "mutants",
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const file = relative(modelFolder, path).replaceAll("\\", "/")
      if (mutants.every((one) => one.file !== file)) return undefined
      const source = withMutants(file, readFileSync(path, "utf8"), mutants)
      return { loader: "ts", contents: `import { switches } from ${JSON.stringify(beside("switches.ts"))}\n${source}` }
    }),
})

export async function newPool(directory: string, mutants: readonly Mutant[]): Promise<Pool> {
  const outfile = join(directory, "worker.js")
  const options = { bundle: true, packages: "external", platform: "node", format: "esm" } as const
  await build({ ...options, entryPoints: [beside("worker.ts")], outfile, plugins: [mutating(mutants)] })
  linkPackage(directory)
  const idle: ChildProcess[] = []
  return {
    run: (...task) =>
      new Promise((resolve, reject) => {
        const worker = idle.pop() ?? fork(outfile, { execArgv: [], serialization: "advanced" })
        const timer = setTimeout(() => worker.kill(), millisecondsMax).unref()
        const fail = (): void => reject(new Error("the search died, or did not end"))
        worker.once("exit", fail).once("message", (answer) => {
          clearTimeout(timer)
          idle.push(worker.off("exit", fail))
          resolve(answer as never)
        })
        worker.send(task)
      }),
    close() {
      for (const worker of idle) worker.kill()
    },
  }
}
