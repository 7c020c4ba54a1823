import type { Fact, QueryMemo } from "../memo/query-memo.ts"
import { type SharedLog, sharedLog } from "./shared-log.ts"
import type { SharedNumbers } from "./shared-numbers.ts"

/**
 * Exchanges memoized answers between threads. Each thread writes what it learns to a log of its own and reads the logs
 * of the others.
 */
export function shareFacts(
  memos: readonly QueryMemo[],
  logs: readonly Int32Array[],
  me: number,
  numbers: SharedNumbers,
): { readonly catchUp: () => void } {
  const all = logs.map((memory) => sharedLog(memory))
  const read = all.map(() => 0)
  const ends = all.map(() => 0)
  const ours = all[me] as SharedLog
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
        const { memo, fact, end } = factAt(log, read[thread] as number)
        read[thread] = end
        memos[memo]?.learn(fact)
      }
    }
  }

  for (const [index, memo] of memos.entries()) {
    memo.channel = {
      publish: (fact) => {
        if (!isFull) isFull = !ours.append(wordsOf(index, fact))
      },
      receive,
    }
  }
  return {
    catchUp() {
      numbers.catchUp()
      receive()
    },
  }
}

function wordsOf(memo: number, { query, read, numbers, words }: Fact): number[] {
  const all = [memo, query, read.length]
  for (const position of read) all.push(position)
  for (const number of numbers) all.push(number)
  all.push(words.length)
  for (const word of words) all.push(word)
  return all
}

function factAt(log: SharedLog, index: number): { readonly memo: number; readonly fact: Fact; readonly end: number } {
  const count = log.at(index + 2)
  const wordsAt = index + 3 + 2 * count
  const size = log.at(wordsAt)
  return {
    memo: log.at(index),
    fact: {
      query: log.at(index + 1),
      read: log.list(index + 3, count),
      numbers: log.list(index + 3 + count, count),
      words: log.list(wordsAt + 1, size),
    },
    end: wordsAt + 1 + size,
  }
}
