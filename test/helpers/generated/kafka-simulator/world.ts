import { newRandom, type SeededRandom } from "../../../../src/support/seeded-random.ts"
import type { Fault, Surprise } from "./names.ts"

/** A client, or work of the server. It yields how long it waits. */
export type Task<T = void> = Generator<number, T>

/** The time, the chance and the tasks of one run. */
export class World {
  /** The surprises that have happened in this run. */
  readonly surprises = new Set<Surprise>()
  /** From then on every request is answered, and no answer is old. */
  isHealed = false
  private readonly random: SeededRandom
  private readonly fault: Fault | undefined
  private readonly waiting: { readonly until: number; readonly task: Task<unknown> }[] = []
  private now = 0

  constructor(seed: number, fault: Fault | undefined) {
    this.random = newRandom(seed)
    this.fault = fault
  }

  below(limit: number): number {
    return this.random.below(limit)
  }

  chance(percent: number): boolean {
    return this.below(100) < percent
  }

  pick<T>(some: readonly T[]): T {
    return some[this.below(some.length)] as T
  }

  /** Mostly short, and now and then longer than a whole transaction. */
  delay(): number {
    return 1 + this.below(this.chance(6) ? 150 : 6)
  }

  /** Whether something goes wrong that a correct Kafka must survive. */
  suffers(percent: number): boolean {
    return !this.isHealed && this.chance(percent)
  }

  /** Whether this is the wrong server of that name, and its bug triggers now. */
  errs(fault: Fault, percent = 100): boolean {
    return this.fault === fault && this.chance(percent)
  }

  note(surprise: Surprise, hasHappened = true): void {
    if (hasHappened) this.surprises.add(surprise)
  }

  start(task: Task<unknown>, delay = 0): void {
    const until = this.now + delay
    this.waiting.splice(this.waiting.findLastIndex((one) => one.until <= until) + 1, 0, { until, task })
  }

  /** Runs until every task has ended, the late requests and markers too. */
  run(): void {
    for (let next = this.waiting.shift(); next !== undefined; next = this.waiting.shift()) {
      this.now = next.until
      const step = next.task.next()
      if (!step.done) this.start(next.task, step.value)
    }
  }
}

/** Runs tasks beside each other, and waits for all of them. */
export function* together<T>(world: World, tasks: readonly Task<T>[]): Task<T[]> {
  const results: T[] = []
  function* finish(task: Task<T>): Task {
    results.push(yield* task)
  }
  for (const task of tasks) world.start(finish(task))
  while (results.length < tasks.length) yield 2
  return results
}
