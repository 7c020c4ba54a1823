import { getHeapStatistics, setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"

/** The share of its limit from which a heap is nearly full: before a collection, and after one, or the next one comes too soon. */
const fullAt = { before: 0.85, after: 0.8 } as const

function isFullAt(share: number): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics()
  return used >= limit * share
}

/** Whether the heap of this thread is nearly full. Garbage counts. */
export const isNearlyFull = (): boolean => isFullAt(fullAt.before)

/** Collects the garbage of this thread, and returns whether its heap is still nearly full. */
export function collectGarbage(): boolean {
  // The flag takes effect only in a new context, so `gc` is fetched from one.
  setFlagsFromString("--expose-gc")
  const collect: unknown = runInNewContext("globalThis.gc")
  if (typeof collect === "function") {
    collect()
    // V8 frees the memory of typed arrays in other threads after a collection. The next one waits for them.
    collect()
  }
  return isFullAt(fullAt.after)
}
