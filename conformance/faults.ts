import { setTimeout as sleep } from "node:timers/promises"
import type { ServerProcesses } from "../tools/real-servers/server-processes.ts"
import { waitFor } from "../tools/real-servers/waiting.ts"
import { WorkloadRunner } from "../tools/test/concurrent/phase.ts"
import type { ConcurrentWorkload, WorkloadContext } from "../tools/test/concurrent/workload.ts"
import type { FaultRound } from "../tools/test/options.ts"
import type { HistoryRecorder } from "../tools/wire/recorder/history.ts"

/** `kill` ends a server at once, `stop` is a controlled shutdown, and `pause` suspends its process. */
const kinds = ["kill", "stop", "pause"] as const
const roles = ["leader", "follower", "controller", "coordinator"] as const

export type FaultedRole = (typeof roles)[number]
export type RealServerFault = `${(typeof kinds)[number]}-${FaultedRole}`

export const faults: readonly RealServerFault[] = kinds.flatMap((kind) =>
  roles.map((role): RealServerFault => `${kind}-${role}`),
)

/** What determines the work and the faults of a history. What servers make of them differs each time. */
export interface HistoryPlan {
  readonly seed: number
  /** They happen one after the other. */
  readonly faults: readonly RealServerFault[]
}

/** Servers that can be hit, each by the name of its process. */
export interface FaultableServers {
  readonly processes: ServerProcesses
  serverWith(role: FaultedRole): Promise<string | undefined>
  restart(server: string): void
}

/** Long enough for a new leader to be elected and used. */
const duration = 3500

/** Lets a fault happen, and undoes it. */
async function injectFault(target: FaultableServers, fault: RealServerFault, history: HistoryRecorder): Promise<void> {
  const [kind, role] = fault.split("-") as [(typeof kinds)[number], FaultedRole]
  const server = await waitFor(`a ${role}`, () => target.serverWith(role))
  history.note({ fault, server })
  const hit = target.processes[kind](server)
  await sleep(duration)
  await hit
  if (kind === "pause") target.processes.resume(server)
  else target.restart(server)
  history.note({ undone: fault, server })
}

/** Runs the second phase of `quorate test` with these faults. `target` may wait before it names the servers to hit. */
export async function recordPhase(
  history: HistoryRecorder,
  { seed, faults }: HistoryPlan,
  workload: (assignment: WorkloadContext) => ConcurrentWorkload,
  target: (at: FaultRound) => Promise<FaultableServers>,
): Promise<void> {
  const timeout = 15_000
  const assignment = {
    history,
    seed,
    timeout,
    hasFaults: true,
    mayUse: () => true,
    isViolated: () => false,
    note: () => {},
  }
  const fault = async (at: FaultRound): Promise<void> => {
    const servers = await target(at)
    const next = faults[at.round - 1]
    if (next !== undefined) await injectFault(servers, next, history)
  }
  const plan = { timeout, fault, faults: Math.max(1, faults.length), shouldStop: () => false }
  const { error, outage, unfinished } = await new WorkloadRunner(workload(assignment), history, plan).run(
    async () => true,
  )
  if (error !== undefined) throw error
  if (unfinished !== undefined) throw new Error(`The history has no end: ${outage?.awaited ?? unfinished}.`)
}
