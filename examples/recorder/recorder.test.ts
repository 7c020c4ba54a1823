import { historyOf, judgeHistory } from "quorate"
import { expect, test } from "vitest"
import { record } from "./record.ts"
import { recorded } from "./recorded.ts"

async function judged(options: { isHasty: boolean }) {
  const lines: string[] = []
  await record((line) => lines.push(line), options)
  return judgeHistory(historyOf(lines))
}

test("a log that waits for its follower is allowed", async () => {
  expect(await judged({ isHasty: false })).toMatchObject({ verdict: "passed", operations: 21 })
})

test("a log that answers too early loses a record", async () => {
  expect(await judged({ isHasty: true })).toMatchObject({
    verdict: "violated",
    violation: { property: "acknowledged-records-survive" },
  })
})

test("a request that fails is recorded as unknown, and the caller gets the error", async () => {
  const lines: string[] = []
  const broken = {
    produce: () => Promise.reject(new Error("timeout")),
    fetch: () => Promise.reject(new Error("closed")),
  }
  const client = recorded(broken, "ann", (line) => lines.push(line))
  await expect(client.produce({ partition: "orders-0", value: "r0" })).rejects.toThrow("timeout")
  expect(lines.map((line) => JSON.parse(line))).toEqual([
    { process: "ann", op: 1, type: "invoke", f: "produce", partition: "orders-0", value: "r0" },
    { process: "ann", op: 1, type: "info", f: "produce", error: "Error: timeout" },
  ])
})
