import type { CaughtRequest, ServedListener } from "../../../serve/index.ts"
import { cached } from "../../../support/collections.ts"
import { isFed } from "../judge/specification.ts"
import { filled, type Places } from "../options/placeholders.ts"
import { freePort, isListening } from "../run/ports.ts"
import { type Stage, until } from "../run/stage.ts"
import { hostOf } from "./host.ts"
import { startFunction } from "./in-function.ts"
import { startProcess } from "./in-process.ts"
import type { Running } from "./launch.ts"

export interface Instance {
  readonly name: string
  /** 1 for the instance that is always meant to run, and 2 for an added one. */
  readonly slot: number
  status: "running" | "paused" | "stopping" | "ended"
  /** Whether it has sent a request, or opened its port. */
  isUp?: boolean
  /** Whether it has begun to read its input. Without an input topic: to accept requests, or to write. */
  isAtWork?: boolean
  /** Whether it has asked to join a group. */
  isMember?: boolean
  /** When it no longer counts as starting, even if it is not at work. */
  startsUntil: number
  /** Its requests and its work wait for these. */
  readonly holds: Set<Promise<void>>
  running?: Running
}

/** As long as Docker waits before it kills. */
const stopSeconds = 10
const restartMs = 500
/** From the first request to the first work. */
const joinSeconds = 15

/** How runtimes, Spring, Quarkus, Kafka Streams and embedded stores say that another process is in the way. */
const clashes =
  /EADDRINUSE|address (already |is )?in use|port.* already (in use|bound)|only one usage of each socket|multiple instances|lock.* (held by|another process)|LOCK: Resource temporarily/i

/** A client that a function has failed to close keeps dialling its ports. It must not reach a later run. */
const formerPorts: string[] = []
const formerPortsKept = 2000

type Work = (instance: Instance, id: string) => Promise<void>

/** The instances of the application in one run, and their supervisor. */
export class Fleet {
  /** An application that has always begun at broker 1 may have no other address. */
  knowsAllBrokers: boolean
  readonly #all: Instance[] = []
  readonly #senders = new WeakMap<object, Instance | undefined>()
  readonly #stage: Stage
  readonly #proxies: Places["proxies"]
  readonly #work: Work
  /** Instances that are about to start. */
  #coming = 0
  #isClosed = false

  constructor(stage: Stage, proxies: Places["proxies"], work: Work) {
    this.#stage = stage
    this.#proxies = proxies
    this.#work = work
    this.knowsAllBrokers = typeof stage.setup.application === "function"
    if (this.knowsAllBrokers) void stage.cluster.listeners.main?.close()
    stage.defer(() => this.#dispose())
  }

  get living(): readonly Instance[] {
    return this.#all.filter(({ status }) => status !== "ended")
  }

  get isStarting(): boolean {
    return (
      this.#coming > 0 ||
      this.living.some(({ isAtWork, startsUntil }) => !isAtWork && this.#stage.journal.now < startsUntil)
    )
  }

  /** On a fixed port, nothing tells the instances apart. Otherwise the main listener is that of the user's commands. */
  senderOf({ listener, body }: CaughtRequest): Instance | undefined {
    if (!this.#stage.setup.port) return this.#all.find(({ name }) => name === listener)
    // A fetch can outlive its sender.
    return cached(this.#senders, body, () => this.living.at(-1) ?? this.#all[0])
  }

  see(instance: Instance, { api, broker }: CaughtRequest): void {
    const { input, port } = this.#stage.setup
    // On a fixed port, only a join is sure to come from an added instance.
    instance.isMember ||= api === "JoinGroup" || api === "ConsumerGroupHeartbeat"
    if (port && instance.slot > 1 && !instance.isMember) return
    this.knowsAllBrokers ||= !instance.isUp && broker > 1 && !port
    instance.isAtWork ||= api === (input.length > 0 ? "Fetch" : "Produce")
    this.#seeUp(instance)
  }

  async start(delayMs = 0, slot = 1): Promise<Instance | undefined> {
    const { setup, clock, journal } = this.#stage
    this.#coming += 1
    try {
      await clock.sleep(delayMs)
      if (this.#isClosed) return undefined
      const name = `instance ${this.#all.length + 1}`
      const instance: Instance = {
        name,
        slot,
        status: "running",
        startsUntil: journal.now + setup.startTimeout,
        holds: new Set(),
      }
      this.#all.push(instance)
      journal.add("start", { instance: name })
      instance.running = await this.#launch(instance)
      return instance
    } finally {
      this.#coming -= 1
    }
  }

  async kill(instance: Instance): Promise<void> {
    if (instance.status === "ended" || !instance.running) return
    instance.status = "stopping"
    instance.running.kill()
    while (this.living.includes(instance)) await this.#stage.clock.sleep(5)
  }

  async stop(instance: Instance): Promise<void> {
    if (instance.status !== "running") return
    instance.status = "stopping"
    instance.running?.stop()
    if (await until(this.#stage, () => instance.status === "ended", stopSeconds)) return
    this.#stage.journal.add("note", {
      instance: instance.name,
      says: `${instance.name} has not stopped in time, and is killed`,
      isFailure: true,
    })
    await this.kill(instance)
  }

  async pause(instance: Instance, ms: number): Promise<void> {
    const resume = instance.running?.pause()
    instance.status = "paused"
    await this.#stage.clock.sleep(ms)
    resume?.()
    if (instance.status === "paused") instance.status = "running"
    this.#stage.journal.add("note", { instance: instance.name, says: `${instance.name} resumes` })
  }

  /** Ends all instances, and starts no more. All their reports have arrived after that. */
  async close(isPolite: boolean): Promise<void> {
    this.#isClosed = true
    while (this.#coming > 0) await this.#stage.clock.sleep(5)
    if (isPolite) await Promise.all(this.living.map((one) => this.stop(one)))
    await Promise.all(this.living.map((one) => this.kill(one)))
  }

  async #dispose(): Promise<void> {
    await this.close(false)
    // A consumer in a function stops only after its fetch or its join has ended.
    this.#stage.cluster.drain()
    await Promise.all(this.#all.map(({ running }) => running?.dispose()))
  }

  async #launch(instance: Instance): Promise<Running> {
    const { setup, cluster, defer, fail } = this.#stage
    const { brokers } = setup.port ? cluster : await this.#listenerOf(instance)
    const port = instance.slot === 1 ? this.#stage.places.port : await freePort(defer)
    const places = { ...this.#stage.places, brokers, port, instance: instance.slot, proxies: this.#proxies }
    const host = {
      ...hostOf(this.#stage, instance, places),
      work: (id: string) => Promise.all(instance.holds).then(() => this.#work(instance, id)),
      ended: (error: string | undefined) => this.#ended(instance, error),
    }
    if (setup.load !== undefined && setup.input.length === 0) this.#watchPort(instance, port).catch(fail)
    return typeof setup.application === "function"
      ? startFunction(setup.application, host, isFed(setup))
      : startProcess(
          setup.application.map((part) => filled(part, places)),
          host,
        )
  }

  /** Each instance has ports of its own, which tell whose a request is. */
  async #listenerOf(instance: Instance): Promise<ServedListener> {
    const listener = await this.#stage.cluster.listen(instance.name)
    if (listener.brokers.some((one) => formerPorts.includes(one)))
      return listener.close().then(() => this.#listenerOf(instance))
    formerPorts.splice(0, formerPorts.push(...listener.brokers) - formerPortsKept)
    return listener
  }

  /** A service that is fed over HTTP may not connect to Kafka before its first request. */
  async #watchPort(instance: Instance, port: number): Promise<void> {
    while (instance.status !== "ended" && !(await isListening(port))) await this.#stage.clock.sleep(100)
    if (instance.status === "ended") return
    instance.isAtWork ||= instance.slot === 1
    this.#seeUp(instance)
  }

  #seeUp(instance: Instance): void {
    if (instance.isUp) return
    instance.isUp = true
    instance.startsUntil = this.#stage.journal.now + joinSeconds
    this.#stage.journal.add("up", { instance: instance.name })
  }

  #ended(instance: Instance, error: string | undefined): void {
    const { setup, journal, log, fail } = this.#stage
    const { name, slot, status, isMember } = instance
    const clash = log.lines.findLast(({ source, line }) => source === name && clashes.test(line))?.line.trim()
    // An added instance that cannot start is a fault that did not take effect.
    const isAsked = status === "stopping" || (slot > 1 && (!isMember || clash !== undefined))
    const restarts =
      !isAsked && slot === 1 && (setup.restart === "always" || (setup.restart === "on-failure" && error !== undefined))
    instance.status = "ended"
    journal.add("exit", { instance: name, isAsked, restarts, error, clash })
    if (restarts) this.start(restartMs).catch(fail)
  }
}
