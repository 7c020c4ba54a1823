// The sending side of the mailboxes in the TypeScript loops. A mailbox is a shared array from one thread to another.
// Each message in it is a successor: five words (`head` in parts/shared-board.ts), and then the packed row. A state's
// successors are sent all or not at all, so that a state that did not fit can be expanded in the next round.

import { type RowLayout, repack } from "./parts/row-layout.ts"
import { enlarge, head, type SharedBoard } from "./parts/shared-board.ts"

/** The mailboxes into which one thread writes, one for each receiver. */
export class Outbox {
  /** The mailbox of the last state, and where its packed row begins. */
  mailbox: Int32Array
  at = 0
  readonly #board: SharedBoard
  readonly #me: number
  readonly #boxes: Int32Array[]
  /** By receiver: the words in the mailbox. */
  readonly #filled: Int32Array
  readonly #marks: Int32Array

  constructor(board: SharedBoard, me: number) {
    const { threads, mailboxes, filled } = board
    this.#board = board
    this.#me = me
    this.#boxes = mailboxes.slice(me * threads, (me + 1) * threads)
    this.#filled = filled[me] as Int32Array
    this.#marks = new Int32Array(threads)
    this.mailbox = this.#boxes[0] as Int32Array
  }

  /**
   * Makes room for so many states in every mailbox. Returns false where one of them is so full that the round should end. Also
   * remembers how full they are, for `takeBack`.
   */
  hasRoomFor(states: number, { words }: RowLayout): boolean {
    const more = states * (head.words + words)
    for (let to = 0; to < this.#boxes.length; to += 1) {
      const filled = this.#filled[to] as number
      this.#marks[to] = filled
      if (filled > 0 && filled + more > this.#board.mailboxWords) return false
      if (filled + more > (this.#boxes[to] as Int32Array).length) this.#enlarge(to, filled + more)
    }
    return true
  }

  #enlarge(to: number, least: number): Int32Array {
    const longer = enlarge(this.#board.mailboxes, this.#me * this.#boxes.length + to, least)
    this.#boxes[to] = longer
    return longer
  }

  /** Removes everything that was written since the last call of `hasRoomFor`. */
  takeBack(): void {
    this.#filled.set(this.#marks)
  }

  /**
   * Writes the words before a row to the mailbox of the thread that owns it. The caller then writes the packed row at
   * `at`.
   */
  begin(parent: number, ordinal: number, action: number, low: number, high: number, words: number): void {
    const owner = ownerOf(high, this.#boxes.length)
    const mailbox = this.#boxes[owner] as Int32Array
    const to = this.#filled[owner] as number
    mailbox[to] = parent
    mailbox[to + 1] = ordinal
    mailbox[to + 2] = action
    mailbox[to + 3] = low
    mailbox[to + 4] = high
    this.mailbox = mailbox
    this.at = to + head.words
    this.#filled[owner] = to + head.words + words
  }

  /** Moves what was not read yet to the beginning of each mailbox. */
  compact(): void {
    for (const [to, mailbox] of this.#boxes.entries()) {
      const taken = this.#board.taken[to] as Int32Array
      const from = taken[this.#me] as number
      const filled = this.#filled[to] as number
      mailbox.copyWithin(0, from, filled)
      this.#filled[to] = filled - from
      taken[this.#me] = 0
    }
  }

  /** Converts the rows that were not read yet to another layout. */
  relayout(from: RowLayout, to: RowLayout): void {
    this.compact()
    const step = { from: head.words + from.words, to: head.words + to.words, head: head.words }
    for (const receiver of this.#boxes.keys()) {
      const filled = this.#filled[receiver] as number
      const count = filled / step.from
      const mailbox = this.#enlarge(receiver, count * step.to)
      repack(from, to, mailbox.slice(0, filled), mailbox, count, step)
      this.#filled[receiver] = count * step.to
    }
  }
}

/** The thread that owns the states with this hash. */
export function ownerOf(high: number, threads: number): number {
  return threads === 1 ? 0 : (high >>> 16) % threads
}
