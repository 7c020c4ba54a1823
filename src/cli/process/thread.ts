import { Worker, type WorkerOptions } from "node:worker_threads"

/** Node reserves far more address space for the code of each thread, and aborts if `ulimit -v` does not allow that. */
const codeRangeSizeMb = 128

export const startThread = (entry: URL, options: WorkerOptions): Worker =>
  new Worker(entry, { ...options, resourceLimits: { ...options.resourceLimits, codeRangeSizeMb } })
