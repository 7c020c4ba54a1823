import type { LifeData } from "./events.ts"
import type { Running } from "./launch.ts"
import { type Scene, until } from "./scene.ts"

export interface Supervised {
  readonly name: string
  /** The value of `{instance}`, which stays the same after a restart. */
  readonly slot: number
  status: "running" | "paused" | "stopping" | "ended"
  running?: Running
}

/** As long as Docker waits before it kills. */
const stopSeconds = 10
/** The delay before a restart, so that a crash loop does not spin. */
const restartMs = 500
/** Short, because the run cannot continue until the instance has started or ended. */
const pollMs = 5

/** How runtimes, Spring, Quarkus, Kafka Streams and embedded stores say that another process is in the way. */
const clashes =
  /EADDRINUSE|address (already |is )?in use|port.* already (in use|bound)|only one usage of each socket|multiple instances|lock.* (held by|another process)|LOCK: Resource temporarily/i

/** Starts, stops and restarts the instances of the application in one run. */
export abstract class Supervisor<Instance extends Supervised> {
  protected readonly all: Instance[] = []
  /** Instances that are about to start. */
  protected coming = 0
  readonly #scene: Scene
  #isClosed = false

  /** `release` frees what ended functions still wait for. */
  constructor(scene: Scene, release?: () => void) {
    this.#scene = scene
    scene.defer(async () => {
      await this.close(false)
      release?.()
      await Promise.all(this.all.map(({ running }) => running?.dispose?.()))
    })
  }

  protected abstract instanceOf(basics: Supervised): Instance
  protected abstract launch(instance: Instance): Promise<Running>

  get living(): readonly Instance[] {
    return this.all.filter(({ status }) => status !== "ended")
  }

  async start(delayMs = 0, slot = 1): Promise<Instance | undefined> {
    const { clock, journal } = this.#scene
    this.coming += 1
    try {
      await clock.sleep(delayMs)
      if (this.#isClosed) return undefined
      const name = `instance ${this.all.length + 1}`
      const instance = this.instanceOf({ name, slot, status: "running" })
      this.all.push(instance)
      journal.add("start", { instance: name })
      instance.running = await this.launch(instance)
      return instance
    } finally {
      this.coming -= 1
    }
  }

  async kill(instance: Instance): Promise<void> {
    if (instance.status === "ended" || !instance.running) return
    instance.status = "stopping"
    instance.running.kill()
    while (this.living.includes(instance)) await this.#scene.clock.sleep(pollMs)
  }

  async stop(instance: Instance): Promise<void> {
    if (instance.status !== "running") return
    instance.status = "stopping"
    instance.running?.stop()
    if (await until(this.#scene, () => instance.status === "ended", stopSeconds)) return
    this.#scene.journal.add("note", {
      instance: instance.name,
      says: `${instance.name} has not stopped in time, and is killed`,
      isFailure: true,
    })
    await this.kill(instance)
  }

  async pause(instance: Instance, ms: number): Promise<void> {
    const resume = instance.running?.pause()
    instance.status = "paused"
    await this.#scene.clock.sleep(ms)
    resume?.()
    if (instance.status === "paused") instance.status = "running"
    this.#scene.journal.add("note", { instance: instance.name, says: `${instance.name} resumes` })
  }

  /** Ends all instances, and starts no more. All their reports have arrived after that. */
  async close(isPolite: boolean): Promise<void> {
    this.#isClosed = true
    while (this.coming > 0) await this.#scene.clock.sleep(pollMs)
    if (isPolite) await Promise.all(this.living.map((one) => this.stop(one)))
    await Promise.all(this.living.map((one) => this.kill(one)))
  }

  protected exitOf({ name, status }: Instance, error: string | undefined): LifeData["exit"] {
    const { setup, log } = this.#scene
    const clash = log.lines.findLast(({ source, line }) => source === name && clashes.test(line))?.line.trim()
    const isAsked = status === "stopping"
    const restarts = !isAsked && (setup.restart === "always" || (setup.restart === "on-failure" && error !== undefined))
    return { instance: name, isAsked, restarts, error, clash }
  }

  protected ended(instance: Instance, error: string | undefined): void {
    const exit = this.exitOf(instance, error)
    instance.status = "ended"
    this.#scene.journal.add("exit", exit)
    if (exit.restarts) this.start(restartMs, instance.slot).catch(this.#scene.fail)
  }
}
