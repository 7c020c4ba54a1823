import { expect, test } from "vitest"
import {
  after,
  type ChaosTestStep,
  committed,
  consumed,
  ended,
  event,
  fault,
  fetched,
  inputs,
  outputs,
  removed,
  reported,
  runOf,
  specOf,
  uses,
  verdictText,
} from "../../../test/helpers/chaos/chaos-events.ts"
import type { ChaosOptions } from "../options/types.ts"
import { findCause } from "../report/cause.ts"
import { traceRecord } from "../report/trace.ts"
import { withInferredProperties } from "./inference.ts"
import { decideVerdict } from "./verdict.ts"

const kill = fault("kill")
const writes = (isTransactional: boolean, topic = "out"): ChaosTestStep =>
  event("producer", { topic, acks: -1, isIdempotent: true, isTransactional })

function judge(withoutFaults: ChaosTestStep, withFaults: ChaosTestStep, options: ChaosOptions = {}): string {
  const spec = specOf(options, withoutFaults)
  return verdictText(runOf(withInferredProperties(spec, [runOf(spec, withoutFaults)]), withFaults))
}

const once = [consumed("a b"), outputs("a b")]
const twice = [once, outputs("a b")]
const again = [kill, outputs("b")]
const two = { output: ["out", "more"] }
const both = [once, outputs("a b", "more")]
const sent = [reported("sent", "a"), outputs("a"), reported("acknowledged", "a")]
const ordered = [consumed("k=x k=y"), outputs("k=x k=y")]
const reordered = [consumed("k=x k=y"), kill, outputs("k=y k=x")]
const done = [inputs("a b"), fetched(0, 2), outputs("a b")]
const stuck = (to: number): ChaosTestStep => [done, kill, committed(to), ended("stalled")]

test.each<[title: string, withoutFaults: ChaosTestStep, withFaults: ChaosTestStep, says: string, ChaosOptions?]>([
  ["a duplicate in transactions", [writes(true), once], [once, again], "exactly-once: b is in out 2 times"],
  ["a duplicate without transactions", [writes(false), once], [once, again], "passed"],
  ["a topic with both kinds of writes", [writes(true), writes(false), once], [once, again], "passed"],
  ["a skipped duplicate", [writes(true), once], [once, again], "passed", { skipProperties: ["exactly-once"] }],
  ["two outputs for each input", [writes(true), twice], [twice, kill], "passed"],
  ["a third output", [writes(true), twice], [twice, again], "exactly-once: b is in out 3 times"],
  ["a varying number of outputs", [writes(true), once, outputs("b")], [twice, kill], "passed"],
  ["a duplicate outside the transactions", [writes(true), both], [both, kill, outputs("b", "more")], "passed", two],
  ["a producer's duplicate", [writes(true), sent], [sent, kill, outputs("a")], "exactly-once", { input: [] }],
  ["a record that was sent again", [writes(true), sent], [sent, kill, sent], "passed", { input: [] }],
  ["a loss in one of two outputs", both, [once, kill, outputs("a", "more")], "b is in out, but missing from more", two],
  ["the same with any-output", both, [once, kill, outputs("a", "more")], "passed", { ...two, expect: "any-output" }],
  ["an output for some inputs", [once, outputs("a", "more")], [once, kill], "passed", two],
  ["a reordering", ordered, reordered, "order: "],
  ["a reordering even without faults", [consumed("k=x k=y"), outputs("k=y k=x")], reordered, "passed"],
  ["a reordering by a retry topic", ordered, [uses("reads", "retry"), uses("writes", "retry"), reordered], "passed"],
  ["a timer that stops committing", [done, after(5), committed(2)], stuck(1), "commits-catch-up: b is processed"],
  ["less than a batch without a commit", [done, committed(2)], stuck(1), "passed"],
  ["a whole batch without a commit", [done, committed(2)], stuck(0), "commits-catch-up: a is processed"],
  ["a consumer that leaves offsets open even without faults", [done, committed(1)], stuck(0), "passed"],
])("%s", (_, withoutFaults, withFaults, says, options) => {
  expect(judge(withoutFaults, withFaults, options)).toContain(says)
})

test("a property that the user has named is not limited by the evidence", () => {
  expect(judge([done, committed(2)], stuck(1), { properties: ["commits-catch-up"] })).toContain("commits-catch-up")
})

test.each([
  [[outputs("b"), removed("out", 1)], 1, "minIsrOne"],
  [[outputs("b"), removed("out", 1), fault("unclean-election")], 2, "automaticUncleanElections"],
  [[outputs("b"), removed("out", 1)], 2, undefined],
  [[], 1, undefined],
])("only an output that Kafka has lost is blamed on a weak setting (%#)", (steps, minInsyncReplicas, loss) => {
  const run = runOf(specOf({}, once), [consumed("a b"), outputs("a"), fault("lose-disk"), steps])
  const trace = traceRecord(run, decideVerdict(run).violation ?? expect.fail())
  expect(findCause(trace, [{ topic: "out", replicas: [1, 2, 3], minInsyncReplicas }])).toEqual(
    loss ? { kind: "weak-setting", loss } : { kind: "within-guarantee" },
  )
})
