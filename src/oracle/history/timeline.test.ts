import { join } from "node:path"
import { expect, test } from "vitest"
import { packageRoot } from "../../support/package-root.ts"
import { historyInFile } from "./history-file.ts"
import { createTimeline, judgeHistory } from "./judge-history.ts"
import { historyOf } from "./read/history.ts"

test("a history is a bar for each operation, with what was noted between them", () => {
  const history = historyInFile(join(packageRoot, "examples/lost-record.ndjson"))
  const { bars, remarks, hidden } = createTimeline(history, judgeHistory(history))
  expect(bars.map(({ process, from, to, outcome }) => `${process} ${from}–${to} ${outcome}`)).toEqual([
    "ann 2–3 ok",
    "ann 4–7 ok",
    "bob 5–6 ok",
    "ann 9–10 info",
    "ann 11–12 ok",
    "bob 13–14 ok",
  ])
  expect(remarks).toEqual([{ at: 8, text: "the leader is killed, and another broker leads" }])
  expect(hidden).toBe(0)
})

test("of a long history, the operations that contradict each other stay, and the last ones before them", () => {
  const header = { format: "quorate-history/1", system: "kafka" }
  const produce = (value: string) => ({
    process: "ann",
    type: "invoke",
    f: "produce",
    partition: "p-0",
    acks: "all",
    value,
  })
  const many = Array.from({ length: 400 }, (_, offset) => [
    produce(`r${offset}`),
    { process: "ann", type: "ok", f: "produce", offset },
  ]).flat()
  const lie = [
    { process: "bob", type: "invoke", f: "fetch", partition: "p-0", offset: 0 },
    { process: "bob", type: "ok", f: "fetch", records: [[0, "other"]], highWatermark: 400 },
  ]
  const violation = {
    line: 803,
    matters: [
      { lines: [2, 3], answer: "offset 0" },
      { lines: [802, 803], answer: "other at 0" },
    ],
  }
  const { bars, hidden } = createTimeline(historyOf([header, ...many, ...lie, produce("later")]), {
    system: "kafka",
    violation,
  })
  expect([bars.length, hidden]).toEqual([150, 251])
  expect(bars[0]).toMatchObject({ process: "ann", request: expect.stringContaining("r0 "), from: 2, to: 3 })
  expect(bars.at(-1)).toMatchObject({ process: "bob", from: 802, to: 803 })
})

test("a request without an answer stays open", () => {
  const history = historyOf([
    { format: "quorate-history/1", system: "register" },
    { process: 1, type: "invoke", f: "write", key: "x", value: 1 },
    { process: 2, type: "invoke", f: "read", key: "x" },
    { process: 2, type: "ok", f: "read", value: 1 },
  ])
  const { bars } = createTimeline(history, { system: "register" })
  expect(bars.map(({ outcome, to }) => [outcome, to])).toEqual([
    ["open", null],
    ["ok", 4],
  ])
})
