import type { FaultEventData, LifecycleEventData } from "./events.ts"
import type { EventRecorder } from "./recorder.ts"

/* Steps through the plan of one run. The caller decides when a fault is due, and the fault tables say what it does. */

/**
 * A run does not wait for a session or transaction timeout above this many seconds. It skips such a timeout only if the
 * user has named the fault, because so long an outage is rare, and sinks such as Flink's rely on that to resume a
 * transaction.
 */
export const timeoutSecondsMax = 300

/** A fault that is possible now. */
export interface PreparedFault {
  readonly message?: string | undefined
  readonly lanes: readonly string[]
  /** For how long it delays the application or cuts it off. */
  readonly seconds?: number | undefined
  /**
   * For a fault that may fail to take effect. It runs before the fault is recorded, and returns the cause if it has
   * failed.
   */
  attempt?(): Promise<string | undefined>
  /** Injects the fault, and resolves when the fault has been undone. */
  act?(): unknown
}

/** A row of a fault table. */
export interface FaultDefinition<Context> {
  readonly description: string
  /** Whether it strikes before its triggering request is handled, or when the response is ready. */
  readonly moment: "received" | "done"
  /** A string says why the fault is not possible now. */
  readonly prepare: (context: Context) => PreparedFault | string
}

interface InjectorContext<Fault> {
  readonly journal: Pick<EventRecorder<LifecycleEventData & FaultEventData<Fault>>, "add">
  fail(error: unknown): void
}

/** Carries out the faults of a plan in order, and records them. A fault can still be active when the next one comes. */
export class FaultInjector<Fault> {
  readonly #context: InjectorContext<Fault>
  readonly #plan: readonly Fault[]
  #position = 0
  #triggerCount = 0
  #activeCount = 0
  #isAttempting = false
  #isClosed = false

  constructor(context: InjectorContext<Fault>, plan: readonly Fault[]) {
    this.#context = context
    this.#plan = plan
  }

  /** Undefined until it is known whether the previous fault has taken effect. */
  get next(): Fault | undefined {
    return this.#isClosed || this.#isAttempting ? undefined : this.#plan[this.#position]
  }

  /** The number of faults that were injected or skipped. */
  get position(): number {
    return this.#position
  }

  get hasActiveFault(): boolean {
    return this.#activeCount > 0
  }

  /** Counts one occurrence of the next fault's trigger, and returns how many there have been. */
  countTrigger(): number {
    this.#triggerCount += 1
    return this.#triggerCount
  }

  /** Injects the next fault. */
  inject(prepared: PreparedFault): void {
    const fault = this.#advance()
    if (fault) this.#carryOut(fault, prepared).catch(this.#context.fail)
  }

  skip(cause: string): void {
    const fault = this.#advance()
    if (fault) this.#context.journal.add("skip", { fault, cause })
  }

  /** No further fault begins. */
  close(): void {
    this.#isClosed = true
  }

  #advance(): Fault | undefined {
    const fault = this.next
    if (fault === undefined) return undefined
    this.#triggerCount = 0
    this.#position += 1
    return fault
  }

  async #carryOut(fault: Fault, { attempt, act, ...shown }: PreparedFault): Promise<void> {
    const { journal } = this.#context
    this.#activeCount += 1
    this.#isAttempting = true
    // Without an attempt, nothing is awaited, so `act` still finds its request unhandled.
    const cause = attempt && (await attempt())
    this.#isAttempting = false
    if (cause === undefined) {
      const of = journal.add("fault", { fault, ...shown })
      await act?.()
      journal.add("recovery", { of })
    } else journal.add("skip", { fault, cause })
    this.#activeCount -= 1
  }
}
