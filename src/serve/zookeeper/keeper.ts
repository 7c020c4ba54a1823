import { EnsembleDriver, newDeleteWrite } from "../../driver/served/ensemble.ts"
import { listEmptiedContainers } from "../../model/zookeeper/served/nodes.ts"
import { ActiveFaults } from "../faults/active.ts"
import { Watchers } from "../faults/watchers.ts"
import { Host } from "../host.ts"
import { Intake } from "../intake.ts"
import type { Connection } from "./connection.ts"
import { quota } from "./quota.ts"
import { Sessions } from "./sessions.ts"
import type { EnsembleSettings } from "./settings.ts"
import type { EnsembleOptions, ZooKeeperRequest } from "./types.ts"

/** A running model of ZooKeeper, with its connections and its timers. */
export class Keeper extends Host {
  readonly settings: EnsembleSettings
  readonly driver: EnsembleDriver
  readonly sessions: Sessions
  readonly intake = new Intake(this, "jute.maxbuffer")
  readonly watchers = new Watchers<ZooKeeperRequest>(this)
  readonly active = new ActiveFaults(() => this.settle())
  readonly connections = new Set<Connection>()
  readonly listeners = new Set<string>()
  /** The clients whose links are silent. */
  readonly silenced = new Set<string | undefined>()
  /** The messages of each server. */
  readonly packets: ReadonlyMap<number, { received: number; sent: number }>

  constructor({ servers = 3, memory = 512 * 2 ** 20, log }: EnsembleOptions, settings: EnsembleSettings) {
    super("server", log)
    this.settings = settings
    this.driver = new EnsembleDriver(servers, quota(this, memory))
    const { driver } = this
    this.sessions = new Sessions(driver, settings)
    this.packets = new Map(driver.ids.map((id) => [id, { received: 0, sent: 0 }]))
    this.#onLeader(settings.tickTime, (time) => this.sessions.expireBefore(time))
    this.#onLeader(settings["znode.container.checkIntervalMs"], () => {
      for (const path of listEmptiedContainers(driver.tree)) driver.write(null, [newDeleteWrite(path)], Date.now())
    })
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

  /** Repeats a job of the leader. After a stall of this thread, the pings that have arrived are read first. */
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
