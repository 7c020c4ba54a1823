// Creates the kernel's memory and the few records in it that all threads use. The first thread does this once, and
// passes the result to the others.

import { sliceStates } from "../parts/loops.ts"
import { type KernelMemory, kernelBytesMax, newKernelMemory, pagesMax } from "./instance.ts"
import { Arena, PagedMemory } from "./memory.ts"
import { batchWords } from "./sizes.ts"

/** A round has at most so many batches for each thread. */
export const batchesPerThread = 64
/** With fingerprints, the list of rows also has places for the pages that were dropped. */
export const rowPagesMax = 2 ** 20

/** The memory of the kernel, and the addresses of the records that all threads use. */
export interface SharedKernel {
  readonly memory: KernelMemory
  /** The search leaves the kernel before it needs more. */
  readonly bytesMax: number
  /** `Store` of assembly/store.ts. */
  readonly states: number
  readonly batches: number
  /** By state of a round: a byte that is 1 where no step changes anything. */
  readonly ends: number
}

/** Undefined where the kernel cannot run, or may use no memory. */
export function newSharedKernel(threads: number, bytesMax: number = kernelBytesMax): SharedKernel | undefined {
  const shared = bytesMax > 0 ? newKernelMemory() : undefined
  if (shared === undefined) return undefined
  const memory = new PagedMemory(shared)
  // The lists of pages for the hash table, the rows and the links. In `Store`, the size of the table and a flag follow
  // them, both 0 at first.
  const lists = [pagesMax, rowPagesMax, pagesMax].map((pages) => memory.take(pages * 4))
  return {
    memory: shared,
    bytesMax: Math.min(bytesMax, kernelBytesMax),
    states: new Arena(memory).put([...lists, 0, 0]),
    batches: memory.take((threads * batchesPerThread + 1) * batchWords * 4),
    ends: memory.take(threads * sliceStates(threads)),
  }
}
