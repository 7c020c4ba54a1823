// Allocates everything that the threads of a search share. The first thread creates it, the caller passes it to the
// worker threads, and each of them builds its own view of the same buffers with `attachBoard`.

import { QuorateError } from "../../support/errors.ts"
import type { ChoiceBounds } from "../memo/choice-ranges.ts"
import type { Splits } from "../splits/split.ts"
import { newSharedKernel, type SharedKernel } from "./kernel/shared-kernel.ts"
import { newBarrierMemory, type ThreadBarrier } from "./parts/shared-barrier.ts"
import {
  allocateBoard,
  type BoardSizes,
  initialiseBoard,
  type SharedBoard,
  type WordAllocator,
} from "./parts/shared-board.ts"
import { newSharedWords, viewWords } from "./parts/shared-words.ts"

/** The shared memory of a search, as the caller passes it to each thread. */
export interface SharedMemory {
  readonly sizes: BoardSizes
  /** The names of the actions, in the order in which all threads must number them. */
  readonly actions: readonly string[]
  /** How the state splits into components, which must be the same in all threads. */
  readonly splits?: Splits | undefined
  readonly choiceBounds?: ChoiceBounds | undefined
  /** The buffers of the board, in the order in which `allocateBoard` allocates them. */
  readonly rooms: readonly SharedArrayBuffer[]
  /** Absent where the search runs without the kernel. */
  readonly kernel?: SharedKernel | undefined
  /** The log of components and values. */
  readonly numbers: SharedArrayBuffer
  /** By thread: the log of its memoized answers. */
  readonly facts: readonly SharedArrayBuffer[]
  /** Where the threads wait for each other. */
  readonly meeting: SharedArrayBuffer
  /** The errors of threads that failed. */
  readonly failure: SharedArrayBuffer
}

/** Words of a log at the start, and at most. */
const firstLogWords = 2 ** 14
const numbersWords = 2 ** 28
const factsWords = 2 ** 25

/** Fails with MEMORY where there is too little for so many threads. */
export function newSharedMemory(
  sizes: BoardSizes,
  kernelBytes?: number,
  actions: readonly string[] = [],
): SharedMemory {
  const rooms: SharedArrayBuffer[] = []
  const bufferOf = (first: number, most?: number) => newSharedWords(first, most).buffer as SharedArrayBuffer
  const room: WordAllocator = (first, most) => {
    const buffer = bufferOf(first, most)
    rooms.push(buffer)
    return viewWords(buffer)
  }
  try {
    initialiseBoard(allocateBoard(sizes, room, { isStopping: () => false, waitForAll: () => {} }))
    return {
      sizes,
      actions,
      rooms,
      numbers: bufferOf(firstLogWords, numbersWords),
      facts: Array.from({ length: sizes.threads }, () => bufferOf(firstLogWords, factsWords)),
      ...newBarrierMemory(sizes.threads),
      kernel: newSharedKernel(sizes.threads, kernelBytes),
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw new QuorateError("MEMORY", `there is too little memory for ${sizes.threads} threads. Use fewer threads`, {
      cause: error,
    })
  }
}

/** The board for one of the threads. */
export function attachBoard({ sizes, rooms }: SharedMemory, barrier: ThreadBarrier): SharedBoard {
  let next = 0
  return allocateBoard(sizes, () => viewWords(rooms[next++] as SharedArrayBuffer), barrier)
}
