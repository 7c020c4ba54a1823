import { test } from "vitest"
import { keptTransaction } from "./kept-transaction.ts"
import { logBehindSnapshot } from "./log-behind-snapshot.ts"
import { staleAcknowledgement } from "./stale-acknowledgement.ts"

const attempt = { release: "zookeeper-3.9.4", say: () => {} } as const

const violationsIn = (result: readonly string[]): readonly string[] =>
  result.filter((line) => line.startsWith("violated"))

const truncation = "server 3: Truncating log to get in sync with the leader 0x100000002"

test.concurrent("a server that truncates to a zxid of its snapshot keeps an uncommitted write", async ({ expect }) => {
  const { isViolated, result, logs } = await keptTransaction.reproduce({ ...attempt, isControl: false })

  expect(isViolated).toBe(true)
  expect(violationsIn(result)).toEqual(["violated: server 3 serves /never-committed, which its leader does not have."])
  expect(logs).toContain(truncation)
})

test.concurrent("a server that truncates to a zxid of its log drops that write", async ({ expect }) => {
  const { isViolated, logs } = await keptTransaction.reproduce({ ...attempt, isControl: true })

  expect(isViolated).toBe(false)
  expect(logs).toContain(truncation)
})

test.concurrent("a DIFF from the log before a snapshot lacks an acknowledged write, and has an uncommitted one", async ({
  expect,
}) => {
  const { isViolated, result, logs } = await logBehindSnapshot.reproduce({ ...attempt, isControl: false })

  expect(isViolated).toBe(true)
  expect(violationsIn(result)).toEqual([
    "violated: server 1 lacks /acknowledged, which was acknowledged.",
    "violated: server 1 serves /never-committed, which its leader does not have.",
  ])
  expect(logs).toContain("server 5: Use txnlog and committedLog for peer sid: 1")
})

test.concurrent("a leader that does not read its log sends the committed history", async ({ expect }) => {
  const { isViolated, logs } = await logBehindSnapshot.reproduce({ ...attempt, isControl: true })

  expect(isViolated).toBe(false)
  expect(logs).toContain("server 1: Getting a snapshot from leader 0x300000001")
})

test.concurrent("a write that is committed with the acknowledgement of a truncated proposal is lost", async ({
  expect,
}) => {
  const { isViolated, result } = await staleAcknowledgement.reproduce({ ...attempt, isControl: false })

  expect(isViolated).toBe(true)
  expect(violationsIn(result)).toEqual(
    [1, 2, 3, 4, 5].map((id) => `violated: server ${id} lacks /acknowledged, which was acknowledged.`),
  )
})

test.concurrent("that write survives if the follower logs the proposal again", async ({ expect }) => {
  const { isViolated, result, logs } = await staleAcknowledgement.reproduce({ ...attempt, isControl: true })

  expect(isViolated).toBe(false)
  expect(result).toContain("  server 4 serves /acknowledged /first /last")
  expect(logs).toContain("server 1: Truncating log to get in sync with the leader 0x100000002")
})
