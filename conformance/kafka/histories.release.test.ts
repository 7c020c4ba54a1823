import { afterAll, beforeAll, describe, expect, test } from "vitest"
import { historyOf } from "../../src/index.ts"
import { checkResponses } from "../../src/oracle/history/judge-history.ts"
import { pairOperations, succeeded } from "../../tools/test/concurrent/operations.ts"
import {
  type KafkaLine as Line,
  listWrites,
  type RecordedKafkaOperation as Operation,
} from "../../tools/test/kafka/concurrent/counts.ts"
import { type RealHistoryRecorder, startRecorder } from "../recorder.ts"
import { findMissingKinds, valuesOf } from "./operations.ts"

/** Some answers of a history, each with the line that replaces it. */
type Changes = ReadonlyMap<Line, Line>

/** The first write of a transaction that ended so, and the final `read_committed` fetch of its partition. */
function writeAndRead(operations: readonly Operation[], end: "commit" | "abort") {
  const write = operations.filter((one) => succeeded(one, end)).flatMap(listWrites)[0]
  const read = operations.findLast(
    (one) => succeeded(one, "fetch") && one.request.partition === write?.request.partition,
  )
  expect(read?.request).toMatchObject({ final: true, isolation: "read_committed" })
  const { request, answer } = write as Operation
  return { offset: answer.offset ?? 0, value: valuesOf(request)[0] ?? "", read: (read as Operation).answer }
}

function showAborted(operations: readonly Operation[]): Changes {
  const { offset, value, read } = writeAndRead(operations, "abort")
  const records = [...(read.records ?? []), [offset, value, -1] as const].toSorted(([a], [b]) => a - b)
  return new Map([[read, { ...read, records }]])
}

function removeCommitted(operations: readonly Operation[]): Changes {
  const { offset, read } = writeAndRead(operations, "commit")
  return new Map([[read, { ...read, records: (read.records ?? []).filter(([at]) => at !== offset) }]])
}

function forgetOffset(operations: readonly Operation[]): Changes {
  const finals = operations.filter((one) => succeeded(one, "committed") && one.request.final)
  const { answer } = finals.find((one) => (one.answer.offset ?? 0) > 0) as Operation
  return new Map([[answer, { ...answer, offset: -1 }]])
}

const alterations = [
  { what: "an aborted record is shown", alter: showAborted, property: "only-committed-is-visible" },
  { what: "a committed record is missing", alter: removeCommitted, property: "acknowledged-records-survive" },
  { what: "an offset is forgotten", alter: forgetOffset, property: "acknowledged-offsets-survive" },
]

describe.each([
  { release: "kafka-3.9.1", hasKip890: false },
  { release: "kafka-4.4.0", hasKip890: true },
] as const)("$release", ({ release, hasKip890 }) => {
  let recorder: RealHistoryRecorder
  beforeAll(async () => {
    recorder = await startRecorder(release)
  })
  afterAll(() => recorder?.close())

  describe.each([
    { seed: 1, faults: ["kill-coordinator"] },
    { seed: 2, faults: ["pause-leader"] },
  ] as const)("history $seed with faults $faults", (recording) => {
    let lines: readonly string[]
    beforeAll(async () => {
      lines = (await recorder.record(recording)).lines
    })

    test("has each kind of operation", () => {
      expect(JSON.parse(lines[0] ?? "")).toMatchObject({ hasKip890 })
      expect(findMissingKinds(lines)).toEqual([])
    })

    test("is allowed", () => {
      const report = checkResponses(historyOf(lines))
      expect(report, report.verdict === "passed" ? "" : lines.join("\n")).toMatchObject({ verdict: "passed" })
    })

    test.each(alterations)("is violated if $what", ({ alter, property }) => {
      const parsed = lines.map((line): Line => JSON.parse(line))
      const changes = alter(pairOperations(parsed))
      const altered = parsed.map((line) => JSON.stringify(changes.get(line) ?? line))
      expect(checkResponses(historyOf(altered))).toMatchObject({ violation: { property } })
    })
  })
})
