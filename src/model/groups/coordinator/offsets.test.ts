import { expect, test } from "vitest"
import { heartbeat, newCoordinator } from "../../../../test/helpers/model/group-coordinator.ts"

test("a member may commit a partition that it is revoking with the epoch in which it got it, but no older one", () => {
  const { ask } = newCoordinator()
  const both = ["t-0", "t-1"]
  ask("a", heartbeat("a", 0))
  // A member that comes and goes raises the epoch of member a, and leaves it its partitions.
  for (const epoch of [0, -1]) ask("b", heartbeat("b", epoch))
  expect(ask("a", heartbeat("a", 2, both))).toMatchObject([{ generation: 4 }])
  ask("c", heartbeat("c", 0))
  expect(ask("a", heartbeat("a", 4, both))).toMatchObject([{ generation: 4, partitions: ["t-0"] }])
  const commit = (generation: number) =>
    ask("a", { kind: "OffsetCommit", memberId: "a", instanceId: null, generation, offsets: { "t-1": 1 } })[0]?.error
  expect([1, 2].map(commit)).toEqual(["STALE_MEMBER_EPOCH", "NONE"])
})
