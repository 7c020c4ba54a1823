import { expect, test } from "vitest"
import { does, fetched, final, polled, wrote } from "../../../test/helpers/histories/kafka-lines.ts"
import { judgeHistory } from "./judge-history.ts"
import { historyOf } from "./read/history.ts"
import type { JudgeHistoryOptions } from "./report-on.ts"
import { summarizeHistory } from "./summary.ts"

const judge = (lines: readonly object[], config: object = {}, options: JudgeHistoryOptions = {}, header: object = {}) =>
  judgeHistory(historyOf([{ format: "quorate-history/1", system: "kafka", config, ...header }, ...lines]), options)

const weakly = { acks: 1 }
const lost = [wrote("ann", "a", 0), fetched("", final)]
const overwritten = [wrote("ann", "a", 0), wrote("ann", "b", 1), wrote("ann", "c", 0), fetched("0c", final)]
const safe = { minInsyncReplicas: 2, replicationFactor: 3 }

test.each<[loss: string, lines: readonly object[], config: object]>([
  ["weakAcks", [wrote("ann", "a", 0, weakly), fetched("", final)], safe],
  ["weakAcks", [wrote("ann", "a", undefined, weakly), fetched("", final)], {}],
  ["weakAcks", [wrote("ann", "a", 0, weakly), wrote("bob", "b", 0), fetched("0b")], {}],
  ["weakAcks", [wrote("ann", "a", 0, weakly), fetched("", final)], { uncleanElection: true }],
  ["minIsrOne", lost, { ...safe, minInsyncReplicas: 1 }],
  ["minIsrOne", overwritten, { minInsyncReplicas: 1 }],
  ["singleReplica", lost, { minInsyncReplicas: 1, replicationFactor: 1 }],
  ["automaticUncleanElections", overwritten, { uncleanElection: true }],
  ["retriesWithoutIdempotence", [wrote("ann", "a", 1), fetched("0a 1a", final)], { retries: true }],
])("%s fails a history until that name accepts it (%#)", (loss, lines, config) => {
  const report = judge(lines, config)
  expect(report).toMatchObject({ verdict: "violated", violation: { cause: { kind: "weak-setting", loss } } })
  expect(summarizeHistory(report)).toMatch(/^an acknowledged record is lost|^a record is stored twice/)
  expect(report.violation?.accept).toBe(`allowedLosses: { ${loss}: ["affected"] }`)
  const allowedLosses = { [loss]: ["affected"] }
  for (const accepted of [judge(lines, config, { allowedLosses }), judge(lines, config, {}, { allowedLosses })])
    expect([accepted.verdict, accepted.tolerated[0]?.because]).toEqual(["passed", "accepted"])
  expect(judge(lines, config, { allowedLosses: { lostTails: ["affected"] } }).verdict).toBe("violated")
})

test("weak settings fail no history in which nothing is harmed", () => {
  const config = { minInsyncReplicas: 1, uncleanElection: true, retries: true }
  const rejected = wrote("ann", "c", undefined, { type: "fail", error: "NOT_ENOUGH_REPLICAS" })
  const lines = [
    wrote("ann", "a", 0, weakly),
    wrote("ann", "b", undefined, { acks: 0 }),
    rejected,
    fetched("0a 1c", final),
  ]
  expect(judge(lines, config)).toMatchObject({ verdict: "passed", outcome: "allowed", tolerated: [] })
})

test("an accepted loss hides no other violation", () => {
  const options = { allowedLosses: { minIsrOne: ["affected"], weakAcks: ["affected"] } }
  const invented = judge([wrote("ann", "a", 0), fetched("0x", final)], { minInsyncReplicas: 1 }, options)
  expect(invented.violations.map(({ property }) => property)).toEqual(["consumers-read-what-was-sent"])
  expect(judge([wrote("ann", "a", 0), wrote("ann", "b", 1, weakly), fetched("", final)], safe, options).verdict).toBe(
    "violated",
  )
})

test("a loss under safe settings says that the guarantee covers it, and is accepted only as a lost disk", () => {
  expect(judge(lost, safe).violation?.guarantee).toMatch(/^Kafka's guarantee covers this: /)
  expect(judge(lost).violation?.guarantee).toContain("if min.insync.replicas is at least 2")
  expect(judge(lost, safe, { allowedLosses: { minIsrOne: ["affected"] } }).verdict).toBe("violated")
  expect(judge(lost, safe, { allowedLosses: { lostDisks: ["affected"] } }).verdict).toBe("passed")
})

test("an unknown name of a loss is refused", () => {
  expect(() => judge(lost, {}, { allowedLosses: { weakAck: ["affected"] } as never })).toThrow(/weakAck\b/)
  expect(() => judge(lost, {}, {}, { allowedLosses: { weakAcks: ["all"] } })).toThrow(/history:1: .*allowedLosses/)
})

test.each([
  ["kafka", [wrote("ann", "a", 0)], polled("bob", "0a")],
  [
    "kafka",
    [wrote("ann", "a", 0, weakly), fetched(""), does("bob", "offsets", { partition: "t-0", at: "latest", offset: 1 })],
    fetched("0a"),
  ],
  ["register", [does("ann", "write", { value: 1 })], does("bob", "read", { value: 1 })],
  ["zookeeper", [does("ann", "create", { path: "/a", value: "x" })], does("ann", "get", { path: "/a", value: "x" })],
])("a history of %s is undecided until somebody reads (%#)", (system, lines, read) => {
  expect(judge(lines, {}, {}, { system })).toMatchObject({ verdict: "undecided", doubts: [{ kind: "unread" }] })
  expect(judge([...lines, read], {}, {}, { system }).verdict).toBe("passed")
})
