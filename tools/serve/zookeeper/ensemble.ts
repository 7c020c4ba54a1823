import { listEmptiedContainers } from "../../../src/model/zookeeper/served/nodes.ts"
import { EnsembleDriver, newDeleteWrite } from "../driver/ensemble.ts"
import { ActiveFaults } from "../faults/active.ts"
import { RequestWatchers } from "../faults/watchers.ts"
import { ServerHost } from "../host.ts"
import { RequestIntake } from "../intake.ts"
import type { EnsembleConnection } from "./connection.ts"
import { createQuota } from "./quota.ts"
import { SessionTracker } from "./sessions.ts"
import type { EnsembleSettings } from "./settings.ts"
import type { EnsembleOptions, ServedEnsemble, ZooKeeperRequest } from "./types.ts"

/** A running model of ZooKeeper, with its connections and its timers. */
export class EnsembleHost extends ServerHost {
  readonly settings: EnsembleSettings
  readonly driver: EnsembleDriver
  readonly sessions: SessionTracker
  readonly intake = new RequestIntake(this, "jute.maxbuffer")
  readonly watchers = new RequestWatchers<ZooKeeperRequest>(this)
  readonly active = new ActiveFaults(() => this.settle())
  readonly connections = new Set<EnsembleConnection>()
  readonly listeners = new Set<string>()
  /** The clients whose links are silent. */
  readonly silenced = new Set<string | undefined>()
  /** The messages of each server. */
  readonly packets: ReadonlyMap<number, { received: number; sent: number }>
  readonly containerWatchers = new Set<Parameters<ServedEnsemble["watchContainers"]>[0]>()
  /** After an early container check, the regular ones pause until then. */
  #containersDueAt = 0

  constructor({ servers = 3, memory = 512 * 2 ** 20, log }: EnsembleOptions, settings: EnsembleSettings) {
    super("server", log)
    this.settings = settings
    this.driver = new EnsembleDriver(servers, createQuota(this, memory))
    const { driver } = this
    this.sessions = new SessionTracker(driver, settings)
    this.packets = new Map(driver.ids.map((id) => [id, { received: 0, sent: 0 }]))
    this.#onLeader(settings.tickTime, (time) => this.sessions.expireBefore(time))
    this.#onLeader(settings["znode.container.checkIntervalMs"], (time) => {
      if (time >= this.#containersDueAt) this.#removeEmptyContainers(false)
    })
  }

  checkContainers(): void {
    if (this.driver.leader === null) return
    this.#containersDueAt = performance.now() + this.settings["znode.container.checkIntervalMs"]
    this.#removeEmptyContainers(true)
    this.deliver()
  }

  #removeEmptyContainers(isEarly: boolean): void {
    const intervalMs = this.settings["znode.container.checkIntervalMs"]
    for (const path of listEmptiedContainers(this.driver.tree)) {
      this.driver.write(null, [newDeleteWrite(path)], Date.now())
      for (const watcher of this.containerWatchers) watcher({ path, intervalMs, isEarly })
    }
  }

  /** Lets the servers react to a fault, and tells the clients. */
  settle(): void {
    this.driver.settle()
    this.deliver()
  }

  /** Sends the events that the model has fired, and closes the connections that it has closed. */
  deliver(): void {
    this.sessions.followLeader()
    for (const connection of this.connections) connection.deliver()
  }

  /**
   * Repeats a job of the leader. The job waits for one turn of the event loop. So after a stall of this thread, the
   * pings that have arrived are read before any session expires.
   */
  #onLeader(ms: number, job: (time: number) => void): void {
    this.clock.after(ms, () => {
      const time = performance.now()
      this.#onLeader(ms, job)
      setImmediate(() =>
        this.clock.after(0, () => {
          if (this.driver.leader !== null) job(time)
          this.deliver()
        }),
      )
    })
  }
}
