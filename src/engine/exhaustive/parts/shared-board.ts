// The board: the arrays through which the threads of a search exchange commands, counts and findings, and in the
// TypeScript loops also states. A search with one thread has a board too, so that the rest of the code is the same.

import { QuorateError } from "../../../support/errors.ts"
import type { ThreadBarrier } from "./shared-barrier.ts"
import { growWords, newSharedWords, refreshWords } from "./shared-words.ts"

/**
 * The words before a packed row in a mailbox: the parent's number, the ordinal (the index of the transition among those
 * of its parent), the action, and two hashes of the row.
 */
export const head = { parent: 0, ordinal: 1, action: 2, low: 3, high: 4, words: 5 } as const

/** The word of the ordinal also holds the number of states that the row represents, in its upper bits. */
export const ordinalBits = 16
export const ordinalMask = 2 ** ordinalBits - 1

/** Larger than the number of any state. */
export const noState = 2 ** 31 - 1

/** Words that the mailboxes of one thread may hold together when a round ends, and words that one of them may hold. */
const outboxWords = 2 ** 22
const mailboxWordsMax = 2 ** 20
/** Words of a mailbox at the start, and at most. Only a state with very many transitions needs so many. */
const firstWords = 2 ** 12
const lastWords = 2 ** 21

/**
 * The memory that the threads of a search share. Without the kernel, each thread owns the states whose hash falls to it.
 * The threads work in rounds. First each thread expands some of its states and writes every successor to the mailbox of the thread that
 * owns it. Then each thread reads its mailboxes in the order in which a single thread would have found those states. So
 * state numbers and traces do not depend on the number of threads.
 */
export interface SharedBoard extends Pick<ThreadBarrier, "waitForAll" | "isStopping"> {
  readonly threads: number
  /** True in the first thread while it works alone. It waits for nobody then, and the others sleep until its next command. */
  isAlone: boolean
  /** By sender and receiver: `sender * threads + receiver`. The sender can make them longer. */
  readonly mailboxes: Int32Array[]
  /** A thread ends its part of a round before it has so many words in one mailbox. */
  readonly mailboxWords: number
  /**
   * By sender, then by receiver: the words that are in the mailbox. Each sender has memory of its own here, since it
   * writes to it for every state that it sends.
   */
  readonly filled: readonly Int32Array[]
  /** By receiver, then by sender: the words that the receiver has read. */
  readonly taken: readonly Int32Array[]
  /**
   * By thread: the parent and the ordinal of each state that was new in the last round. Empty where there is only one
   * thread.
   */
  readonly fresh: Int32Array[]
  /** By thread, then by the fields of `reportFields`. */
  readonly reports: Int32Array
  /**
   * By thread, then by property: the parent and the ordinal of the transition that first violated the property or reached
   * the goal.
   */
  readonly findings: Int32Array
  /** By thread: how often each action was taken, then the sums of `sumFields`. */
  readonly counts: readonly Float64Array[]
  /** The command of the first thread with its parameters, and the answer to it. */
  readonly command: Int32Array
}

/** Figures that each thread reports to the others. */
export const reportFields = {
  /** This thread has expanded all its states before this number. */
  expandedTo: 0,
  /** 1 where a value has a number that does not fit into the bits of its component. */
  needsBits: 1,
  /** New states in the last round. */
  newStates: 2,
  /** All states that this thread owns. */
  states: 3,
  /** Memory for the states and for what was memoized. */
  kilobytes: 4,
  /** When the depth limit is reached: 1 where some state has a transition. */
  canGoOn: 5,
  /** The most transitions that one state has. */
  maxOutDegree: 6,
  /** How often the model's own code ran to find transitions. */
  evaluations: 7,
  /** How many rows were looked up to find transitions. */
  lookUps: 8,
  /** 1 where the heap of the thread is nearly full. */
  isHeapFull: 9,
  words: 10,
} as const

/** Sums that follow the counts of the actions in `counts`. */
export const sumFields = {
  /** The states that the rows represent. With symmetry there are more states than rows. */
  represented: 0,
  /** States in which no step changes anything. */
  ends: 1,
  words: 2,
} as const

/** The figures that determine how much memory a board needs. */
export interface BoardSizes {
  readonly threads: number
  readonly properties: number
  readonly actions: number
  /** See `mailboxWords` of the board. By default, it depends on the number of threads. */
  readonly mailboxWords?: number
}

/** Provides words for a board: so many at the start, and at most. */
export type WordAllocator = (first: number, most?: number) => Int32Array

/** A board for a search with one thread. */
export function newBoard(sizes: Omit<BoardSizes, "threads">, shouldStop: () => boolean): SharedBoard {
  let stops = false
  const isStopping = (): boolean => {
    stops ||= shouldStop()
    return stops
  }
  return initialiseBoard(allocateBoard({ ...sizes, threads: 1 }, newSharedWords, { isStopping, waitForAll: () => {} }))
}

export function initialiseBoard(board: SharedBoard): SharedBoard {
  board.findings.fill(noState)
  // The search takes the least `expandedTo` of all threads. Threads that have not joined yet must not count.
  for (let thread = 1; thread < board.threads; thread += 1)
    board.reports[thread * reportFields.words + reportFields.expandedTo] = noState
  return board
}

export function allocateBoard(
  {
    threads,
    properties,
    actions,
    mailboxWords = Math.min(mailboxWordsMax, Math.floor(outboxWords / threads)),
  }: BoardSizes,
  allocate: WordAllocator,
  { waitForAll, isStopping }: Pick<ThreadBarrier, "waitForAll" | "isStopping">,
): SharedBoard {
  const list = (count: number, first: number, most?: number) =>
    Array.from({ length: count }, () => allocate(first, most))
  // Two words for each state that the mailboxes from all threads can hold. A state takes at least `head.words` there.
  const freshWords = Math.ceil(lastWords / head.words) * 2 * threads
  const board: SharedBoard = {
    threads,
    isAlone: false,
    mailboxes: list(threads * threads, firstWords, lastWords),
    mailboxWords,
    filled: list(threads, threads),
    taken: list(threads, threads),
    fresh: threads === 1 ? [] : list(threads, firstWords, freshWords),
    reports: allocate(threads * reportFields.words),
    findings: allocate(threads * Math.max(properties, 1) * 2),
    counts: Array.from({ length: threads }, () => new Float64Array(allocate((actions + sumFields.words) * 2).buffer)),
    command: allocate(64),
    waitForAll: () => {
      if (!board.isAlone) waitForAll()
    },
    isStopping,
  }
  return board
}

/** Makes sure that an element of `mailboxes` or `fresh` has so many words. Only the thread that writes to it may call this. */
export function enlarge(lists: Int32Array[], at: number, least: number): Int32Array {
  const longer = growWords(lists[at] as Int32Array, least)
  if (longer === undefined)
    throw new QuorateError("MEMORY", "there is no memory for the states that are sent between threads")
  lists[at] = longer
  return longer
}

/** Finds the words that other threads have added to the mailboxes for this thread. */
export function updateMailboxes({ threads, mailboxes }: SharedBoard, me: number): void {
  for (let at = me; at < mailboxes.length; at += threads) mailboxes[at] = refreshWords(mailboxes[at] as Int32Array)
}

/** How many threads take part in the next round. */
export const workingThreads = ({ isAlone, threads }: SharedBoard): number => (isAlone ? 1 : threads)

/** The sum over all threads of the count at this index. */
export const sumCounts = ({ counts }: SharedBoard, at: number): number =>
  counts.reduce((sum, some) => sum + (some[at] as number), 0)

type ReportField = Exclude<keyof typeof reportFields, "words">

const reported = ({ threads, reports }: SharedBoard, what: ReportField): readonly number[] =>
  Array.from({ length: threads }, (_, thread) => reports[thread * reportFields.words + reportFields[what]] as number)

/** The sum, the minimum and the maximum of what the threads reported. */
export const sumReported = (board: SharedBoard, what: ReportField): number =>
  reported(board, what).reduce((sum, number) => sum + number, 0)
export const minReported = (board: SharedBoard, what: ReportField): number => Math.min(...reported(board, what))
export const maxReported = (board: SharedBoard, what: ReportField): number => Math.max(...reported(board, what))
