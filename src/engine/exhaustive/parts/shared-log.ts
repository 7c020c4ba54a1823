// An append-only list in shared memory, which threads use to tell each other of new values (shared-numbers.ts) and
// memoized results (shared-facts.ts). A writer stores the words first and the new length last, so readers need no lock.

import { growWords, refreshWords } from "./shared-words.ts"

/** The first words of a log hold its length and the lock for writing. */
const lengthAt = 0
const lockAt = 1
const firstAt = 2

/** An append-only list of numbers in shared memory. */
export interface SharedLog {
  /** Runs `work` while no other thread holds the lock. */
  exclusively<T>(work: () => T): T
  /** Adds words. Returns false where there is no room for them. Only one thread may call it at a time. */
  append(words: readonly number[]): boolean
  /** Words written so far. Call it before reading words that are new. */
  length(): number
  at(index: number): number
  list(from: number, count: number): number[]
}

/** `onWait` is called now and then while another thread holds the lock. It throws where that thread will never release it. */
export function openSharedLog(words: Int32Array, onWait: () => void = () => {}): SharedLog {
  let memory = words
  return {
    exclusively(work) {
      while (Atomics.compareExchange(memory, lockAt, 0, 1) !== 0) {
        onWait()
        // Sleeps while the lock is 1, for at most a millisecond.
        Atomics.wait(memory, lockAt, 1, 1)
      }
      try {
        return work()
      } finally {
        Atomics.store(memory, lockAt, 0)
        Atomics.notify(memory, lockAt, 1)
      }
    },
    append(more) {
      const length = Atomics.load(memory, lengthAt)
      const needed = firstAt + length + more.length
      const longer = needed <= memory.length ? memory : growWords(memory, needed)
      if (longer === undefined) return false
      memory = longer
      memory.set(more, firstAt + length)
      Atomics.store(memory, lengthAt, length + more.length)
      return true
    },
    length() {
      const length = Atomics.load(memory, lengthAt)
      if (firstAt + length > memory.length) memory = refreshWords(memory)
      return length
    },
    at: (index) => memory[firstAt + index] as number,
    list(from, count) {
      const words: number[] = []
      for (let at = 0; at < count; at += 1) words.push(memory[firstAt + from + at] as number)
      return words
    },
  }
}

/** A text as words: its length, then two UTF-16 units a word. */
export function encodeText(text: string): number[] {
  const words = [text.length]
  for (let at = 0; at < text.length; at += 2)
    words.push(text.charCodeAt(at) | ((at + 1 < text.length ? text.charCodeAt(at + 1) : 0) << 16))
  return words
}

/** Reads the text that begins at an index, and returns the index after it. */
export function decodeText(log: Pick<SharedLog, "at">, index: number): { readonly text: string; readonly end: number } {
  const length = log.at(index)
  let text = ""
  for (let at = 0; at < length; at += 1) {
    const word = log.at(index + 1 + (at >> 1))
    text += String.fromCharCode((at & 1 ? word >>> 16 : word) & 0xffff)
  }
  return { text, end: index + 1 + Math.ceil(length / 2) }
}
