// Splits the runs of a seed into shards, and reads their results back. A tally has the counts of a range of runs.

import { QuorateError } from "../../../support/errors.ts"
import type { RunRange, RunTally } from "../../report.ts"

/**
 * Returns a tally of the first runs of a range, or undefined if the caller has to make the first run itself. `made` counts the runs
 * since the start, or since the last shrinking.
 */
export type TallySource = (range: RunRange, made: number) => RunTally | undefined

/** One of `count` equal parts of the runs. `index` counts from 1. */
export interface Shard {
  readonly index: number
  readonly count: number
}

/** The runs of a shard. */
export function computeShardRange({ index, count }: Shard, runs: number): RunRange {
  if (![index, count, runs].every(Number.isSafeInteger) || index < 1 || index > count)
    throw new QuorateError("USAGE", `shard ${index}/${count}: expected a part such as 3/16 of a finite number of runs`)
  if (count > runs)
    throw new QuorateError("USAGE", `shard ${index}/${count}: expected at least ${count} runs, found ${runs}`)
  const endOf = (part: number): number => Number((BigInt(runs) * BigInt(part)) / BigInt(count))
  return { from: endOf(index - 1), to: endOf(index) }
}

/** Reads the tallies of shards one by one, so that only one of them has to be in memory. */
export function readTalliesInOrder(tallies: Iterable<RunTally>): TallySource {
  const iterator = tallies[Symbol.iterator]()
  return ({ from, to }) => {
    const next = iterator.next()
    if (next.done !== true && next.value.from === from && next.value.to <= to) return next.value
    const found = next.done === true ? "none" : `runs ${next.value.from} to ${next.value.to - 1}`
    throw new QuorateError("USAGE", `option tallies: expected the shard that begins with run ${from}, found ${found}`)
  }
}
