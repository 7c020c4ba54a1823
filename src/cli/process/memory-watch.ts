import type { Io } from "../io.ts"
import { collectGarbage, isNearlyFull } from "./heap.ts"
import { machineMemory } from "./machine-memory.ts"

/** The share of the machine's memory that may be used. Beyond it the machine swaps. */
const fullAt = 0.85
/** Bytes that stay free in any case, because other threads can take them between two measurements. */
const reserve = 128 * 1024 ** 2
/** Seconds between two measurements, which cost some time, and between two collections, which cost a lot. */
const measureEvery = 0.02
const collectEvery = 2
/** From this share of the limit on, garbage is collected to find out how much memory is really used. */
const collectAt = 0.9
/**
 * If more than this share of the limit is still needed after a collection, the next one would come too soon. So memory
 * counts as full.
 */
const spareFrom = 0.95

/**
 * Measures the memory of the process, as the operating system sees it, and gives the limit. Where less than `needed` is
 * left, garbage is collected first. A nearly full JavaScript heap counts as infinite use, so that a search stops before
 * V8 aborts it.
 */
export function newMemoryWatch(now: () => number): Io["memory"] {
  const memory = machineMemory()
  // On a very small machine the reserve would leave too little, so the limit is at least half of the memory.
  const limit = Math.max(Math.min(memory * fullAt, memory - reserve), memory / 2)
  let used = 0
  let measuredAt = Number.NEGATIVE_INFINITY
  let collectedAt = Number.NEGATIVE_INFINITY

  function measure(isHeapFull: boolean): void {
    used = isHeapFull ? Number.POSITIVE_INFINITY : process.memoryUsage.rss()
    measuredAt = now()
  }

  return (most = limit, needed = 0) => {
    const wanted = Math.min(limit, most)
    if (now() - measuredAt >= measureEvery) measure(isNearlyFull())
    const isShort = used + needed >= wanted
    if (isShort || (used >= wanted * collectAt && now() - collectedAt >= collectEvery)) {
      measure(collectGarbage())
      collectedAt = now()
    }
    const isFull = isShort && used + needed >= wanted * spareFrom
    return { used: isFull ? Math.max(used, wanted) : used, limit: wanted }
  }
}
