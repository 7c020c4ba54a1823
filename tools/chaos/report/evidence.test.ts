import { assert, expect, test } from "vitest"
import {
  after,
  type ChaosTestStep,
  committed,
  consumed,
  crashed,
  ended,
  event,
  fault,
  fetched,
  inputs,
  keyless,
  latest,
  outputs,
  runOf,
  specOf,
} from "../../../test/helpers/chaos/chaos-events.ts"
import { formatContent } from "../judge/differences.ts"
import type { RunSpecification } from "../judge/specification.ts"
import { decideVerdict } from "../judge/verdict.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import type { ApplicationFailure, RunLogLine } from "../types.ts"
import { buildKafkaFailure } from "./evidence.ts"

function describeFailure(spec: RunSpecification, steps: ChaosTestStep, lines: RunLogLine[] = []): ApplicationFailure {
  const runState = runOf(spec, steps)
  const { violation } = decideVerdict(runState)
  assert(violation)
  return buildKafkaFailure(
    { runState, violation, log: { lines }, brokers: 1, partitions: [] } as unknown as FinishedKafkaRun,
    violation,
  )
}

test("the timeline of a reordering shows both records", () => {
  expect(
    describeFailure(specOf({ properties: ["order"] }), [consumed("k=x k=y"), outputs("k=y k=x")]).timeline,
  ).toEqual([
    "in@0 is the input at offset 0 of in-0",
    "in@1 is the input at offset 1 of in-0",
    "instance 1 fetches offsets 0 to 1 of in-0",
    "offset 2 of in-0 is committed",
    "in@1 appears in out-0 at offset 0",
    "in@0 appears in out-0 at offset 1",
    "in@0 comes after in@1, which has the same key and was sent later",
  ])
})

test("the timeline of a missing join result shows the partner", () => {
  const both = [consumed("a b"), inputs("b a", "right"), committed(2, "right")]
  const spec = specOf({ input: ["in", "right"], expect: "baseline" }, [both, outputs("a b")])
  const later = event("fetch", { instance: "instance 2", broker: 1, partition: "right-0", from: 0, to: 2 })
  const { timeline, fix } = describeFailure(spec, [both, fault("kill"), later, outputs("a")])
  expect(fix).toContain("survives a restart")
  expect(timeline.filter((line) => line.includes("is the input"))).toEqual([
    "b is the input at offset 1 of in-0",
    "right@0 is the input at offset 0 of right-0",
  ])
})

test("skipped offsets are shown even if the outputs name no input", () => {
  const spec = specOf({ expect: "baseline" }, [consumed("a b"), outputs(keyless("x"))])
  expect(describeFailure(spec, [inputs("a b"), fault("kill"), latest(2), fetched(2, 2)]).timeline).toContain(
    "instance 1 starts at the latest offset of in-0, and skips offsets 0 to 1",
  )
})

test("the timeline of a crash has nothing that happened after it", () => {
  const steps = [consumed("a"), outputs("a"), crashed, event("start", { instance: "instance 2" })]
  const { timeline, says } = describeFailure(specOf({ properties: ["never-crashes"] }), steps)
  expect(timeline.at(-1)).toBe(says)
  expect(timeline).not.toContain("instance 2 starts")
})

test("the excerpt has only the lines that bear on the failure", () => {
  const steps = [fault("fail"), after(2), inputs("tea jam"), fetched(0, 2), outputs("tea"), after(2)]
  const heartbeat = { at: 3, source: "instance 1", line: "INFO heartbeat" }
  const lines = [
    { at: 1, source: "instance 1", line: "ERROR before the fetch" },
    { at: 3, source: "instance 2", line: "ERROR in another instance" },
    { at: 3, source: "instance 1", line: "ERROR\tno connection" },
    { at: 3, source: "instance 1", line: "skipping jam" },
    heartbeat,
    { at: 5, source: "instance 1", line: "ERROR after the run" },
  ]
  expect(describeFailure(specOf(), [steps, committed(2)], lines).excerpt).toEqual([
    "instance 1: ERROR no connection",
    "instance 1: skipping jam",
  ])
  expect(describeFailure(specOf(), [steps, ended("stalled")], [heartbeat]).excerpt).toEqual([])
})

test.each([
  ["\0\0\0\0\0\0\0\x02", "2"],
  ["\x01\xff\0", "0x01ff00"],
  ["\0\x08shop", '"\\x00\\x08shop"'],
  ["café", '"café"'],
])("the key %j is shown as %s", (key, shown) => {
  expect(formatContent({ key, value: null })).toBe(`the key ${shown} and the value null`)
})

test("the timeline of a loss shows the failed EndTxn and the aborted output", () => {
  const instance = "instance 1"
  const { timeline } = describeFailure(specOf(), [
    [inputs("a b"), fault("expire-transaction")],
    event("error", { instance, broker: 1, api: "EndTxn", error: "PRODUCER_FENCED" }),
    event("abort", { instance, outputs: [{ sink: "out", key: "a", value: null }] }),
    [outputs("b"), committed(2)],
  ])
  expect(timeline.slice(1, 3)).toEqual([
    "EndTxn from instance 1 fails with PRODUCER_FENCED",
    "a was written to out, but its transaction is aborted",
  ])
})
