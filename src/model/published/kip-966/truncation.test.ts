import { expect, test } from "vitest"
import { blankMetadata } from "./replica.ts"
import { endOfEpoch, truncateLog } from "./truncation.ts"

/** A replica with records of these epochs, in leader epoch 4. */
const replica = (...epochs: number[]) => ({
  log: epochs.map((epoch, index) => ({ epoch, offset: index + 1, value: "A" })),
  metadata: { ...blankMetadata, leaderEpoch: 4 },
})

test("an epoch ends where a later one begins", () => {
  const log = replica(1, 1, 3)
  const ends = [0, 1, 2, 3, 4].map((epoch) => endOfEpoch(log, epoch, "leader"))
  expect(ends).toEqual([
    { epoch: 0, offset: 1 },
    { epoch: 1, offset: 3 },
    { epoch: 1, offset: 3 },
    { epoch: 3, offset: 4 },
    { epoch: 4, offset: 4 },
  ])
  expect(endOfEpoch(replica(), 2, "follower")).toEqual({ epoch: 2, offset: 1 })
})

test("a follower keeps what its leader has too", () => {
  const kept = (epoch: number, offset: number) => truncateLog(replica(1, 1, 3), { epoch, offset }).length
  expect(kept(1, 2)).toBe(1)
  expect(kept(1, 3)).toBe(2)
  expect(kept(2, 3)).toBe(2)
})
