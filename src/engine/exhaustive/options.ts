import type { Watch } from "../report.ts"
import type { Checkpoint } from "./checkpoint-header.ts"
import type { SharedMemory } from "./shared-memory.ts"

/** Options of `exhaustive`. */
export interface ExhaustiveOptions extends Partial<Watch> {
  /** The maximum states per path, including the initial one. Unlimited by default. With a limit, the best verdict is `holds-to-bound`. */
  readonly depth?: number
  /** The maximum number of distinct states to store. 100,000,000 by default. Beyond it, the verdict is `undecided`. */
  readonly maxStates?: number
  /** Continue after a violation, until every property is violated or every state was visited. False by default. */
  readonly all?: boolean
  /** Symmetry reduction: store only one of several equivalent states. False by default. Fails with USAGE where unsound. */
  readonly symmetry?: boolean
  /** Whether to check `afterHealing`, for every fair run from every state. True by default. */
  readonly healing?: boolean
  /**
   * Run the model's code everywhere, twice, compare it with the cached results, and test that declared symmetries hold.
   * Slow; meant for model authors. False by default. Fails with BAD_MODEL, naming the action or property.
   */
  readonly verify?: boolean
  /**
   * Compare a sample of states with plain execution. Fails with BAD_MODEL where code depends on more than the values in a state,
   * or a symmetry is wrong. True by default in the library.
   */
  readonly sample?: boolean
  /**
   * Returns how many bytes are still free. Called often; no limit by default. If fewer than `needed` are free, it should collect
   * garbage first, because the search then drops full states or ends.
   */
  readonly memoryLeft?: (needed: number) => number
  /**
   * Bytes that the kernel in WebAssembly may use: 4 GB by default, and at most. Beyond them, slower loops in TypeScript continue
   * the search with the same results. 0 disables the kernel.
   */
  readonly kernelBytes?: number
  /** Where to save the search periodically, and resume it from. Off by default. */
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
   * The other threads join once one level costs as much as this many states, and the search so far five times as much. Each
   * thread has to warm up, so joining earlier would slow down a short search. 0 by default.
   */
  readonly joinsAt?: number
  /** Return true to make the other threads join regardless of `joinsAt`, for example when a small search is taking long. */
  readonly isOverdue?: () => boolean
  /**
   * Starts the other threads. Each must call `joinSearch` with the same model and options, the properties with these names in
   * this order, the shared memory, and its number: 1, 2, …
   */
  start(memory: SharedMemory, properties: readonly string[]): void
}
