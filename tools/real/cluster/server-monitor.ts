import { closeSync, fstatSync, openSync, readSync } from "node:fs"
import { join } from "node:path"
import { isCutFromQuorum, separatesBrokers } from "../../../src/driver/instance/cuts.ts"
import type { ServerEvent } from "../../../src/driver/instance/recording.ts"
import { usesZooKeeper } from "../../real-servers/kafka-settings.ts"
import { parseReleaseLine } from "../../real-servers/releases.ts"
import { InconclusiveRoundError } from "./errors.ts"
import {
  countSessions,
  findMachineError,
  findSlowFollowers,
  isRefused,
  isSessionOver,
  sinceActivation,
} from "./log-patterns.ts"
import { hasQuorum, idsOf, statusAfter, statusOf } from "./runnable.ts"
import type { RealServers } from "./servers.ts"
import type { TopicViews } from "./snapshot.ts"

/**
 * Watches the processes and logs of the servers for things that no event of the round asked for: a server that exits, a
 * broker that cannot register ("locked out"), or a healthy broker that loses its session or leaves an ISR. A lock-out
 * is a result of the round. Most of the others come from a busy machine, and make the round inconclusive.
 */
export class ServerMonitor {
  readonly #servers: RealServers
  readonly #logs: ServerLogs
  /** The events of brokers in this round. */
  #events: ServerEvent[] = []
  #lockedOut: number[] = []

  constructor(servers: RealServers) {
    this.#servers = servers
    this.#logs = new ServerLogs(servers)
  }

  /**
   * Records an event of this round, so that the sessions and ISR changes that it causes do not count as disturbances.
   */
  note(event: ServerEvent): void {
    if (event.role === "broker") this.#events.push(event)
  }

  /**
   * Finds servers that ended by themselves. It also ends a broker that cannot register, as its own timer would later.
   */
  async checkProcesses(): Promise<void> {
    const servers = this.#servers
    for (const id of servers.ended("quorum")) {
      const [processes, name] = servers.processOf("quorum", id)
      throw new InconclusiveRoundError(
        "disturbed",
        `server ${id} of the quorum has exited.\n${processes.lastLines(name)}`,
      )
    }
    const refused = this.#joining.filter(
      (id) => servers.up("broker").includes(id) && isRefused(this.#logs.of("broker", id)),
    )
    for (const id of new Set([...servers.ended("broker"), ...refused])) {
      const machineError = findMachineError(this.#logs.of("broker", id))
      if (machineError !== undefined)
        throw new InconclusiveRoundError("disturbed", `broker ${id} has exited with "${machineError}".`)
      await servers.act({ is: "kill", role: "broker", id })
      this.#lockedOut.push(id)
    }
  }

  /**
   * The session expiries that a round must still wait for, although no metadata shows them. From 4.0 on, KRaft fences a
   * broker once more after its controlled shutdown. And once the last broker is down, no broker can report metadata.
   */
  openSessions(): readonly string[] {
    const { kafka, statuses } = this.#servers
    if (usesZooKeeper(kafka.plan) || !hasQuorum(statuses)) return []
    const isHidden = ({ is, id }: ServerEvent): boolean => {
      if (statusOf(statuses, "broker", id) === "up") return false
      return is === "stop" ? parseReleaseLine(kafka.plan.release) >= 400 : !statuses.broker.includes("up")
    }
    const hidden = this.#events
      .filter((event) => isHidden(event) && !isSessionOver(this.#logs.ofAll("quorum"), event.id))
      .map(({ id }) => id)
    return [...hidden, ...this.#renewedSessions()].map((id) => `the session of broker ${id} has not expired`)
  }

  /** A new controller of 4.0 also starts sessions for the brokers that are away (KAFKA-19130). */
  #renewedSessions(): readonly number[] {
    const { kafka, statuses } = this.#servers
    if (parseReleaseLine(kafka.plan.release) !== 400) return []
    const logs = this.#servers.up("quorum").flatMap((id) => sinceActivation(this.#logs.of("quorum", id)) ?? [])
    const away = idsOf(statuses, "broker").filter((id) => statusOf(statuses, "broker", id) !== "up")
    return logs.length === 0 ? [] : away.filter((id) => !logs.some((log) => isSessionOver(log, id)))
  }

  /**
   * Throws if a healthy broker has lost its session or its place in an ISR. Returns the brokers that are locked out.
   */
  endRound(topics: TopicViews): readonly number[] {
    const printed = this.#logs.ofAll("broker") + this.#logs.ofAll("quorum")
    const slow = this.#slowFollower(topics)
    const lost = this.#servers
      .up("broker")
      .find((id) => countSessions(printed, id) > this.#joining.filter((one) => one === id).length)
    const lockedOut = this.#lockedOut
    this.beginRound()
    if (lost !== undefined)
      throw new InconclusiveRoundError("disturbed", `broker ${lost} was healthy, and lost its session.`)
    if (slow !== undefined)
      throw new InconclusiveRoundError("disturbed", `broker ${slow} was healthy, and fell out of an ISR.`)
    return lockedOut
  }

  beginRound(): void {
    this.#logs.beginRound()
    this.#events = []
    this.#lockedOut = []
  }

  /**
   * A healthy follower that left an ISR in this round and is back in it, so it was only slow. The log of a leader that
   * had an event is ignored: after a pause it finds all followers slow, but cannot remove them.
   */
  #slowFollower(topics: TopicViews): number | undefined {
    const healthy = this.#servers.up("broker").filter((broker) => this.#events.every(({ id }) => id !== broker))
    const { cut } = this.#servers.statuses
    return healthy
      .filter((id) => !isCutFromQuorum(cut, "broker", id))
      .flatMap((id) =>
        findSlowFollowers(this.#logs.of("broker", id)).filter(({ broker }) => !separatesBrokers(cut, id, broker)),
      )
      .find(({ topic, index, broker }) => healthy.includes(broker) && topics.get(topic)?.[index]?.isr.includes(broker))
      ?.broker
  }

  /** A broker for each start and each end of a pause or cut in this round. */
  get #joining(): readonly number[] {
    return this.#events.filter((event) => event.is !== "cut" && statusAfter(event) === "up").map(({ id }) => id)
  }
}

/** What each server has printed in this round. */
class ServerLogs {
  readonly #servers: RealServers
  /** Where this round begins in each file. */
  readonly #starts = new Map<string, number>()

  constructor(servers: RealServers) {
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
    return idsOf(this.#servers.statuses, role)
      .map((id) => this.of(role, id))
      .join("")
  }

  beginRound(): void {
    for (const role of ["broker", "quorum"] as const)
      for (const id of idsOf(this.#servers.statuses, role)) {
        const file = this.#fileOf(role, id)
        this.#starts.set(file, (this.#starts.get(file) ?? 0) + this.of(role, id).length)
      }
  }

  #fileOf(role: ServerEvent["role"], id: number): string {
    const [processes, name] = this.#servers.processOf(role, id)
    return join(processes.folder, name, "server.log")
  }
}
