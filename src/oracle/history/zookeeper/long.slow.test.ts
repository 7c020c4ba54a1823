import { expect, test } from "vitest"
import type { ZooKeeperEvent } from "../../../../test/helpers/generated/zookeeper-history.ts"
import { type SessionsSize, zooKeeperSessions } from "../../../../test/helpers/generated/zookeeper-sessions.ts"
import { judgeHistory } from "../judge-history.ts"
import { historyOf } from "../read/history.ts"

const lock = (size: Partial<SessionsSize>) => [
  ...zooKeeperSessions({ operations: 2_400, clients: 8, workload: "lock", ...size }),
]

test.each(["stat", "value"] as const)("a long history of the lock recipe is allowed, with %s", (tells) => {
  expect(judgeHistory(historyOf(lock({ tells }))).verdict).toBe("passed")
})

test.each(["zxid", "value"] as const)("a listing that has an old lock again is explained briefly, with %s", (tells) => {
  const events = lock({ tells })
  const at = events.findIndex(({ children }, index) => index > events.length / 2 && children !== undefined)
  const { children, ...answer } = events[at] as ZooKeeperEvent
  const wrong = events.with(at, { ...answer, children: ["lock-0000000000", ...(children as readonly string[])] })
  const { violation } = judgeHistory(historyOf(wrong))
  expect(violation?.line).toBe(at + 1)
  expect(violation?.description).toBeDefined()
  expect(violation?.matters.length).toBeLessThanOrEqual(4)
})

test("a search that is stopped is undecided", () => {
  const events = lock({})
  let isRead = false
  const history = historyOf(events)
  function* all() {
    yield* history.events()
    isRead = true
  }
  expect(judgeHistory({ ...history, events: all }, { shouldStop: () => isRead }).verdict).toBe("undecided")
})
