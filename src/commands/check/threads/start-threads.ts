import { MessageChannel, type MessagePort } from "node:worker_threads"
import type { Host } from "../host.ts"
import type { PlanJob, RunsJob } from "./jobs.ts"

/** Gives a job to all threads of random runs except the first, says so, and returns a port to each. */
export function startThreads(host: Host, job: RunsJob | PlanJob, threads: number): readonly MessagePort[] {
  host.err(`note: random runs use ${threads} threads`)
  const channels = Array.from({ length: threads - 1 }, () => new MessageChannel())
  host.startRuns?.(
    job,
    channels.map(({ port2 }) => port2),
  )
  return channels.map(({ port1 }) => port1)
}
