// Brings stored states to the first thread, which needs them to save a search or to check liveness. In the TypeScript
// loops they are spread over all threads, so each thread copies its share of a range of numbers into a mailbox.

import type { RowLayout } from "./row-layout.ts"
import { enlarge, type SharedBoard, updateMailboxes } from "./shared-board.ts"
import type { StateNumbers } from "./state-numbers.ts"
import type { StateStore } from "./store.ts"

/** A state that a thread sent to the first one. */
export interface SentState {
  readonly global: number
  readonly parent: number
  readonly ordinal: number
  /** Its packed row begins at `at`. */
  readonly words: Int32Array
  readonly at: number
}

/** Words before the packed row of a state that is sent: its number, its parent's, and the ordinal. */
const sentHead = 3

/** How many states are sent at a time. */
export const statesAtOnce = ({ mailboxWords }: SharedBoard, { words }: RowLayout): number =>
  Math.max(1, Math.floor(mailboxWords / (sentHead + words)))

/** Writes a thread's states whose numbers lie between two into its mailbox for the first thread. */
export function sendStates(
  board: SharedBoard,
  me: number,
  store: StateStore,
  stateNumbers: StateNumbers,
  first: number,
  end: number,
): void {
  const from = stateNumbers.from(first)
  const to = stateNumbers.from(end)
  const mailbox = enlarge(board.mailboxes, me * board.threads, (to - from) * (sentHead + store.layout.words))
  let at = 0
  for (let index = from; index < to; index += 1) {
    const global = stateNumbers.globalOf(index)
    mailbox[at] = global
    mailbox[at + 1] = store.parentOf(index)
    mailbox[at + 2] = store.ordinalOf(index)
    store.copyRow(index, mailbox, at + sentHead)
    at += sentHead + store.layout.words
  }
  ;(board.filled[me] as Int32Array)[0] = at
}

/** In the first thread: reads the states that all threads have sent, in the order of their numbers. */
export function* receiveStates(
  board: SharedBoard,
  { words: rowWords }: RowLayout,
  first: number,
  end: number,
): Iterable<SentState> {
  updateMailboxes(board, 0)
  const { threads, mailboxes, filled } = board
  const taken = board.taken[0] as Int32Array
  const senders = Array.from({ length: threads }, (_, sender) => sender)
  const filledBy = (sender: number) => (filled[sender] as Int32Array)[0] as number
  const isNext = (sender: number, global: number) => {
    const at = taken[sender] as number
    return at < filledBy(sender) && (mailboxes[sender * threads] as Int32Array)[at] === global
  }
  try {
    for (let global = first; global < end; global += 1) {
      const from = senders.find((sender) => isNext(sender, global)) as number
      const at = taken[from] as number
      const words = mailboxes[from * threads] as Int32Array
      taken[from] = at + sentHead + rowWords
      yield { global, parent: words[at + 1] as number, ordinal: words[at + 2] as number, words, at: at + sentHead }
    }
  } finally {
    for (const sender of senders) taken[sender] = filledBy(sender)
  }
}
