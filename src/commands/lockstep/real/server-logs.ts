import { closeSync, fstatSync, openSync, readSync } from "node:fs"
import { join } from "node:path"
import type { ServerEvent } from "../recording/tape.ts"
import type { Servers } from "./servers.ts"

/** What each server has printed in this round. */
export class ServerLogs {
  readonly #servers: Servers
  /** Where this round begins in each file. */
  readonly #starts = new Map<string, number>()

  constructor(servers: Servers) {
    this.#servers = servers
  }

  of(role: ServerEvent["role"], id: number): string {
    const file = this.#fileOf(role, id)
    const start = this.#starts.get(file) ?? 0
    const descriptor = openSync(file, "r")
    const bytes = Buffer.alloc(fstatSync(descriptor).size - start)
    readSync(descriptor, bytes, { position: start })
    closeSync(descriptor)
    return bytes.toString("latin1")
  }

  ofAll(role: ServerEvent["role"]): string {
    return this.#servers.statuses[role].map((_, index) => this.of(role, index + 1)).join("")
  }

  beginRound(): void {
    for (const role of ["broker", "quorum"] as const)
      for (const index of this.#servers.statuses[role].keys()) {
        const file = this.#fileOf(role, index + 1)
        this.#starts.set(file, (this.#starts.get(file) ?? 0) + this.of(role, index + 1).length)
      }
  }

  #fileOf(role: ServerEvent["role"], id: number): string {
    const [processes, name] = this.#servers.processOf(role, id)
    return join(processes.folder, name, "server.log")
  }
}
