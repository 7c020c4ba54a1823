import type { CaughtRequest, MessageFields, Moment } from "../../../serve/index.ts"
import { until } from "../core/scene.ts"
import type { Fleet, Instance } from "../instances/fleet.ts"
import { isFed, isJudged } from "../judge/specification.ts"
import { isOfRecord } from "../plans.ts"
import type { FaultKind, FaultPlan, PlannedFault } from "../types.ts"
import { clusterEffects } from "./cluster-effects.ts"
import { type Act, applicationEffects, type Strike } from "./effects.ts"
import type { Exchange } from "./proxy.ts"
import type { Stage } from "./stage.ts"
import type { TopicReader } from "./topics.ts"

/** How long a fault waits for its trigger: longer than the usual intervals of heartbeats and automatic commits. */
const triggerSeconds = 6
/** While the application is starting or has no input, triggers are unlikely. A fault then waits this many times longer. */
const idleSlowdown = 10

/** These strike once the request has been handled. All others strike before. */
const afterHandling: readonly FaultKind[] = ["lose-answer", "delay-answer", "kill", "dependency-lose-response"]

const effects = { ...applicationEffects, ...clusterEffects }

type Occasion = Partial<Pick<Strike, "instance" | "request" | "exchange">>

/** Carries out the faults of a plan, one after the other. A fault can still be active when the next one comes. */
export class Injector {
  readonly #stage: Stage
  readonly #fleet: Fleet
  readonly #topics: TopicReader
  readonly #plan: FaultPlan
  readonly #victims = new Map<string, FaultKind>()
  #begun = 0
  #underWay = 0
  #attempts = 0
  #seen = 0
  #waited = 0
  #callsWork = false

  constructor(stage: Stage, fleet: Fleet, topics: TopicReader, plan: FaultPlan) {
    this.#stage = stage
    this.#fleet = fleet
    this.#topics = topics
    this.#plan = plan
    const { journal, setup } = stage
    const finished = new Set<string>()
    journal.on("report", ({ what }) => {
      if (what === "acknowledged" && !isFed(setup)) this.#reach("record")
    })
    journal.on("output", ({ sink, key, value }) => {
      const record = `${key} ${value}`
      if (finished.has(record)) return
      finished.add(record)
      if (isFed(setup) && isJudged(setup, sink)) this.#reach("record")
    })
  }

  /** The share of the plan that has begun, if the time before the first fault counts like a fault. */
  get shareBegun(): number {
    return (this.#begun + 1) / (this.#plan.length + 1)
  }

  /** Whether the next fault has waited a while for something that only more inputs can cause. */
  get awaitsWork(): boolean {
    return this.#waited > 1 && this.#underWay === 0 && /record|dependency|Produce|Commit|Txn/.test(`${this.#next?.at}`)
  }

  /** A fault whose request does not come strikes without it, if it can. */
  tick(seconds: number): void {
    const { journal, setup } = this.#stage
    const isIdle = this.#fleet.isStarting || (isFed(setup) && journal.events.input.length === 0)
    if (journal.events.up.length > 0 || journal.events.exit.length > 0)
      this.#waited += isIdle ? seconds / idleSlowdown : seconds
    const limit = triggerSeconds + (this.#next && isOfRecord(this.#next.kind) ? (setup.learnt?.longestGap ?? 0) : 0)
    if (this.#waited > limit || (this.#fleet.living.length === 0 && !this.#fleet.isStarting && this.#underWay === 0))
      this.#strike({})
    if (this.#begun === this.#plan.length && this.#underWay === 0 && journal.events.calm.length === 0)
      journal.add("calm", {})
  }

  seeRequest(instance: Instance, request: CaughtRequest, moment: Moment): void {
    const next = this.#next
    if (next === undefined || moment !== (afterHandling.includes(next.kind) ? "done" : "received")) return
    if (request.api === "Produce" && !this.#callsWork && isOfRecord(next.kind)) this.#atWrite(next, instance, request)
    else this.#reach(request.api, { instance, request })
  }

  /** The migrations and the connection pool of a starting instance would use up every trigger. */
  seeExchange(trigger: string, exchange: Exchange): void {
    const { journal, setup } = this.#stage
    if (this.#fleet.living.every(({ isAtWork }) => !isAtWork) || (isFed(setup) && journal.events.input.length === 0))
      return
    journal.use("trigger", trigger)
    // Right after a broken connection, another such fault would hit only the new login.
    const last = journal.events.fault.at(-1)
    const output = journal.events.output.at(-1)
    const isReconnecting = last?.fault.kind.startsWith("dependency") && last.number > (output?.number ?? 0)
    if (isReconnecting && this.#next?.kind.startsWith("dependency")) return
    if (this.#next && exchange.isResponse === afterHandling.includes(this.#next.kind))
      this.#reach(trigger, { exchange })
  }

  /** The application works on a record. A slow one is slow each time. */
  async work({ name: instance }: Instance, id: string): Promise<void> {
    const { journal } = this.#stage
    if (journal.isOver) return
    const next = this.#next
    this.#callsWork = true
    journal.use("calls", "work")
    if (next && isOfRecord(next.kind) && !this.#victims.has(id) && this.#isDue(next)) {
      this.#victims.set(id, next.kind)
      this.#fire(next, { lanes: [instance], act: () => next.kind === "slow" && this.#slowness() })
    }
    const fault = this.#victims.get(id)
    if (fault === undefined) return
    journal.add("work", { id, instance, fault })
    if (fault === "slow") return this.#slowness()
    if (fault === "fail") this.#victims.delete(id)
    throw new Error(`Quorate injected a failure for ${id}`)
  }

  /** The next fault. Undefined until it is known whether the previous one has taken effect. */
  get #next(): PlannedFault | undefined {
    return this.#stage.journal.isOver || this.#attempts > 0 ? undefined : this.#plan[this.#begun]
  }

  #reach(at: string, occasion: Occasion = {}): void {
    const next = this.#next
    if (next?.at === at && !isOfRecord(next.kind) && this.#isDue(next)) this.#strike(occasion)
  }

  /** In an application that never calls `work`, a record is slow or fails where it is written. */
  #atWrite(next: PlannedFault, { name }: Instance, request: CaughtRequest): void {
    const [topic] = (request.body.topicData as MessageFields[]).map(request.topicName)
    if (topic === undefined || next.kind === "poison" || !this.#isDue(next)) return
    const isSlow = next.kind === "slow"
    this.#fire(next, {
      says: `a write by ${name} to ${topic} ${isSlow ? `takes ${this.#stage.setup.slow} s` : "fails with a non-retriable error"}`,
      lanes: [`broker ${request.broker}`],
      act: () => {
        if (!isSlow) return request.fail("MESSAGE_TOO_LARGE")
        const delay = this.#slowness()
        request.hold(delay)
        return delay
      },
    })
  }

  /** If a kill comes next, a slow step waits for it. Otherwise the step could end before the next automatic commit. */
  async #slowness(): Promise<void> {
    const next = this.#next
    await this.#stage.clock.sleep(1000 * this.#stage.setup.slow)
    if (next?.kind === "kill") await until(this.#stage, () => this.#next !== next, triggerSeconds)
  }

  #isDue({ count }: PlannedFault): boolean {
    this.#seen += 1
    return this.#seen >= count
  }

  #advance(): void {
    this.#seen = 0
    this.#waited = 0
    this.#begun += 1
  }

  #strike({ instance: sender, request, exchange }: Occasion): void {
    const fault = this.#next
    const fleet = this.#fleet
    const topics = this.#topics
    if (fault === undefined) return
    const instance = [sender, ...fleet.living].find((one) => one?.status === "running" && one.isUp)
    const broker = request?.broker ?? 1 + (fault.count % this.#stage.cluster.brokers.length)
    const strike = {
      ...this.#stage,
      fleet,
      topics,
      instance,
      request,
      exchange,
      broker,
      slowness: () => this.#slowness(),
    }
    const effect = effects[fault.kind]?.(strike) ?? "no record was being processed"
    if (typeof effect !== "string")
      this.#fire(
        fault,
        request && !effect.attempt
          ? {
              ...effect,
              says: `${sender?.name} ${request.response ? "has sent" : "sends"} ${request.api}: ${effect.says}`,
            }
          : effect,
      )
    // It may become possible when an earlier fault is over.
    else if (this.#underWay === 0) {
      this.#advance()
      this.#stage.journal.add("skip", { fault, cause: effect })
    }
  }

  #fire(fault: PlannedFault, act: Act): void {
    this.#advance()
    this.#underWay += 1
    void this.#carryOut(fault, act)
      .catch(this.#stage.fail)
      .finally(() => this.#underWay--)
  }

  async #carryOut(fault: PlannedFault, { says, lanes, attempt, act }: Act): Promise<void> {
    const { journal } = this.#stage
    if (attempt) {
      this.#attempts += 1
      const cause = await attempt()
      this.#attempts -= 1
      if (cause !== undefined) {
        journal.add("skip", { fault, cause })
        return
      }
    }
    const of = journal.add("fault", { fault, says, lanes })
    await act?.()
    journal.add("recovery", { of })
  }
}
