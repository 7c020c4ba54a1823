import { expect, test } from "vitest"
import { type Line, leads, lockEvents, sends } from "../../../../test/helpers/chaos/lock-events.ts"
import { hasCompeted } from "./bids.ts"

/** A # stands for a sequence number, and a ! for a node that exists already. */
const creates = (instance: string, at: number, paths: string): Line[] =>
  paths.split(" ").flatMap((path, index): Line[] => {
    if (path.endsWith("!")) return sends(instance, at, "create", { path: path.slice(0, -1), error: "NodeExists" })
    return [
      ...sends(instance, at, "create", { path: path.replace("#", "") }),
      [at, "node", { instance, path: path.replace("#", `00000000${at}${index}`), isOwned: true }],
    ]
  })

test.each<[string, string, boolean]>([
  ["/members/n-# /leader", "/members/n-#", false],
  ["/members/n-# /leader", "/members/n-# /leader!", true],
  ["/members/a /leader", "/members/a! /members/a", false],
  ["/leader /members/a", "/members! /members/a", false],
  ["/members/a /leader", "/members/b /leader!", true],
  ["/members/a /lock/a-#", "/members/b /lock/b-#", true],
  ["/app/a /app/leader", "/app/a", false],
  ["/app/member-# /app/lock-#", "/app/member-# /app/member-#", false],
  ["/app/member-# /app/lock-#", "/app/member-# /app/lock-#", true],
  ["/lock/0a1b2c3d4e5f6a7b-# /lock/7b6a5f4e3d2c1b0a-#", "/lock/00aa11bb22cc33dd-#", true],
])("if the leader has created %s, then %s is a bid: %s", (leader, standby, isBid) =>
  expect(hasCompeted(lockEvents(creates("A", 0, leader), leads("A", 1), creates("B", 2, standby)), "B")).toBe(isBid),
)

test.each([
  ["/leader!", true],
  ["/jobs/n-#", false],
])("a node that the leader creates later is not the lock, so %s is a bid: %s", (standby, isBid) => {
  const leader = [...creates("A", 0, "/leader"), ...leads("A", 1, 3), ...creates("A", 2, "/jobs/n-#")]
  expect(hasCompeted(lockEvents(leader, creates("B", 4, standby)), "B")).toBe(isBid)
})

test("a bid for a persistent node need not create its parent", () => {
  const leader = ["/app", "/app/leader"].flatMap((path) => sends("A", 0, "create", { path }))
  expect(hasCompeted(lockEvents(leader, leads("A", 1), creates("B", 2, "/app/leader!")), "B")).toBe(true)
})
