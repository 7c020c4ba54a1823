// Lets the threads of a search share their memos, so that the model's code need not run in each of them for the same
// input. A fact is one memoized result, with the components and values that it was computed from.

import type { MemoFact, QueryMemo } from "../../memo/query-memo.ts"
import { openSharedLog, type SharedLog } from "./shared-log.ts"
import type { SharedNumbers } from "./shared-numbers.ts"

export interface SharedFacts {
  /** Begins to publish, with the answers that are known so far. Further calls do nothing. */
  open(): void
  /** Reads the values and answers that other threads have published. */
  catchUp(): void
}

/**
 * Exchanges memoized answers between threads. Each thread writes what it learns to a log of its own and reads the logs
 * of the others. Copying takes time, but without it the threads have many more cache misses. If a log cannot grow, the other
 * threads find its answers themselves.
 */
export function shareFacts(
  memos: readonly QueryMemo[],
  logs: readonly Int32Array[],
  me: number,
  numbers: SharedNumbers,
): SharedFacts {
  const all = logs.map((memory) => openSharedLog(memory))
  const read = all.map(() => 0)
  const ends = all.map(() => 0)
  const ours = all[me] as SharedLog
  let isOpen = false
  let isFull = false

  /** Facts refer to numbers of values, so the numbers are read first. */
  function receive(): void {
    let isNews = false
    for (let thread = 0; thread < all.length; thread += 1) {
      ends[thread] = thread === me ? 0 : (all[thread] as SharedLog).length()
      if ((ends[thread] as number) > (read[thread] as number)) isNews = true
    }
    if (!isNews) return
    numbers.catchUp()
    for (const [thread, log] of all.entries()) {
      while ((read[thread] as number) < (ends[thread] as number)) {
        const { memo, fact, end } = decodeFact(log, read[thread] as number)
        read[thread] = end
        memos[memo]?.learn(fact)
      }
    }
  }

  function publish(memo: number, fact: MemoFact): void {
    if (!isFull) isFull = !ours.append(encodeFact(memo, fact))
  }

  return {
    open() {
      if (isOpen) return
      isOpen = true
      for (const [index, memo] of memos.entries()) memo.connect({ publish: (fact) => publish(index, fact), receive })
    },
    catchUp() {
      numbers.catchUp()
      receive()
    },
  }
}

/** Each list of a fact begins with its length. */
function encodeFact(memo: number, { query, read, numbers, listed, words }: MemoFact): number[] {
  const all = [memo, query]
  for (const list of [read, numbers, listed, words]) {
    all.push(list.length)
    for (const word of list) all.push(word)
  }
  return all
}

function decodeFact(
  log: SharedLog,
  index: number,
): { readonly memo: number; readonly fact: MemoFact; readonly end: number } {
  let end = index + 2
  const list = (): readonly number[] => {
    const words = log.list(end + 1, log.at(end))
    end += 1 + words.length
    return words
  }
  const fact = { query: log.at(index + 1), read: list(), numbers: list(), listed: list(), words: list() }
  return { memo: log.at(index), fact, end }
}
