import { totalmem } from "node:os"

/**
 * Bytes of memory that this process may use. In a container `os.totalmem()` gives the memory of the host, so the limit of the
 * container counts where there is one. Where there is none, Node gives 0 or more than any machine has, and old versions undefined.
 */
export function machineMemory(): number {
  const limit = process.constrainedMemory()
  return limit > 0 ? Math.min(limit, totalmem()) : totalmem()
}

const megabytes = (bytes: number): number => Math.floor(bytes / 1024 ** 2)

/** The heap limit of the thread that runs a command. Node's own limit is made for servers; a check may have more. */
export const heapMegabytes = (): number => megabytes(machineMemory() * 0.75)

/**
 * The heap limit of each other thread of a search. All threads remember about the same, so each gets an equal share.
 * Only the first one may use more, because it checks the liveness properties alone.
 */
export const helperHeapMegabytes = (threads: number): number =>
  Math.max(megabytes((machineMemory() * 0.75) / threads), 64)

/** Printed where memory ran out so suddenly that there is no report. */
export const memoryRanOut =
  "undecided: memory ran out; try smaller sizes, or a limit with --max-states, --depth or --max-memory"
