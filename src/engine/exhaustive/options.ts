import type { Watch } from "../report.ts"
import type { Checkpoint } from "./checkpoint-header.ts"
import type { SharedMemory } from "./shared-memory.ts"

/** Options of `exhaustive`. */
export interface ExhaustiveOptions extends Partial<Watch> {
  /** States on a path, the initial one included. No limit by default. With a limit, the best verdict is `holds-to-bound`. */
  readonly depth?: number
  /** How many distinct states to remember at most. 100,000,000 by default. Beyond it, the verdict is `undecided`. */
  readonly maxStates?: number
  /** Go on after a violation, until every property is broken or every state was visited. False by default. */
  readonly all?: boolean
  /** Keep one of several states that are equal by the model's symmetry. False by default. Fails with USAGE where unsound. */
  readonly symmetry?: boolean
  /** Whether to judge `afterHealing`, for every fair run from every state. True by default. */
  readonly healing?: boolean
  /**
   * Run the model's code everywhere, twice, compare it with the remembered results, and test that declared symmetries hold.
   * Slow; meant for model authors. False by default. Fails with BAD_MODEL, naming the action or property.
   */
  readonly verify?: boolean
  /**
   * Returns how many bytes are still free. Called often; no limit by default. If fewer than `needed` are free, it should collect
   * garbage first, because the search then drops full states or ends.
   */
  readonly memoryLeft?: (needed: number) => number
  /**
   * Bytes that the kernel in WebAssembly may use: 4 GB by default, and at most. Beyond them, slower loops in TypeScript continue
   * the search with the same results. With 0, they make all of it.
   */
  readonly kernelBytes?: number
  /** Where to save the search now and then, and continue it from. Nowhere by default. */
  readonly checkpoint?: Checkpoint
  /** What else identifies the search in a checkpoint, besides the model's name and the properties: for example a configuration. */
  readonly of?: string
  /** Other threads that search together with the calling one, which is blocked until all are done. None by default. */
  readonly crew?: Crew
}

/** The threads of a search. The engine starts none itself, because only the caller knows how to build the model in each. */
export interface Crew {
  /** How many threads search, the calling one included: 2 or more. */
  readonly threads: number
  /**
   * The calling thread works alone until one level costs as much as so many states, and the search so far five times as much. Each
   * thread warms up by itself, so the others would only slow down a short search. 0 by default.
   */
  readonly joinsAt?: number
  /** Once this returns true, the others prepare and join whatever `joinsAt` says. Only a clock notices that few states take a long time. */
  readonly isOverdue?: () => boolean
  /**
   * Starts the other threads. Each must call `joinSearch` with the same model and options, the properties with these names in
   * this order, the shared memory, and its number: 1, 2, …
   */
  start(memory: SharedMemory, properties: readonly string[]): void
}
