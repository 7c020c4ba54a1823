import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads"
import type { RunCrew, RunTally } from "../../engine/index.ts"
import type { Io } from "../io.ts"
import type { RunsJob } from "../process/messages.ts"
import type { CheckRequest } from "./run-options.ts"
import { newThreadCount } from "./thread-count.ts"

/** The threads of the random runs of one check. */
export interface CheckCrew extends RunCrew {
  /** Drops the tallies that nobody has read, and returns how many threads there were. */
  close(): number
}

/** Each other thread builds the same model, and sends its tallies through a channel of its own. */
export function newRunCrew(io: Io, request: CheckRequest, built: Omit<RunsJob, "runs">): CheckCrew | undefined {
  const { startRuns } = io
  if (startRuns === undefined) return undefined
  const threadsFor = newThreadCount(io, request)
  let threads = 1
  let ports: readonly MessagePort[] = []
  return {
    threads(runs) {
      threads = threadsFor(runs)
      return threads
    },
    start(runs) {
      io.err(`note: random runs use ${threads} threads`)
      const channels = Array.from({ length: threads - 1 }, () => new MessageChannel())
      ports = channels.map(({ port1 }) => port1)
      startRuns(
        { ...built, runs },
        channels.map(({ port2 }) => port2),
      )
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
