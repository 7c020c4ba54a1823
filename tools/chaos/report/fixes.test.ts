import { assert, expect, test } from "vitest"
import {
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
  refused,
  removed,
  runOf,
  specOf,
  uses,
  worked,
} from "../../../test/helpers/chaos/chaos-events.ts"
import type { RunSpecification } from "../judge/specification.ts"
import { decideVerdict } from "../judge/verdict.ts"
import type { FailureCauseName } from "./fixes.ts"
import { failureCauses, suggestFix } from "./fixes.ts"
import { traceRecord } from "./trace.ts"

/* Failures that look alike. Each cause also has a real program in `conformance/chaos/advice.release.test.ts`. */

const taken = [inputs("a b"), uses("commits", "in"), fetched(0, 2), outputs("a")]
const transactional = [taken, uses("trigger", "TxnOffsetCommit")]
const aborted = event("abort", { instance: "instance 1", outputs: [] })
const rejected = [fault("fail"), refused("Produce", "MESSAGE_TOO_LARGE")]
const writesWith = (acks: number): ChaosTestStep =>
  event("producer", { topic: "out", acks, isIdempotent: false, isTransactional: false })
const plain = specOf({}, [consumed("a b"), outputs("a b")])
const nameless = specOf({ expect: "baseline" }, [consumed("a b"), outputs(keyless("x", "y"))])

test.each<[FailureCauseName | undefined, string, RunSpecification, ChaosTestStep]>([
  ["unchecked-send", "a rejection after the commit", plain, [taken, committed(2), rejected]],
  ["unchecked-send", "an outage", plain, [taken, writesWith(-1), fault("outage"), committed(2)]],
  ["early-commit", "a rejection that ends the process", plain, [taken, committed(2), rejected, crashed]],
  [
    "early-commit",
    "a handler that fails after the commit",
    plain,
    [taken, committed(2), fault("fail"), worked("b", "fail")],
  ],
  ["early-commit", "a lag measurement", plain, [taken, latest(2), fetched(2, 2), committed(2), fault("fail"), crashed]],
  ["swallowed-error", "a later crash", plain, [taken, fault("dependency-drop"), committed(2), crashed]],
  [
    "reset-to-latest",
    "outputs that name no input",
    nameless,
    [inputs("a b"), uses("commits", "in"), rejected, latest(2), fetched(2, 2), outputs(keyless("x"))],
  ],
  ["no-rewind", "a commit after a timeout", plain, [transactional, fault("expire-transaction"), committed(2)]],
  ["no-rewind", "a commit after an abort", plain, [transactional, rejected, aborted, committed(2)]],
  [undefined, "a rewind after an abort", plain, [transactional, fault("pause"), aborted, fetched(1, 2), committed(2)]],
  [undefined, "the failure of another record", plain, [taken, fault("fail"), worked("a", "fail"), committed(2)]],
  [undefined, "a transaction that has timed out", plain, [taken, committed(2), fault("expire-transaction"), crashed]],
  [undefined, "a rejection before the fetch", plain, [rejected, taken, committed(2)]],
  [undefined, "acks=1 without a broker failure", plain, [taken, writesWith(1), fault("pause"), committed(2)]],
  [
    undefined,
    "an output that Kafka has lost",
    plain,
    [taken, outputs("b"), committed(2), fault("unclean-election"), crashed, removed("out", 1)],
  ],
  [
    undefined,
    "a stall in the client library",
    plain,
    [taken, rejected, refused("Produce", "OUT_OF_ORDER_SEQUENCE_NUMBER"), ended("stalled")],
  ],
])("the cause is %s with %s", (cause, _, spec, steps) => {
  const run = runOf(spec, steps)
  const { violation } = decideVerdict(run)
  assert(violation)
  expect(suggestFix(traceRecord(run, violation))).toBe(cause && failureCauses[cause].fix)
})

test("a fix that relies on redelivery also covers a start at the latest offset", () => {
  const run = runOf(plain, [latest(0), taken, committed(2), rejected])
  const { violation } = decideVerdict(run)
  assert(violation)
  expect(suggestFix(traceRecord(run, violation))).toMatch(/^Wait for each send.*auto.offset.reset is earliest/)
})
