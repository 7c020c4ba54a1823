import type { LifecycleEventData } from "./events.ts"
import type { RunningInstance } from "./launch.ts"
import { usableSeconds } from "./overload.ts"
import type { ChaosRunContext } from "./run-context.ts"
import { waitUntil } from "./wait.ts"

export interface SupervisedInstance {
  readonly name: string
  /** The value of `{instance}`, which stays the same after a restart. */
  readonly slot: number
  status: "running" | "paused" | "stopping" | "ended"
  running?: RunningInstance
}

/** As long as Docker waits before it kills. */
const stopSeconds = 10
/** The delay before a restart, so that a crash loop does not spin. */
const restartMs = 500
/** Short, because the run cannot continue until the instance has started or ended. */
const pollMs = 5

/** Starts, stops and restarts the instances of the application in one run. */
export abstract class Supervisor<Instance extends SupervisedInstance> {
  protected readonly all: Instance[] = []
  /** Instances that are about to start. */
  protected pendingStarts = 0
  readonly #context: ChaosRunContext
  #isClosed = false

  /**
   * `release` is called during the cleanup. It answers the requests that stopped functions still wait for, so that they
   * can end.
   */
  constructor(context: ChaosRunContext, release?: () => void) {
    this.#context = context
    context.defer(async () => {
      await this.close(false)
      release?.()
      await Promise.all(this.all.map(({ running }) => running?.dispose?.()))
    })
  }

  protected abstract createInstance(basics: SupervisedInstance): Instance
  protected abstract launch(instance: Instance): Promise<RunningInstance>

  get living(): readonly Instance[] {
    return this.all.filter(({ status }) => status !== "ended")
  }

  /** Without the option `ready`, each instance is ready from its start. */
  isReady({ name }: Instance): boolean {
    const { setup, journal } = this.#context
    return setup.ready === undefined || journal.events.ready.some(({ instance }) => instance === name)
  }

  protected checkReady(instance: Instance, line: string): void {
    const { setup, journal } = this.#context
    if (!this.isReady(instance) && setup.ready?.test(line)) journal.add("ready", { instance: instance.name })
  }

  /** Starts a new instance in a slot. Undefined if the supervisor was closed during the delay. */
  async start(delayMs = 0, slot = 1): Promise<Instance | undefined> {
    const { clock, journal } = this.#context
    this.pendingStarts += 1
    try {
      await clock.sleep(delayMs)
      await this.#context.extraPorts.reserve(slot)
      if (this.#isClosed) return undefined
      const name = `instance ${this.all.length + 1}`
      const instance = this.createInstance({ name, slot, status: "running" })
      this.all.push(instance)
      journal.add("start", { instance: name })
      instance.running = await this.launch(instance)
      return instance
    } finally {
      this.pendingStarts -= 1
    }
  }

  async kill(instance: Instance): Promise<void> {
    if (instance.status === "ended" || !instance.running) return
    instance.status = "stopping"
    instance.running.kill()
    while (this.living.includes(instance)) await this.#context.clock.sleep(pollMs)
  }

  async stop(instance: Instance): Promise<void> {
    if (instance.status !== "running") return
    instance.status = "stopping"
    instance.running?.stop()
    const { journal } = this.#context
    const since = journal.now
    const hasEnded = (): boolean => instance.status === "ended"
    await waitUntil(this.#context, () => hasEnded() || usableSeconds(journal.events, since, journal.now) > stopSeconds)
    if (hasEnded()) return
    journal.add("note", {
      instance: instance.name,
      message: `${instance.name} has not stopped in time, and is killed`,
      isFailure: true,
    })
    await this.kill(instance)
  }

  /** `extend` is called when the time is over, and the pause lasts until it resolves. */
  async pause(instance: Instance, ms: number, extend?: () => Promise<void>): Promise<void> {
    const resume = instance.running?.pause()
    instance.status = "paused"
    await this.#context.clock.sleep(ms)
    await extend?.()
    resume?.()
    if (instance.status === "paused") instance.status = "running"
    this.#context.journal.add("note", { instance: instance.name, message: `${instance.name} resumes` })
  }

  /** Ends all instances, and starts no more. All their reports have arrived after that. */
  async close(isGraceful: boolean): Promise<void> {
    this.#isClosed = true
    while (this.pendingStarts > 0) await this.#context.clock.sleep(pollMs)
    if (isGraceful) await Promise.all(this.living.map((one) => this.stop(one)))
    await Promise.all(this.living.map((one) => this.kill(one)))
  }

  /** The exit event of an instance. An exit is requested if Quorate has stopped or killed the instance. */
  protected exitOf({ name, status }: Instance, error: string | undefined): LifecycleEventData["exit"] {
    const { setup } = this.#context
    const isRequested = status === "stopping"
    const restarts =
      !isRequested && (setup.restart === "always" || (setup.restart === "on-failure" && error !== undefined))
    return { instance: name, isRequested, restarts, error }
  }

  protected ended(instance: Instance, error: string | undefined): void {
    const exit = this.exitOf(instance, error)
    instance.status = "ended"
    this.#context.journal.add("exit", exit)
    if (exit.restarts) this.start(restartMs, instance.slot).catch(this.#context.fail)
  }
}
