import type { Moment, ZooKeeperRequest } from "../../../serve/index.ts"
import { hasPassed } from "../../core/finished-run.ts"
import type { PreparedFault } from "../../core/injector.ts"
import { FaultInjector } from "../../core/injector.ts"
import type { SupervisedInstance } from "../../core/supervisor.ts"
import { tickSeconds, waitUntil } from "../../core/wait.ts"
import type { LockEventData, LockTimeLimits } from "../judge/events.ts"
import type { LockVerdict } from "../judge/verdict.ts"
import type { LockFault } from "../types.ts"
import { LockContenders } from "./contenders.ts"
import type { LockRunContext } from "./context.ts"
import { lockFaults } from "./faults.ts"
import { SessionObserver } from "./sessions.ts"

/** A run without faults waits for so many reports, which show the application's pace. */
const reportsMin = 5
/**
 * Judging takes time in proportion to the events, and the servers share this thread. So the pause between verdicts
 * grows.
 */
const eventsPerPauseSecond = 10_000
/** Instance 1 may not lead while it is alone, so its head start has a limit. */
const headStartSeconds = (session: number): number => Math.min(10, 2 * session)
/** How long to watch a run without faults: longer than a short session timeout, but bounded to keep the check quick. */
const calibrationSeconds = (session: number): number => Math.min(6, 1.5 * session)
/** The shortest time to watch before and after each fault, so that the instances can settle into their roles. */
const settleSeconds = (session: number): number => session / 4
/** How long a queue takes to move on by one instance. */
const secondsPerHolder = ({ turn, handover = 0 }: LockTimeLimits): number => turn + handover

/** Runs the application under a plan, and records what happens in the journal. */
export class LockRunner {
  readonly #context: LockRunContext
  readonly #contenders: LockContenders
  readonly #sessions: SessionObserver
  readonly #judge: () => LockVerdict
  readonly #injector: FaultInjector<LockFault>
  readonly #hasFaults: boolean
  /**
   * The instances that have reported since they created their newest node. A trigger can ask for this (`hasLed`),
   * because an instance may send the same request to release the lock and to give up a failed attempt.
   */
  readonly #haveLed = new Set<string>()
  /** Since when a report may trigger the next fault. */
  #armedAt = Number.POSITIVE_INFINITY
  /** Whether an overlap of two leaders is going on, or is to be expected, by the latest verdict. */
  #isOpen = false
  #isOver = false

  constructor(context: LockRunContext, plan: readonly LockFault[], judge: () => LockVerdict) {
    const shouldStop = (): boolean => this.#isOver || context.setup.shouldStop?.() === true
    this.#context = { ...context, setup: { ...context.setup, shouldStop } }
    this.#contenders = new LockContenders(this.#context, (report) => this.#seeReport(report))
    this.#sessions = new SessionObserver(this.#context, this.#contenders)
    this.#judge = judge
    this.#injector = new FaultInjector(context, plan)
    this.#hasFaults = plan.length > 0
  }

  /** Ends with the plan, or as soon as the run cannot pass. */
  async run(): Promise<void> {
    const { setup, ensemble, journal, clock, fail } = this.#context
    const unwatch = ensemble.watch((request, moment) => this.#see(request, moment))
    ensemble.watchContainers((removal) => {
      this.#sessions.read()
      journal.add("containerRemoval", removal)
    })
    journal.on("node", ({ instance, isOwned }) => {
      if (isOwned) this.#haveLed.delete(instance)
    })
    const end = (): void => {
      this.#isOver = true
      this.#injector.close()
    }
    this.#followPlan().then(end, fail)
    while (!setup.shouldStop?.()) {
      const eventCount = journal.events.report.length + journal.events.node.length
      await clock.sleep(1000 * (2 * tickSeconds + eventCount / eventsPerPauseSecond))
      this.#sessions.read()
      const verdict = this.#judge()
      this.#isOpen = verdict.isOpen
      // An overlap that is still growing may become long enough to count without a rerun, so the run goes on.
      if (!hasPassed(verdict) && !verdict.isGrowing) end()
    }
    end()
    unwatch()
  }

  /**
   * Before each fault, and after the last, waits until the instances have recovered, and watches them. A fault with
   * `at` fires at its request, in `#see`, even during these waits. Any other is armed here, and fires at a later
   * report.
   */
  async #followPlan(): Promise<void> {
    const { setup, journal, limits } = this.#context
    const injector = this.#injector
    await this.#start()
    while (!setup.shouldStop?.()) {
      await waitUntil(this.#context, () => !injector.hasActiveFault)
      const { next, position } = injector
      const hasFired = (): boolean => injector.position > position
      await this.#sessions.untilRestored()
      await this.#contenders.untilReady("some", hasFired)
      if (!hasFired()) journal.add("faultsEnded", {})
      // A standby may need a leader to get ready, so the time without one counts already.
      if (next || !this.#hasFaults) await this.#contenders.untilReady("every", hasFired)
      if (!hasFired()) await this.#observe(hasFired)
      if (next === undefined) return
      if (!next.at && !hasFired()) this.#armedAt = journal.now
      // A fault waits for its request only for a limited time. For one that waits for a report, `seconds` is undefined,
      // which means no limit.
      const seconds = next.at && limits().session + 2 * secondsPerHolder(limits())
      if (!(await waitUntil(this.#context, hasFired, seconds))) injector.skip("its request did not come")
    }
  }

  /** Instance 1 gets a head start, so that the roles are the same in each run. */
  async #start(): Promise<void> {
    const { setup, journal, limits } = this.#context
    const { report, fault } = journal.events
    await this.#contenders.join(1)
    await waitUntil(this.#context, () => report.length + fault.length > 0, headStartSeconds(limits().session))
    await Promise.all(Array.from({ length: setup.instances - 1 }, (_, index) => this.#contenders.join(index + 2)))
  }

  /** Watches the instances for long enough that a blocked queue or a second leader would have shown. */
  async #observe(isInterrupted: () => boolean): Promise<void> {
    const { journal, limits } = this.#context
    const { report, fault } = journal.events
    const { session, gap, overlap, timeout } = limits()
    const since = journal.now
    const before = report.length
    const afterFault = 2 * gap + (this.#contenders.living.length - 1) * secondsPerHolder(limits())
    const seconds = this.#hasFaults
      ? settleSeconds(session) + (fault.length > 0 ? afterFault : 0)
      : calibrationSeconds(session)
    const hasWorked = (): boolean =>
      (report.at(-1)?.at ?? 0) > since + seconds && (this.#hasFaults || report.length >= before + reportsMin)
    await waitUntil(this.#context, () => isInterrupted() || hasWorked())
    await waitUntil(this.#context, () => isInterrupted() || !this.#isOpen, overlap + timeout)
  }

  #seeReport(report: LockEventData["report"]): void {
    if (this.#isOver) return
    // An expiry that has caused this report must come before it.
    this.#sessions.read()
    const { journal, setup } = this.#context
    journal.add("report", report)
    // A fault at the end of a turn would find no work left, so it waits for a new turn.
    const waitSeconds = this.#haveLed.has(report.instance) ? (setup.limits?.turn ?? 0) : 0
    this.#haveLed.add(report.instance)
    if (journal.now >= this.#armedAt + waitSeconds) this.#inject(this.#contenders.named(report.instance))
  }

  /**
   * Records a request, and injects the next fault if this is its trigger: the `count`th such request from slot `from`.
   */
  #see(request: ZooKeeperRequest, moment: Moment): void {
    const { api, path, listener, response } = request
    const sender = this.#contenders.named(listener)
    const next = this.#injector.next
    if (sender === undefined) {
      if (api === "connect") this.#contenders.checkUnknownClient()
      return
    }
    const hasLed = this.#haveLed.has(listener)
    if (moment === "done" && api !== "ping") {
      this.#context.journal.add("request", {
        instance: listener,
        slot: sender.slot,
        hasLed,
        api,
        path,
        error: response?.error,
      })
      this.#sessions.read()
    }
    if (next?.at?.api !== api || next.at.from !== sender.slot) return
    if (next.at.hasLed !== undefined && next.at.hasLed !== hasLed) return
    if (moment === lockFaults[next.kind].moment && this.#injector.countTrigger() === next.at.count)
      this.#inject(sender, request)
  }

  #inject(sender: SupervisedInstance | undefined, request?: ZooKeeperRequest): void {
    const injector = this.#injector
    if (injector.next === undefined) return
    const effect = this.#prepare(injector.next, sender, request)
    const trigger = request ? `as ${request.listener} sends ${`${request.api} ${request.path ?? ""}`.trim()}, ` : ""
    this.#armedAt = Number.POSITIVE_INFINITY
    if (typeof effect === "string") injector.skip(effect)
    else {
      injector.inject({ ...effect, message: trigger + effect.message })
      if (injector.next?.withPrevious) this.#inject(sender)
    }
  }

  #prepare(
    fault: LockFault,
    sender: SupervisedInstance | undefined,
    request?: ZooKeeperRequest,
  ): PreparedFault | string {
    const { kind, on = sender?.slot } = fault
    const { hits, prepare } = lockFaults[kind]
    const contenders = this.#contenders
    const [first, ...others] = hits === "system" ? contenders.living : contenders.select(on)
    if (first === undefined) return "the instance was not running"
    const targets = [first, ...others] as const
    if (hits !== "message" && kind !== "add-instance" && contenders.lacksStandbyFor(targets))
      return "no standby was ready"
    return prepare({ ...this.#context, contenders, sessions: this.#sessions, targets, request })
  }
}
