import { describe, expect, test } from "vitest"
import type { EpochEndOffset } from "../messages.ts"
import type { EpochStart } from "../state.ts"
import { endOffsetForEpoch, epochsBefore, epochsFrom, epochsWith, findTruncationPoint } from "./leader-epochs.ts"

type Pair = readonly [epoch: number, startOffset: number]

const starts = (...pairs: readonly Pair[]): EpochStart[] =>
  pairs.map(([epoch, startOffset]) => ({ epoch, startOffset }))

describe("where an epoch ends in a log", () => {
  const epochs = starts([1, 0], [3, 4], [5, 6])

  test("the latest epoch ends at the log end", () => {
    expect(endOffsetForEpoch(epochs, 9, 5)).toEqual({ epoch: 5, endOffset: 9 })
  })

  test("an earlier epoch ends where the next one starts", () => {
    expect(endOffsetForEpoch(epochs, 9, 3)).toEqual({ epoch: 3, endOffset: 6 })
    expect(endOffsetForEpoch(epochs, 9, 1)).toEqual({ epoch: 1, endOffset: 4 })
  })

  test("for an unknown epoch, the answer is about the largest one below it", () => {
    expect(endOffsetForEpoch(epochs, 9, 4)).toEqual({ epoch: 3, endOffset: 6 })
    expect(endOffsetForEpoch(epochs, 9, 2)).toEqual({ epoch: 1, endOffset: 4 })
  })

  test("an epoch below all known ones ends where the first known one starts", () => {
    expect(endOffsetForEpoch(epochs, 9, 0)).toEqual({ epoch: 0, endOffset: 0 })
    expect(endOffsetForEpoch(starts([5, 6]), 9, 2)).toEqual({ epoch: 2, endOffset: 6 })
  })

  test("for an epoch above all known ones, and in a log without epochs, there is no answer", () => {
    expect(endOffsetForEpoch(epochs, 9, 6)).toBeNull()
    expect(endOffsetForEpoch([], 0, 0)).toBeNull()
  })
})

describe("the epochs of a log", () => {
  test("truncation removes epochs that start at the new end or after it", () => {
    expect(epochsBefore(starts([1, 0], [3, 4], [5, 6]), 6)).toEqual(starts([1, 0], [3, 4]))
    expect(epochsBefore(starts([1, 0], [3, 4]), 0)).toEqual([])
  })

  test("an epoch that continues is listed once", () => {
    expect(epochsWith(starts([1, 0]), 1, 5)).toEqual(starts([1, 0]))
  })

  test("an epoch without records is replaced by the next one that starts at its offset", () => {
    expect(epochsWith(starts([1, 0], [2, 3]), 4, 3)).toEqual(starts([1, 0], [4, 3]))
  })

  test("an older epoch replaces later ones", () => {
    expect(epochsWith(starts([1, 0], [5, 3]), 4, 4)).toEqual(starts([1, 0], [4, 4]))
  })
})

describe("where a follower truncates", () => {
  const follower = (logEnd: number, ...pairs: readonly Pair[]) => ({ epochs: starts(...pairs), logEnd })
  const truncation = ({ epochs, logEnd }: ReturnType<typeof follower>, leader: EpochEndOffset) =>
    findTruncationPoint({ end: endOffsetForEpoch(epochs, logEnd, leader.epoch), logEnd }, leader)

  test("KIP-101, scenario 1: a follower with an outdated high watermark keeps the records that its leader has", () => {
    expect(truncation(follower(2, [0, 0]), { epoch: 0, endOffset: 2 })).toEqual({ offset: 2, complete: true })
  })

  test("KIP-101, scenario 2: of two records at one offset, the one of the earlier epoch is removed", () => {
    const leader = endOffsetForEpoch(starts([0, 0], [1, 1]), 2, 0)
    expect(leader).toEqual({ epoch: 0, endOffset: 1 })
    expect(truncation(follower(2, [0, 0]), leader ?? { epoch: 0, endOffset: 0 })).toEqual({
      offset: 1,
      complete: true,
    })
  })

  test("KIP-279: if the follower has never seen the leader's epoch, it removes its own later epochs and asks again", () => {
    const own = follower(30, [1, 0], [3, 20])
    const leader = endOffsetForEpoch(starts([1, 0], [2, 10], [4, 25]), 40, 3)
    expect(leader).toEqual({ epoch: 2, endOffset: 25 })
    const first = truncation(own, leader ?? { epoch: 0, endOffset: 0 })
    expect(first).toEqual({ offset: 20, complete: false })
    const again = endOffsetForEpoch(starts([1, 0], [2, 10], [4, 25]), 40, 1)
    expect(again).toEqual({ epoch: 1, endOffset: 10 })
    expect(truncation(follower(20, [1, 0]), again ?? { epoch: 0, endOffset: 0 })).toEqual({
      offset: 10,
      complete: true,
    })
  })

  test("if the leader has only later epochs, the follower keeps nothing after their start", () => {
    const leader = endOffsetForEpoch(starts([5, 0]), 3, 2)
    expect(truncation(follower(4, [2, 0]), leader ?? { epoch: 0, endOffset: 9 })).toEqual({
      offset: 0,
      complete: true,
    })
  })

  test("a follower without epochs truncates to the leader's end, if its log is longer", () => {
    expect(truncation(follower(0), { epoch: 3, endOffset: 4 })).toEqual({ offset: 0, complete: true })
  })

  test("it never truncates beyond its own end", () => {
    expect(truncation(follower(3, [1, 0]), { epoch: 1, endOffset: 7 })).toEqual({ offset: 3, complete: true })
  })
})

describe("the epochs of a log after its start has moved", () => {
  const epochs = starts([1, 0], [3, 4], [5, 6])

  test("start with the epoch of its first record", () => {
    expect(epochsFrom(epochs, 5)).toEqual(starts([3, 5], [5, 6]))
    expect(epochsFrom(epochs, 4)).toEqual(starts([3, 4], [5, 6]))
  })

  test("are only the latest one if the log starts after all its records", () => {
    expect(epochsFrom(epochs, 8)).toEqual(starts([5, 8]))
  })

  test("stay the same if none started earlier", () => {
    expect(epochsFrom(epochs, 0)).toEqual(epochs)
    expect(epochsFrom(starts([5, 6]), 4)).toEqual(starts([5, 6]))
    expect(epochsFrom([], 4)).toEqual([])
  })
})
