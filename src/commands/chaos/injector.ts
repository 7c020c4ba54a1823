import type { CaughtRequest, MessageFields, Moment, Undo } from "../../serve/index.ts"
import { faultKinds } from "./catalogue.ts"
import { effects } from "./effects.ts"
import type { Instance } from "./instances/fleet.ts"
import { isOfRecord } from "./plans.ts"
import type { Run } from "./run.ts"
import type { FaultKind, FaultPlan, PlannedFault } from "./types.ts"

/** Longer than the usual intervals of heartbeats and automatic commits. */
const triggerSeconds = 6

/** These strike once the broker has handled the request. All others strike before. */
const afterHandling: readonly FaultKind[] = ["lose-answer", "delay-answer", "kill"]

/** Carries out the faults of a plan, one after the other. A fault can still be active when the next one comes. */
export class Injector {
  readonly underWay: FaultKind[] = []
  readonly fired: PlannedFault[] = []
  /** Graceful shutdowns and joins before anything had failed. */
  cleanFaults = 0
  /** How often the application has begun to work on a slow record. */
  slowAttempts = 0
  callsWork = false
  readonly #run: Run
  readonly #left: PlannedFault[]
  readonly #victims = new Map<string, FaultKind>()
  readonly #undos: Undo[] = []
  #seen = 0
  #waited = 0

  constructor(run: Run, plan: FaultPlan) {
    this.#run = run
    this.#left = [...plan]
  }

  get isCalm(): boolean {
    return this.#left.length === 0 && this.underWay.length === 0
  }

  /** Keeps faults of the cluster for some time, and then undoes just these. `next` begins right before that. */
  async keep(ms: number, undos: readonly Undo[], next?: () => unknown): Promise<void> {
    this.#undos.push(...undos)
    await this.#run.clock.sleep(ms)
    const following = next?.()
    for (const undo of undos) undo()
    await following
  }

  /** Ends early what `keep` still holds, so that all records can be read. */
  undoAll(): void {
    for (const undo of this.#undos) undo()
  }

  /** A fault whose request does not come strikes without it, if it can. */
  tick(seconds: number): void {
    const { traffic, fleet } = this.#run
    if (traffic.apis.size > 0) this.#waited += seconds
    if (this.#waited > triggerSeconds || (fleet.living.length + fleet.coming === 0 && this.underWay.length === 0))
      this.#strike()
  }

  /** A request has come, or a record is finished. */
  reach(at: string, instance?: Instance, request?: CaughtRequest): void {
    const [next] = this.#left
    if (next?.at === at && !isOfRecord(next.kind) && this.#isDue(next)) this.#strike(instance, request)
  }

  see(instance: Instance, request: CaughtRequest, moment: Moment): void {
    const [next] = this.#left
    if (next === undefined || moment !== (afterHandling.includes(next.kind) ? "done" : "received")) return
    if (request.api === "Produce" && !this.callsWork && isOfRecord(next.kind)) this.#atWrite(next, instance, request)
    else this.reach(request.api, instance, request)
  }

  /** The application works on a record. A slow one is slow each time. */
  async work({ name }: Instance, id: string): Promise<void> {
    const { setup, ledger, isOver } = this.#run
    if (isOver) return
    const [next] = this.#left
    this.callsWork = true
    if (next && isOfRecord(next.kind) && !this.#victims.has(id) && this.#isDue(next)) {
      this.#victims.set(id, next.kind)
      this.#fire(this.#take(), undefined, () => next.kind === "slow" && this.#slowness())
    }
    const kind = this.#victims.get(id)
    if (kind === undefined) return
    this.#run.tell(`${name} ${kind === "slow" ? `takes ${setup.slow} s` : "fails"} to process ${id}`)
    this.slowAttempts += Number(kind === "slow")
    if (kind === "slow") return this.#slowness()
    if (kind === "fail") this.#victims.delete(id)
    else ledger.item(id).isPoison = true
    throw new Error(`Quorate injected a failure for ${id}`)
  }

  /** In an application that never calls `work`, a record is slow or fails where it is written. */
  #atWrite(next: PlannedFault, { name }: Instance, request: CaughtRequest): void {
    const { setup } = this.#run
    const [topic] = (request.body.topicData as MessageFields[]).map(request.topicName)
    if (topic === undefined || next.kind === "poison" || !this.#isDue(next)) return
    if (next.kind === "slow") {
      const delay = this.#slowness()
      request.hold(delay)
      this.#fire(this.#take(), `a write by ${name} to ${topic} takes ${setup.slow} s`, () => delay)
      return
    }
    this.#fire(this.#take(), `a write by ${name} to ${topic} fails with a non-retriable error`, () =>
      request.fail("MESSAGE_TOO_LARGE"),
    )
  }

  /** If a kill comes next, a slow record waits for it. Automatic commits are rarer than the usual slow record is long. */
  async #slowness(): Promise<void> {
    const [next] = this.#left
    await this.#run.clock.sleep(1000 * this.#run.setup.slow)
    if (next?.kind === "kill") await this.#run.until(() => this.#left[0] !== next, triggerSeconds)
  }

  #isDue({ count }: PlannedFault): boolean {
    this.#seen += 1
    return this.#seen >= count && !this.#run.isOver
  }

  #take(): PlannedFault | undefined {
    this.#seen = 0
    this.#waited = 0
    return this.#left.shift()
  }

  #strike(sender?: Instance, request?: CaughtRequest): void {
    const run = this.#run
    const fault = this.#take()
    if (fault === undefined) return
    const instance = [sender, ...run.fleet.living].find((one) => one?.status === "running" && one.running)
    const effect = effects[fault.kind]?.({
      run,
      instance,
      request,
      broker: request?.broker ?? 1 + (fault.count % run.cluster.brokers.length),
    })
    if (effect) this.#fire(fault, request ? `${sender?.name} sends ${request.api}: ${effect[0]}` : effect[0], effect[1])
  }

  #fire(fault: PlannedFault | undefined, says: string | undefined, act: () => unknown): void {
    const run = this.#run
    if (fault === undefined) return
    this.fired.push(fault)
    run.isClean &&= faultKinds[fault.kind].family === "clean"
    if (run.isClean) this.cleanFaults += 1
    if (says !== undefined) run.tell(says)
    this.underWay.push(fault.kind)
    void new Promise((resolve) => resolve(act()))
      .catch((error) => run.fail(error))
      .finally(() => {
        this.underWay.splice(this.underWay.indexOf(fault.kind), 1)
      })
  }
}
