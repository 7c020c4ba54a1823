import { startupPolling } from "../../../real-servers/waiting.ts"
import type { EnsembleStatus } from "../../../serve/index.ts"
import type { Address } from "../../../wire/dial.ts"
import { fetchServerMode } from "../../../wire/zookeeper/mode.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import { waitUntil } from "../../core/wait.ts"
import type { RunServers } from "./servers.ts"

type ServerRole = EnsembleStatus["servers"][number]

const pollMs = 250
/** A server that takes longer to tell its role counts as not serving. */
const responseMs = 2000
/** If responses are later than this, clients begin to time out. */
const slowSeconds = 0.5

async function fetchRole(address: Address): Promise<ServerRole> {
  const mode = await fetchServerMode(address, { timeout: responseMs })
  return mode === "standalone" ? "leader" : (mode ?? "looking")
}

/**
 * Polls real servers. Time in which they are slow or absent without a fault is recorded as lag, which the judge
 * deducts.
 */
export class HealthMonitor {
  readonly #servers: RunServers
  readonly #context: ChaosRunContext
  #roles: readonly ServerRole[] = []
  /** When the last poll began that found all servers serving. */
  #healthyAt = Number.NEGATIVE_INFINITY
  /** When the servers were started, or last had a fault. */
  #disturbedAt = 0

  constructor(servers: RunServers, context: ChaosRunContext) {
    this.#servers = servers
    this.#context = context
    this.#poll().catch(context.fail)
  }

  get roles(): readonly ServerRole[] {
    return this.#isRecovering ? this.#servers.addresses.map(() => "looking") : this.#roles
  }

  get #isRecovering(): boolean {
    return this.#servers.hasFault() || this.#healthyAt <= this.#disturbedAt
  }

  /** If the servers do not come back, the run is undecided. */
  async untilServing(): Promise<boolean> {
    const { journal, setup } = this.#context
    const { seconds } = startupPolling
    this.#disturbedAt = journal.now
    const isDone = await waitUntil(
      this.#context,
      () => !this.#isRecovering || journal.events.harnessError.length > 0,
      seconds,
    )
    if (!isDone && !setup.shouldStop?.())
      journal.add("harnessError", { message: `the servers did not all serve within ${seconds} s` })
    return !this.#isRecovering
  }

  /** Ends when the clock stops. */
  async #poll(): Promise<void> {
    const { journal, clock } = this.#context
    for (;;) {
      await clock.sleep(pollMs)
      const message = this.#servers.findFailure()
      if (message) {
        journal.add("harnessError", { message })
        return
      }
      const askedAt = journal.now
      const roles = await Promise.all(this.#servers.addresses.map(fetchRole))
      if (this.#servers.hasFault()) this.#disturbedAt = journal.now
      if (!this.#isRecovering) this.#recordTrouble(roles, journal.now - askedAt)
      if (!roles.includes("looking") && roles.filter((role) => role === "leader").length === 1)
        this.#healthyAt = askedAt
      this.#roles = roles
    }
  }

  #recordTrouble(roles: readonly ServerRole[], seconds: number): void {
    const { journal } = this.#context
    const absent = roles.indexOf("looking") + 1
    if (absent > 0 || seconds > slowSeconds) journal.add("lag", { seconds: seconds + pollMs / 1000 })
    if (absent > 0 && !this.#roles.includes("looking"))
      journal.add("note", {
        instance: `server ${absent}`,
        message: `server ${absent} is slow or does not serve, which no fault explains`,
      })
  }
}
