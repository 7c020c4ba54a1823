import { type MessagePort, receiveMessageOnPort } from "node:worker_threads"
import type { RunCrew, RunTally } from "../../../engine/index.ts"
import type { Host } from "../host.ts"
import type { CheckOptions } from "../options.ts"
import type { RunsJob } from "./jobs.ts"
import { startThreads } from "./start-threads.ts"
import { newThreadCount } from "./thread-count.ts"

/** The threads of the random runs of one check. */
export interface CheckCrew extends RunCrew {
  /** Drops the tallies that nobody has read, and returns how many threads there were. */
  close(): number
}

/** Each other thread builds the same model, and sends its tallies through a channel of its own. */
export function newRunCrew(host: Host, request: CheckOptions, built: Omit<RunsJob, "runs">): CheckCrew | undefined {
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
      ports = startThreads(host, { ...built, runs }, threads)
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
