import { type MessagePort, receiveMessageOnPort } from "node:worker_threads"
import type { Host } from "../host.ts"
import type { Plan } from "../mixed/plan.ts"
import type { SearchCrew } from "../mixed/schedule.ts"
import type { JobResult } from "../mixed/work.ts"
import type { CheckOptions } from "../options.ts"
import { startThreads } from "./start-threads.ts"
import { newThreadCount } from "./thread-count.ts"

/** The other threads of the strategy `mixed`. */
export interface JobCrew extends SearchCrew {
  /** Ends their work, and returns how many threads there were. */
  close(): number
}

/** Jobs that a thread holds. It gets new ones only between the jobs of the first thread, and must not run dry meanwhile. */
const queuedMax = 3

/** Each other thread receives the plan, and then the numbers of its jobs through a channel of its own. */
export function newJobCrew(host: Host, request: CheckOptions, { system, ...plan }: Plan): JobCrew | undefined {
  if (host.startRuns === undefined) return undefined
  const threadsFor = newThreadCount(host, request)
  let members: readonly { readonly port: MessagePort; queued: number }[] = []
  const idlest = () => members.toSorted((a, b) => a.queued - b.queued).find(({ queued }) => queued < queuedMax)

  return {
    isFree(jobs) {
      const threads = members.length > 0 ? 1 : threadsFor(jobs)
      if (threads > 1)
        members = startThreads(host, { system: system.name, plan }, threads).map((port) => ({ port, queued: 0 }))
      return idlest() !== undefined
    },
    give(order) {
      const member = idlest()
      if (member === undefined) return
      member.queued += 1
      member.port.postMessage(order)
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
