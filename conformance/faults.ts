import { setTimeout as sleep } from "node:timers/promises"
import type { History } from "../src/live/together/history.ts"
import type { ServerProcesses } from "./servers/server-processes.ts"
import { waitFor } from "./waiting.ts"

/** `kill` ends a server at once, `stop` in order, and `pause` lets it sleep. */
const kinds = ["kill", "stop", "pause"] as const
const roles = ["leader", "follower", "controller", "coordinator"] as const

export type Role = (typeof roles)[number]
export type Fault = `${(typeof kinds)[number]}-${Role}`

export const faults: readonly Fault[] = kinds.flatMap((kind) => roles.map((role): Fault => `${kind}-${role}`))

/** What determines the work and the faults of a history. What servers make of them differs each time. */
export interface Recording {
  readonly seed: number
  /** They happen one after the other. */
  readonly faults: readonly Fault[]
}

/** Servers that can be hit, each by the name of its process. */
export interface Target {
  readonly processes: ServerProcesses
  serverWith(role: Role): Promise<string | undefined>
  restart(server: string): void
}

/** Long enough for a new leader to be elected and used. */
const duration = 3500

/** Lets a fault happen, and undoes it. */
export async function strike(target: Target, fault: Fault, history: History): Promise<void> {
  const [kind, role] = fault.split("-") as [(typeof kinds)[number], Role]
  const server = await waitFor(`a ${role}`, () => target.serverWith(role))
  history.note({ fault, server })
  const hit = target.processes[kind](server)
  await sleep(duration)
  await hit
  if (kind === "pause") target.processes.resume(server)
  else target.restart(server)
  history.note({ undone: fault, server })
}
