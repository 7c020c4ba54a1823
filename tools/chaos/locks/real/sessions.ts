import type { SessionStatus } from "../../../serve/index.ts"
import type { LoggedChange } from "../../../wire/zookeeper/transactions.ts"
import type { TransactionLogs } from "./transaction-logs.ts"

/** A handshake that a proxy has seen succeed. */
export interface SessionConnection {
  readonly session: string
  readonly listener: string
  readonly server: number
  readonly timeoutMs: number
  isOpen(): boolean
}

/**
 * The sessions of the instances on real servers. Handshakes tell whose they are, and transactions what they own and
 * when they end.
 */
export class RealSessions {
  readonly #logs: TransactionLogs
  readonly #onContainerRemoval: (path: string) => void
  readonly #connections = new Map<string, SessionConnection>()
  readonly #ended = new Set<string>()
  /** By path, the session that owns an ephemeral node, and the one that has deleted it. */
  readonly #owners = new Map<string, string>()
  readonly #deleters = new Map<string, string>()

  constructor(logs: TransactionLogs, onContainerRemoval: (path: string) => void) {
    this.#logs = logs
    this.#onContainerRemoval = onContainerRemoval
  }

  attach(connection: SessionConnection): void {
    this.#connections.set(connection.session, connection)
  }

  read(): Readonly<Record<string, SessionStatus>> {
    for (const { session, changes } of this.#logs.readCommitted())
      for (const change of changes) this.#apply(session, change)
    const sessions: Record<string, SessionStatus> = {}
    for (const { session, listener, server, timeoutMs, isOpen } of this.#connections.values()) {
      if (this.#ended.has(session)) continue
      sessions[session] = {
        listener,
        timeoutMs,
        server: isOpen() ? server : null,
        ephemerals: this.#listNodes(session),
      }
    }
    return sessions
  }

  findDeleter(path: string): string | undefined {
    return this.#connections.get(this.#deleters.get(path) ?? "")?.listener
  }

  #listNodes(session: string): readonly string[] {
    return [...this.#owners.keys()].filter((path) => this.#owners.get(path) === session)
  }

  #apply(session: string, change: LoggedChange): void {
    switch (change.kind) {
      case "closeSession":
        this.#ended.add(session)
        for (const path of this.#listNodes(session)) {
          this.#owners.delete(path)
          this.#deleters.delete(path)
        }
        return
      case "createEphemeral":
        this.#owners.set(change.path, session)
        return
      case "delete":
        if (this.#owners.delete(change.path)) this.#deleters.set(change.path, session)
        return
      default:
        // The only other kind of change is `deleteContainer`.
        this.#onContainerRemoval(change.path)
    }
  }
}
