import { expect, test } from "vitest"
import type { RunTimeline, RunTimelineEntry } from "../types.ts"
import { layOutTimeline } from "./page-rows.ts"

const lanes = ["instance 1"]
const entry = (kind: RunTimelineEntry["kind"], at: number, says: string, until?: number) => ({
  kind,
  at,
  says,
  until,
  lanes,
})
const rowsOf = (entries: RunTimeline["entries"], log: RunTimeline["log"] = []) =>
  layOutTimeline({ seconds: 60, lanes, entries, log }, "lost").rows

test("events are in order, and a long wait takes one row", () => {
  const rows = rowsOf([entry("record", 0.002, "commit"), entry("record", 0.001, "fetch")])
  expect(rows.map(({ says }) => says)).toEqual(["the run starts", "fetch", "commit", "60.0 s later", "lost"])
})

test("repeated errors share a row, but not across a step of the record", () => {
  const rows = rowsOf([..."abaRa"].map((says, index) => entry(says === "R" ? "record" : "error", index / 10, says)))
  expect(rows.slice(1, -2).map(({ says }) => says)).toEqual(["a (repeats until 0.2 s)", "b", "R", "a"])
})

test("bars last as long as their instance or fault", () => {
  const rows = rowsOf([entry("life", 0.1, "start"), entry("fault", 0.2, "pause", 30), entry("record", 60, "lost")])
  expect(rows.map(({ kind, bars }) => [kind, bars.map((bar) => bar.kind).join()])).toEqual([
    ["note", ""],
    ["life", "life"],
    ["fault", "life,fault"],
    ["wait", "life,fault"],
    ["note", "life,fault"],
    ["wait", "life"],
    ["violation", "life"],
  ])
})

test("each log line follows the last event before it, and a long one is cut", () => {
  const log = [0, 0.5, 59, 61].map((at) => ({ at, source: "instance 1", line: "x".repeat(5000), isRelevant: false }))
  const rows = rowsOf([entry("fault", 0.5, "kill", 0.6)], log)
  expect(rows.map((row) => row.log.map(({ at }) => at))).toEqual([[0], [0.5, 59], [], [61]])
  expect(rows[0]?.log[0]?.line).toHaveLength(1000)
})
