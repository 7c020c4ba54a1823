import type { CaughtRequest, MessageFields, Moment } from "../../../serve/index.ts"
import { waitUntil } from "../core/run-context.ts"
import type { ApplicationInstance, KafkaSupervisor } from "../instances/supervisor.ts"
import { hasInputSource, isCheckedSink } from "../judge/specification.ts"
import { isRecordFault } from "../plans.ts"
import type { FaultKind, FaultPlan, PlannedFault } from "../types.ts"
import { clusterEffects } from "./cluster-effects.ts"
import type { KafkaRunContext } from "./context.ts"
import { applicationEffects, type KafkaFaultContext, type PreparedFault } from "./effects.ts"
import type { ProxyExchange } from "./proxy.ts"
import type { TopicReader } from "./topics.ts"

/** How long a fault waits for its trigger: longer than the usual intervals of heartbeats and automatic commits. */
const triggerSeconds = 6
/** While the application is starting or has no input, triggers are unlikely. A fault then waits this many times longer. */
const idleSlowdown = 10

/** These strike once the request has been handled. All others strike before. */
const afterHandling: readonly FaultKind[] = ["lose-answer", "delay-answer", "kill", "dependency-lose-response"]

const effects = { ...applicationEffects, ...clusterEffects }

type TriggerSource = Partial<Pick<KafkaFaultContext, "instance" | "request" | "exchange">>

/** Carries out the faults of a plan, one after the other. A fault can still be active when the next one comes. */
export class FaultInjector {
  readonly #context: KafkaRunContext
  readonly #supervisor: KafkaSupervisor
  readonly #topics: TopicReader
  readonly #plan: FaultPlan
  readonly #victims = new Map<string, FaultKind>()
  #begun = 0
  #underWay = 0
  #attempts = 0
  #seen = 0
  #waited = 0
  #callsWork = false

  constructor(context: KafkaRunContext, supervisor: KafkaSupervisor, topics: TopicReader, plan: FaultPlan) {
    this.#context = context
    this.#supervisor = supervisor
    this.#topics = topics
    this.#plan = plan
    const { journal, setup } = context
    const finished = new Set<string>()
    journal.on("report", ({ what }) => {
      if (what === "acknowledged" && !hasInputSource(setup)) this.#reach("record")
    })
    journal.on("output", ({ sink, key, value }) => {
      const record = `${key} ${value}`
      if (finished.has(record)) return
      finished.add(record)
      if (hasInputSource(setup) && isCheckedSink(setup, sink)) this.#reach("record")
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
    const { journal, setup } = this.#context
    const isIdle = this.#supervisor.isStarting || (hasInputSource(setup) && journal.events.input.length === 0)
    if (journal.events.up.length > 0 || journal.events.exit.length > 0)
      this.#waited += isIdle ? seconds / idleSlowdown : seconds
    const limit = triggerSeconds + (this.#next && isRecordFault(this.#next.kind) ? (setup.profile?.longestGap ?? 0) : 0)
    if (
      this.#waited > limit ||
      (this.#supervisor.living.length === 0 && !this.#supervisor.isStarting && this.#underWay === 0)
    )
      this.#inject({})
    if (this.#begun === this.#plan.length && this.#underWay === 0 && journal.events.faultsEnded.length === 0)
      journal.add("faultsEnded", {})
  }

  seeRequest(instance: ApplicationInstance, request: CaughtRequest, moment: Moment): void {
    const next = this.#next
    if (next === undefined || moment !== (afterHandling.includes(next.kind) ? "done" : "received")) return
    if (request.api === "Produce" && !this.#callsWork && isRecordFault(next.kind))
      this.#atWrite(next, instance, request)
    else this.#reach(request.api, { instance, request })
  }

  /** The migrations and the connection pool of a starting instance would use up every trigger. */
  seeExchange(trigger: string, exchange: ProxyExchange): void {
    const { journal, setup } = this.#context
    if (
      this.#supervisor.living.every(({ isAtWork }) => !isAtWork) ||
      (hasInputSource(setup) && journal.events.input.length === 0)
    )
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
  async work({ name: instance }: ApplicationInstance, id: string): Promise<void> {
    const { journal } = this.#context
    if (journal.isOver) return
    const next = this.#next
    this.#callsWork = true
    journal.use("calls", "work")
    if (next && isRecordFault(next.kind) && !this.#victims.has(id) && this.#isDue(next)) {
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
    return this.#context.journal.isOver || this.#attempts > 0 ? undefined : this.#plan[this.#begun]
  }

  #reach(at: string, occasion: TriggerSource = {}): void {
    const next = this.#next
    if (next?.at === at && !isRecordFault(next.kind) && this.#isDue(next)) this.#inject(occasion)
  }

  /** In an application that never calls `work`, a record is slow or fails where it is written. */
  #atWrite(next: PlannedFault, { name }: ApplicationInstance, request: CaughtRequest): void {
    const [topic] = (request.body.topicData as MessageFields[]).map(request.topicName)
    if (topic === undefined || next.kind === "poison" || !this.#isDue(next)) return
    const isSlow = next.kind === "slow"
    this.#fire(next, {
      message: `a write by ${name} to ${topic} ${isSlow ? `takes ${this.#context.setup.slow} s` : "fails with a non-retriable error"}`,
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
    await this.#context.clock.sleep(1000 * this.#context.setup.slow)
    if (next?.kind === "kill") await waitUntil(this.#context, () => this.#next !== next, triggerSeconds)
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

  #inject({ instance: sender, request, exchange }: TriggerSource): void {
    const fault = this.#next
    const supervisor = this.#supervisor
    const topics = this.#topics
    if (fault === undefined) return
    const instance = [sender, ...supervisor.living].find((one) => one?.status === "running" && one.isUp)
    const broker = request?.broker ?? 1 + (fault.count % this.#context.cluster.brokers.length)
    const faultContext = {
      ...this.#context,
      supervisor,
      topics,
      instance,
      request,
      exchange,
      broker,
      slowness: () => this.#slowness(),
    }
    const effect = effects[fault.kind]?.(faultContext) ?? "no record was being processed"
    if (typeof effect !== "string")
      this.#fire(
        fault,
        request && !effect.attempt
          ? {
              ...effect,
              message: `${sender?.name} ${request.response ? "has sent" : "sends"} ${request.api}: ${effect.message}`,
            }
          : effect,
      )
    // It may become possible when an earlier fault is over.
    else if (this.#underWay === 0) {
      this.#advance()
      this.#context.journal.add("skip", { fault, cause: effect })
    }
  }

  #fire(fault: PlannedFault, act: PreparedFault): void {
    this.#advance()
    this.#underWay += 1
    void this.#carryOut(fault, act)
      .catch(this.#context.fail)
      .finally(() => this.#underWay--)
  }

  async #carryOut(fault: PlannedFault, { message, lanes, attempt, act }: PreparedFault): Promise<void> {
    const { journal } = this.#context
    if (attempt) {
      this.#attempts += 1
      const cause = await attempt()
      this.#attempts -= 1
      if (cause !== undefined) {
        journal.add("skip", { fault, cause })
        return
      }
    }
    const of = journal.add("fault", { fault, message, lanes })
    await act?.()
    journal.add("recovery", { of })
  }
}
