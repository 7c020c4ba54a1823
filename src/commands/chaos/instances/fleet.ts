import type { CaughtRequest, ServedListener } from "../../../serve/index.ts"
import { QuorateError } from "../../../support/errors.ts"
import type { Ledger } from "../ledger.ts"
import type { Run } from "../run.ts"
import { startFunction } from "./in-function.ts"
import { startProcess } from "./in-process.ts"
import type { Host, Running } from "./launch.ts"
import { untilSteady } from "./steadiness.ts"

export interface Instance {
  readonly name: string
  status: "running" | "paused" | "stopping" | "ended"
  /** Whether it has begun to read, or without an input, to write. */
  isAtWork: boolean
  /** Its requests and its work wait for these. */
  readonly holds: Set<Promise<void>>
  running?: Running
}

/** As long as Docker waits before it kills. */
const stopSeconds = 10
const restartMs = 500
const linesKept = 30

/** A client that a function has failed to close keeps dialling its ports. It must not reach a later run. */
const formerPorts: string[] = []
const formerPortsKept = 2000

/** The instances of the application in one run. Like a supervisor, it starts another one when one ends with an error. */
export class Fleet {
  readonly all: Instance[] = []
  /** The last lines that any of them printed. */
  readonly output: string[] = []
  readonly crashes: string[] = []
  /** Instances that are about to start. */
  coming = 0
  readonly #run: Run
  #isClosed = false

  constructor(run: Run) {
    this.#run = run
    if (!run.setup.port) void run.cluster.listeners.main?.close()
  }

  /** On a fixed port, nothing tells the instances apart. */
  senderOf({ listener }: CaughtRequest): Instance | undefined {
    return this.all.find(({ name }) => name === listener) ?? this.living.at(-1) ?? this.all[0]
  }

  get living(): readonly Instance[] {
    return this.all.filter(({ status }) => status !== "ended")
  }

  async start(delayMs = 0): Promise<Instance | undefined> {
    const { setup, clock, cluster } = this.#run
    this.coming += 1
    try {
      await clock.sleep(delayMs)
      if (this.#isClosed) return undefined
      const instance: Instance = {
        name: `instance ${this.all.length + 1}`,
        status: "running",
        isAtWork: false,
        holds: new Set(),
      }
      this.all.push(instance)
      const host = this.#hostOf(instance, setup.port ? cluster : await this.#listenerOf(instance))
      instance.running =
        typeof setup.application === "function"
          ? startFunction(setup.application, host, setup.input !== undefined)
          : await startProcess(setup.application, host)
      this.#run.tell(`${instance.name} starts`)
      return instance
    } finally {
      this.coming -= 1
    }
  }

  async kill(instance: Instance): Promise<void> {
    if (instance.status === "ended" || !instance.running) return
    instance.status = "stopping"
    instance.running.kill()
    while (this.living.includes(instance)) await this.#run.clock.sleep(5)
  }

  async stop(instance: Instance): Promise<void> {
    if (instance.status !== "running") return
    instance.status = "stopping"
    instance.running?.stop()
    if (await this.#run.until(() => instance.status === "ended", stopSeconds)) return
    this.#run.isClean = false
    this.#run.tell(`${instance.name} has not stopped in time, and is killed`)
    await this.kill(instance)
  }

  /** Ends all instances, and starts no more. All their reports have arrived after that. */
  async close(isPolite: boolean): Promise<void> {
    this.#isClosed = true
    while (this.coming > 0) await this.#run.clock.sleep(5)
    if (isPolite) await Promise.all(this.living.map((one) => this.stop(one)))
    await Promise.all(this.living.map((one) => this.kill(one)))
  }

  async dispose(): Promise<void> {
    await Promise.all(this.all.map(({ running }) => running?.dispose()))
  }

  /** Each instance has ports of its own, which tell whose a request is. */
  async #listenerOf(instance: Instance): Promise<ServedListener> {
    const listener = await this.#run.cluster.listen(instance.name)
    if (listener.brokers.some((one) => formerPorts.includes(one)))
      return listener.close().then(() => this.#listenerOf(instance))
    formerPorts.splice(0, formerPorts.push(...listener.brokers) - formerPortsKept)
    return listener
  }

  #hostOf(instance: Instance, { brokers }: Pick<ServedListener, "brokers">): Host {
    const run = this.#run
    const report = (what: Parameters<Ledger["report"]>[0]) => (id: string) => run.ledger.report(what, id, instance)
    return {
      brokers,
      bootstrapServers: brokers.join(),
      sent: report("sent"),
      acknowledged: report("acknowledged"),
      failed: report("failed"),
      processed: report("processed"),
      work: (id) => Promise.all(instance.holds).then(() => run.injector.work(instance, id)),
      print: (line) => this.output.splice(0, this.output.push(line.slice(0, 300)) - linesKept),
      refuse: (message) => run.fail(new QuorateError("USAGE", message)),
      ended: (error) => this.#ended(instance, error),
      untilSteady: () => untilSteady(run, instance),
      silence() {
        let release = (): void => {}
        const hold = new Promise<void>((resolve) => {
          release = resolve
        })
        instance.holds.add(hold)
        return () => instance.holds.delete(hold) && release()
      },
    }
  }

  #ended(instance: Instance, error: string | undefined): void {
    const wasAsked = instance.status === "stopping"
    instance.status = "ended"
    if (wasAsked) return
    const says = `${instance.name} terminates with ${error ?? "no error"}`
    this.#run.tell(says)
    if (error === undefined) return
    this.crashes.push(says)
    this.#run.isClean = false
    this.start(restartMs).catch((cause) => this.#run.fail(cause))
  }
}
