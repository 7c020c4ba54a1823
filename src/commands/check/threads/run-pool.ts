// Starts the worker threads of random runs, and collects their results. The main thread makes runs too, and polls the
// workers' ports between its own runs.

import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads"
import type { RunCrew, RunTally } from "../../../engine/index.ts"
import type { JobPool } from "../../../search/dispatch.ts"
import type { JobResult } from "../../../search/job.ts"
import type { SearchPlan } from "../../../search/plan.ts"
import type { CheckHost } from "../host.ts"
import type { CheckOptions } from "../options.ts"
import { type PlanJob, type RunsJob, referToSystem } from "./jobs.ts"
import { newThreadCount } from "./thread-count.ts"

interface Closable {
  /** Ends the work of the other threads, and returns how many threads there were. */
  close(): number
}

/** Each other thread builds the same model, and sends its tallies through a channel of its own. */
export function newRunPool(
  host: CheckHost,
  request: CheckOptions,
  built: Omit<RunsJob, "runs">,
): (RunCrew & Closable) | undefined {
  if (host.startRuns === undefined) return undefined
  const threadsFor = newThreadCount(host, request)
  let threads = 1
  let ports: readonly MessagePort[] = []
  return {
    threads(runs) {
      threads = threadsFor(runs)
      return threads
    },
    start(runs) {
      ports = startThreads(host, request, { ...built, runs }, threads)
    },
    receive() {
      for (const port of ports) {
        const received = receiveMessageOnPort(port)
        if (received !== undefined) return received.message as RunTally
      }
      return undefined
    },
    close() {
      for (const port of ports) port.close()
      return threads
    },
  }
}

/** Gives a job to all threads of random runs except the first, and returns a port to each. */
function startThreads(
  host: CheckHost,
  { verbose }: CheckOptions,
  job: RunsJob | PlanJob,
  threads: number,
): readonly MessagePort[] {
  if (verbose) host.err(`note: random runs use ${threads} threads`)
  const channels = Array.from({ length: threads - 1 }, () => new MessageChannel())
  host.startRuns?.(
    job,
    channels.map(({ port2 }) => port2),
  )
  return channels.map(({ port1 }) => port1)
}

/**
 * The most jobs that another thread holds. It gets new ones only between the jobs of the first thread, so it needs one
 * in reserve.
 */
const queuedMax = 2

/** Each other thread receives the plan, and then its jobs through a channel of its own. */
export function newJobPool(
  host: CheckHost,
  request: CheckOptions,
  { system, ...plan }: SearchPlan,
): (JobPool & Closable) | undefined {
  if (host.startRuns === undefined) return undefined
  const threadsFor = newThreadCount(host, request)
  let members: readonly { readonly port: MessagePort; queued: number }[] = []
  const idlest = () => members.toSorted((a, b) => a.queued - b.queued).find(({ queued }) => queued < queuedMax)

  return {
    isFree(jobs) {
      const threads = members.length > 0 ? 1 : threadsFor(jobs)
      if (threads > 1) {
        const ports = startThreads(host, request, { ...referToSystem(system), plan }, threads)
        members = ports.map((port) => ({ port, queued: 0 }))
      }
      return idlest() !== undefined
    },
    give(job) {
      const member = idlest()
      if (member === undefined) return
      member.queued += 1
      member.port.postMessage(job)
    },
    receive() {
      for (const member of members) {
        const received = receiveMessageOnPort(member.port)
        if (received === undefined) continue
        member.queued -= 1
        return received.message as JobResult
      }
      return undefined
    },
    close() {
      for (const { port } of members) port.close()
      return members.length + 1
    },
  }
}
