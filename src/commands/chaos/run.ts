import type { CaughtRequest, Moment, ServedCluster } from "../../serve/index.ts"
import { Clock } from "../../wire/clock.ts"
import { Injector } from "./injector.ts"
import { Fleet } from "./instances/fleet.ts"
import { type Item, Ledger } from "./ledger.ts"
import type { Setup } from "./options.ts"
import type { StoryEvent } from "./story.ts"
import { Traffic } from "./traffic.ts"
import type { FaultPlan } from "./types.ts"

export const tickSeconds = 0.1

/** An application that loops could tell without end. */
const eventsMax = 200_000

/** One application on one cluster under one plan. */
export class Run {
  readonly setup: Setup
  /** What has kept the run from reaching a verdict. */
  readonly errors: unknown[] = []
  readonly clock = new Clock((error) => this.fail(error))
  readonly cluster: ServedCluster
  readonly fleet: Fleet
  readonly injector: Injector
  readonly ledger: Ledger = new Ledger(this)
  readonly traffic: Traffic = new Traffic(this)
  readonly events: StoryEvent[] = []
  /** Whether nothing worse than graceful shutdowns and joins has happened. */
  isClean = true
  /** Whether all inputs are written. */
  isFed = false
  /** No more faults and inputs come. */
  isOver = false
  /** The first input that the committed offsets had not passed when the run was over. */
  uncommitted: Item | undefined

  constructor(setup: Setup, cluster: ServedCluster, plan: FaultPlan) {
    this.setup = setup
    this.cluster = cluster
    this.fleet = new Fleet(this)
    this.injector = new Injector(this, plan)
    cluster.watch((request, moment) => {
      try {
        this.#see(request, moment)
      } catch (error) {
        this.fail(error)
      }
    })
  }

  fail(error: unknown): void {
    if (this.errors.length === 0) this.errors.push(error)
  }

  tell(says: string, about: Omit<StoryEvent, "says"> = {}): void {
    if (this.events.length < eventsMax) this.events.push({ says, ...about })
  }

  /** Waits for a condition, and returns whether it holds. The time stretches if this thread is busy. */
  async until(holds: () => boolean, seconds = Number.POSITIVE_INFINITY): Promise<boolean> {
    for (let waited = 0; waited < seconds && !holds() && !this.setup.shouldStop?.(); waited += tickSeconds)
      await this.clock.sleep(1000 * tickSeconds)
    return holds()
  }

  #see(request: CaughtRequest, moment: Moment): void {
    const instance = this.fleet.senderOf(request)
    if (instance === undefined) return
    if (moment === "appended" || moment === "done") this.traffic.see(instance, request)
    if (instance.holds.size === 0) this.injector.see(instance, request, moment)
    if (moment === "received" || moment === "done") instance.holds.forEach(request.hold)
  }
}
