import type { SessionStatus } from "../../../serve/index.ts"
import { waitUntil } from "../../core/wait.ts"
import type { LockContenders } from "./contenders.ts"
import type { LockRunContext } from "./context.ts"

/** Turns the ensemble's sessions and ephemeral nodes into events. */
export class SessionObserver {
  readonly #context: LockRunContext
  readonly #contenders: LockContenders
  #known = new Map<string, SessionStatus>()

  constructor(context: LockRunContext, contenders: LockContenders) {
    this.#context = context
    this.#contenders = contenders
  }

  /** Records what has changed since the last call. */
  read(): void {
    const { ensemble, journal } = this.#context
    const before = this.#known
    const now = new Map(
      Object.entries(ensemble.sessions()).filter(([, { listener }]) => this.#contenders.named(listener)),
    )
    this.#known = now
    for (const [id, session] of before) {
      if (!now.has(id)) journal.add("sessionEnd", { instance: session.listener })
      this.#addNodes(id, session, now.get(id), false)
    }
    for (const [id, session] of now) {
      const instance = session.listener
      if (!journal.events.up.some((one) => one.instance === instance)) journal.add("up", { instance })
      if (!before.has(id)) journal.add("session", { instance, timeout: session.timeoutMs / 1000 })
      this.#addNodes(id, session, before.get(id), true)
    }
  }

  of(instance: string): readonly SessionStatus[] {
    this.read()
    return [...this.#known.values()].filter(({ listener }) => listener === instance)
  }

  isConnected(instance: string): boolean {
    return this.of(instance).some(({ server }) => server !== null)
  }

  /** Waits until each instance is back, and each abandoned session has expired, because that can change the leader. */
  async untilRestored(): Promise<void> {
    const context = this.#context
    const contenders = this.#contenders
    const seconds = 2 * context.limits().session
    this.read()
    await Promise.all([
      ...[...this.#known.keys()].map((id) => waitUntil(context, () => this.#known.get(id)?.server !== null, seconds)),
      ...contenders.living.map((one) =>
        waitUntil(context, () => one.status === "ended" || this.isConnected(one.name), seconds),
      ),
    ])
    await Promise.all(
      contenders.living.map((one) =>
        waitUntil(context, () => one.status === "ended" || contenders.isUp(one), context.setup.startTimeout),
      ),
    )
  }

  /**
   * Records the ephemeral nodes of a session that `except` lacks, as created if `isOwned`, and otherwise as deleted.
   */
  #addNodes(
    session: string,
    { listener: instance, ephemerals }: SessionStatus,
    except: SessionStatus | undefined,
    isOwned: boolean,
  ): void {
    const same = new Set(except?.ephemerals)
    for (const path of ephemerals.filter((one) => !same.has(one))) {
      const deleter = isOwned ? undefined : this.#findDeleter(path)
      const deletedBy = deleter === instance ? undefined : deleter
      this.#context.journal.add("node", { instance, session, path, isOwned, deletedBy })
    }
  }

  #findDeleter(path: string): string | undefined {
    const { ensemble, journal } = this.#context
    if (ensemble.findDeleter) return ensemble.findDeleter(path)
    const last = journal.events.request.at(-1)
    return last?.api === "delete" && !last.error && last.path === path ? last.instance : undefined
  }
}
