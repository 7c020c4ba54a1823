import { describe, expect, test } from "vitest"
import { defaultZooKeeperBehaviour } from "../behaviour/index.ts"
import type { Vote } from "./state.ts"
import { beats } from "./vote.ts"

const vote = (leader: number, zxid = 10, epoch = 1): Vote => ({ leader, zxid, epoch })

describe("the order of votes", () => {
  test("a later epoch, then a later transaction, then a larger number", () => {
    expect(beats(vote(1, 5, 2), vote(3, 9, 1), defaultZooKeeperBehaviour)).toBe(true)
    expect(beats(vote(1, 9, 1), vote(3, 5, 1), defaultZooKeeperBehaviour)).toBe(true)
    expect(beats(vote(2), vote(1), defaultZooKeeperBehaviour)).toBe(true)
    expect(beats(vote(1), vote(1), defaultZooKeeperBehaviour)).toBe(false)
  })

  test("with ZOOKEEPER-1419, each of two votes can beat the other", () => {
    const was = { voteOrder: "numberOverEpoch" } as const
    expect([beats(vote(1, 5, 2), vote(3, 5, 1), was), beats(vote(3, 5, 1), vote(1, 5, 2), was)]).toEqual([true, true])
  })
})
