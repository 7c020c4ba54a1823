// Decides when each fault of a plan on Kafka is injected. Two fields take part. A planned fault's `at` names the event
// that it waits for: a Kafka API, a dependency, or "record", which here means that the application has finished a
// record. The `trigger` in the fault table says which class of events suits a fault type. There, "record" marks the
// types that hit a record while it is being processed (`slow`, `fail` and `poison`). Those ignore `at`, and count the
// calls of `work`, or the Produce requests if the application has not called `work`.

import type { Moment } from "../../serve/index.ts"
import type { ObservedRequest } from "../cluster/interface.ts"
import type { KafkaRunContext } from "../context/context.ts"
import type { ProxyExchange } from "../context/proxy.ts"
import type { TopicReader } from "../context/topics.ts"
import { FaultInjector } from "../core/injector.ts"
import { waitUntil } from "../core/wait.ts"
import type { FaultOccasion, KafkaFault, KafkaFaultContext } from "../faults/definition.ts"
import { kafkaFaults } from "../faults/table.ts"
import type { ApplicationInstance } from "../instances/instance.ts"
import type { MemberTracker } from "../instances/members.ts"
import type { KafkaSupervisor } from "../instances/supervisor.ts"
import { hasInputSource, isCheckedSink } from "../judge/specification.ts"
import type { FaultKind, FaultPlan, PlannedFault } from "../types.ts"

/**
 * How long a fault waits for its trigger: longer than the usual intervals of heartbeats and automatic commits. After
 * that, the fault is injected anyway, or skipped if it needs the request.
 */
const triggerSeconds = 6
/**
 * While the application is starting or has no input, triggers are unlikely. A fault then waits this many times longer.
 */
const idleSlowdown = 10

/** Whether a fault strikes before its request is handled (`received`), or when the response is ready (`done`). */
const momentOf = ({ kind, beforeRequest }: PlannedFault): Moment =>
  beforeRequest ? "received" : kafkaFaults[kind].moment
const triggerOf = (fault: PlannedFault | undefined): KafkaFault["trigger"] | undefined =>
  fault && kafkaFaults[fault.kind].trigger

/** Watches the requests and the records of an application, and tells the injector when the next fault is due. */
export class KafkaTriggers {
  readonly #context: KafkaRunContext
  readonly #supervisor: KafkaSupervisor
  readonly #topics: TopicReader
  readonly #members: MemberTracker
  readonly #injector: FaultInjector<PlannedFault>
  readonly #faultCount: number
  /** The records that a fault has hit in `work`. */
  readonly #victims = new Map<string, FaultKind>()
  /** How long the next fault has waited for its trigger. Idle time counts less, by `idleSlowdown`. */
  #waitedSeconds = 0
  #callsWork = false

  constructor(
    context: KafkaRunContext,
    { supervisor, topics, members }: Pick<KafkaFaultContext, "supervisor" | "topics" | "members">,
    plan: FaultPlan,
  ) {
    this.#members = members
    this.#context = context
    this.#supervisor = supervisor
    this.#topics = topics
    this.#injector = new FaultInjector(context, plan)
    this.#faultCount = plan.length
    const { journal, setup } = context
    const finished = new Set<string>()
    journal.on("end", () => this.#injector.close())
    // A record is finished when its first output appears. An application without inputs only produces, so there a
    // record is finished when the application reports its acknowledgement.
    journal.on("report", ({ what }) => {
      if (what === "acknowledged" && !hasInputSource(setup)) this.#reach("record")
    })
    journal.on("output", ({ sink, key, value }) => {
      const record = `${key} ${value}`
      if (finished.has(record) || !hasInputSource(setup) || !isCheckedSink(setup, sink)) return
      finished.add(record)
      this.#reach("record")
    })
  }

  /**
   * The share of the plan that has begun, if the time before the first fault counts like a fault. `pace.ts` releases
   * the inputs in step with it.
   */
  get shareBegun(): number {
    return (this.#injector.position + 1) / (this.#faultCount + 1)
  }

  /** Whether the next fault has waited a while for something that only more inputs can cause. */
  get awaitsWork(): boolean {
    const { next, hasActiveFault } = this.#injector
    return this.#waitedSeconds > 1 && !hasActiveFault && /record|dependency|Produce|Commit|Txn/.test(`${next?.at}`)
  }

  /** Lets time pass. A fault whose trigger is overdue is injected without it, or skipped if it needs a request. */
  tick(seconds: number): void {
    const { journal, setup } = this.#context
    const injector = this.#injector
    const { isStarting, living } = this.#supervisor
    const phase = this.#context.cluster.faults.phase()
    if (phase === "injecting") return
    // `awaitsAbsent`: real brokers are waiting for the session or transaction timeout of a dead or paused instance.
    const isIdle = isStarting || this.#awaitsInput || phase === "recovering" || this.#members.awaitsAbsent
    if (journal.events.up.length > 0 || journal.events.exit.length > 0)
      this.#waitedSeconds += isIdle ? seconds / idleSlowdown : seconds
    const isOverdue = this.#waitedSeconds > triggerSeconds + (setup.profile?.longestGap ?? 0)
    if (isOverdue || (living.length === 0 && !isStarting && !injector.hasActiveFault)) this.#inject({})
    if (injector.position === this.#faultCount && !injector.hasActiveFault && journal.events.faultsEnded.length === 0)
      journal.add("faultsEnded", {})
  }

  /** Takes each moment of each Kafka request of the application, and injects the next fault if that makes it due. */
  seeRequest(instance: ApplicationInstance, request: ObservedRequest, moment: Moment): void {
    const { next } = this.#injector
    if (next === undefined || moment !== momentOf(next)) return
    // A write before the first input is a record of the application's own, such as a periodic heartbeat record. If it
    // counted, the faults would be used up before any input is under way.
    if (request.api === "Produce" && this.#awaitsInput) return
    if (triggerOf(next) !== "record") this.#reach(request.api, { instance, request })
    else if (request.api === "Produce" && !this.#callsWork && next.kind !== "poison" && this.#isDue(next))
      this.#inject({ instance, request })
  }

  /**
   * Takes a message to or from a dependency. Those of a starting instance are ignored, or its migrations and its
   * connection pool would use up every trigger.
   */
  seeExchange(trigger: string, exchange: ProxyExchange): void {
    const { journal } = this.#context
    const { next } = this.#injector
    if (this.#awaitsInput || this.#supervisor.living.every(({ isAtWork }) => !isAtWork)) return
    journal.use("trigger", trigger)
    // Right after a broken connection, another such fault would hit only the new login.
    const last = journal.events.fault.at(-1)
    const output = journal.events.output.at(-1)
    const isReconnecting = last && triggerOf(last.fault) === "dependency" && last.number > (output?.number ?? 0)
    if (isReconnecting && triggerOf(next) === "dependency") return
    if (next && exchange.isResponse === (momentOf(next) === "done")) this.#reach(trigger, { exchange })
  }

  /**
   * Handles the application's call of `work`, which a fault makes slow or fail. A slow or poisoned record stays so at
   * each later attempt.
   */
  async work(instance: ApplicationInstance, id: string): Promise<void> {
    const { journal, setup } = this.#context
    if (journal.isOver) return
    const { next } = this.#injector
    this.#callsWork = true
    journal.use("calls", "work")
    if (next && triggerOf(next) === "record" && !this.#victims.has(id) && this.#isDue(next)) {
      this.#victims.set(id, next.kind)
      this.#inject({ instance, isWork: true })
    }
    const fault = this.#victims.get(id)
    if (fault === undefined) return
    journal.add("work", { id, instance: instance.name, fault })
    if (fault === "slow") return this.#takeTime(setup.slow)
    if (fault === "fail") this.#victims.delete(id)
    throw new Error(`Quorate injected a failure for ${id}`)
  }

  get #awaitsInput(): boolean {
    const { journal, setup } = this.#context
    return hasInputSource(setup) && journal.events.input.length === 0
  }

  /** The event `at` has happened. It counts only if the next fault waits for it. */
  #reach(at: string, occasion: FaultOccasion = {}): void {
    const { next } = this.#injector
    if (next?.at === at && triggerOf(next) !== "record" && this.#isDue(next)) this.#inject(occasion)
  }

  /**
   * Counts one occurrence of the trigger, and returns whether the fault's `count` is reached. Nothing counts while real
   * brokers are still putting the previous fault in place.
   */
  #isDue({ count }: PlannedFault): boolean {
    return this.#context.cluster.faults.phase() !== "injecting" && this.#injector.countTrigger() >= count
  }

  /** If a kill comes next, a slow step waits for it. Otherwise the step could end before the next automatic commit. */
  async #takeTime(seconds: number): Promise<void> {
    const { next } = this.#injector
    await this.#context.clock.sleep(1000 * seconds)
    if (next?.kind === "kill") await waitUntil(this.#context, () => this.#injector.next !== next, triggerSeconds)
  }

  /**
   * Injects or skips the next fault. `prepare` returns the fault's message and action, or a string that says why it is
   * not possible now. `occasion` is empty if no request or call has triggered the fault.
   */
  #inject(occasion: FaultOccasion): void {
    const { instance: sender, request } = occasion
    const injector = this.#injector
    const fault = injector.next
    if (fault === undefined) return
    const hitsRecord = triggerOf(fault) === "record"
    const running = [sender, ...this.#supervisor.living].find((one) => one?.status === "running" && one.isUp)
    const prepared = kafkaFaults[fault.kind].prepare({
      ...this.#context,
      ...occasion,
      fault,
      supervisor: this.#supervisor,
      topics: this.#topics,
      members: this.#members,
      instance: hitsRecord ? sender : running,
      // Without a request, the fault's `count` serves to pick a broker.
      broker: request?.broker ?? 1 + (fault.count % this.#context.cluster.brokers.length),
      takeTime: (seconds) => this.#takeTime(seconds),
    })
    // A fault that is not possible now may become possible when an earlier one is over, so it keeps waiting.
    if (typeof prepared === "string" && injector.hasActiveFault) return
    this.#waitedSeconds = 0
    if (typeof prepared === "string") injector.skip(prepared)
    else if (request === undefined || hitsRecord || prepared.attempt) injector.inject(prepared)
    else {
      // The timeline names the triggering request. The branch above leaves that out for a record fault, whose message
      // names its write, and for a fault with an `attempt`. That is an asynchronous first step, such as the start of a
      // second instance, so the fault is recorded only later.
      const cause = `${sender?.name} ${request.response ? "has sent" : "sends"} ${request.api}`
      injector.inject({ ...prepared, message: `${cause}: ${prepared.message}` })
    }
  }
}
