import { Worker } from "node:worker_threads"
import type { Crew, ExhaustiveOptions } from "../../../src/engine/index.ts"
import { compiled } from "../../setup/compiled.ts"
import type { Task } from "./joining.ts"
import type { Source } from "./source.ts"

/** Threads that help with one search after another. */
export interface Helpers {
  /** The option for a search with so many threads, the calling one included. */
  crew(threads: number, source: Source, options: ExhaustiveOptions): { readonly crew?: Crew }
  end(): Promise<void>
}

export function startHelpers(count: number): Helpers {
  const workers = Array.from({ length: count }, () => new Worker(compiled("test/helpers/generated/joining.ts")))
  return {
    crew(threads, source, { symmetry = false, verify = false }) {
      if (threads === 1) return {}
      const begin: Crew["start"] = (memory, properties) => {
        for (const [index, worker] of workers.slice(0, threads - 1).entries()) {
          const task: Task = { source, symmetry, verify, memory, properties, thread: index + 1 }
          worker.postMessage(task)
        }
      }
      return { crew: { threads, start: begin } }
    },
    async end() {
      await Promise.all(workers.map((worker) => worker.terminate()))
    },
  }
}
