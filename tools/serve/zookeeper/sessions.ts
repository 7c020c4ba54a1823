import { randomBytes } from "node:crypto"
import type { ServedZkClient } from "../../../src/model/zookeeper/served/state.ts"
import { isServing } from "../../../src/model/zookeeper/servers.ts"
import type { SessionId } from "../../../src/model/zookeeper/state.ts"
import { DecodeError } from "../../wire/decode-error.ts"
import type { WireConnectRequest } from "../../wire/zookeeper/server-requests.ts"
import type { EnsembleDriver } from "../driver/ensemble.ts"
import type { EnsembleConnection } from "./connection.ts"
import type { EnsembleSettings } from "./settings.ts"
import { fromWire } from "./zxids.ts"

const sessionsMax = 10_000

/** No session has this id, so the model responds to it as to an expired one. */
const unknownSession: SessionId = -1

/** What the leader knows of a session, beside the model's tree. */
export interface SessionLease {
  readonly id: SessionId
  readonly password: Buffer
  readonly timeout: number
  /** Its latest connection. Only that one may write. */
  readonly owner: EnsembleConnection
  lastHeard: number
}

/** The passwords and timeouts of sessions (`SessionTrackerImpl`). */
export class SessionTracker {
  readonly leases = new Map<SessionId, SessionLease>()
  readonly #driver: EnsembleDriver
  readonly #settings: EnsembleSettings
  #epoch = 1

  constructor(driver: EnsembleDriver, settings: EnsembleSettings) {
    this.#driver = driver
    this.#settings = settings
  }

  /**
   * Opens or resumes a session. Undefined if the server closes the connection without a response, because it has no
   * leader, or is behind the client. A wrong password counts as an expired session.
   */
  open(owner: EnsembleConnection, asked: WireConnectRequest): SessionLease | "expired" | undefined {
    const driver = this.#driver
    const isNew = asked.id === 0n
    if (isNew && this.leases.size >= sessionsMax) throw new DecodeError("the ensemble has its limit of 10,000 sessions")
    const known = this.leases.get(fromWire(Number(asked.id)))
    const resumed = known?.password.equals(asked.password) ? known.id : unknownSession
    const response = driver.connect(owner, isNew ? null : resumed, fromWire(asked.lastZxid))
    // Any other response of the model says that the session has expired.
    if (response?.kind !== "ConnectResponse") return response && "expired"
    // A server keeps one connection for each session.
    for (const other of owner.ensemble.connections)
      if (other !== owner && other.server === owner.server && driver.connectionOf(other)?.session === response.session)
        other.close()
    const { minSessionTimeout, maxSessionTimeout } = this.#settings
    const lease: SessionLease = {
      id: response.session,
      password: known?.password ?? randomBytes(16),
      timeout: Math.min(Math.max(asked.timeout, minSessionTimeout), maxSessionTimeout),
      owner,
      lastHeard: performance.now(),
    }
    this.leases.set(lease.id, lease)
    return lease
  }

  touch(id: SessionId): void {
    const lease = this.leases.get(id)
    if (lease) lease.lastHeard = performance.now()
  }

  end(id: SessionId, requester?: ServedZkClient): void {
    this.leases.delete(id)
    this.#driver.endSession(id, requester)
  }

  expireBefore(time: number): void {
    for (const { id, lastHeard, timeout } of this.leases.values()) if (lastHeard + timeout < time) this.end(id)
  }

  /** A new leader gives each session its whole timeout again, however long the ensemble was down. */
  followLeader(): void {
    const epoch = Object.values(this.#driver.state.servers).find(isServing)?.currentEpoch ?? this.#epoch
    if (epoch !== this.#epoch) for (const id of this.leases.keys()) this.touch(id)
    this.#epoch = epoch
  }
}
