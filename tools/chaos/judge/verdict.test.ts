import { describe, expect, test } from "vitest"
import {
  type ChaosTestStep,
  committed,
  consumed,
  crashed,
  ended,
  endOfInput,
  event,
  exited,
  fault,
  fetched,
  inputs,
  keyless,
  logged,
  outputs,
  processed,
  refused,
  removed,
  reported,
  request,
  rows,
  runOf,
  runStateAfter,
  specOf,
  started,
  uses,
  verdictText,
  worked,
} from "../../../test/helpers/chaos/chaos-events.ts"
import type { ApplicationProperty } from "../types.ts"
import { sinks } from "./events.ts"
import { explainUntestable, findUnusedOption } from "./obstacles.ts"
import type { RunSpecification } from "./specification.ts"
import { decideVerdict } from "./verdict.ts"

type Row = readonly [title: string, spec: RunSpecification, steps: ChaosTestStep, message: string]

const verdicts = (...table: Row[]): void =>
  test.each(table)("%s", (_, spec, steps, message) => expect(verdictText(runOf(spec, steps))).toContain(message))

const ab = consumed("a b")
const kill = fault("kill")
const whole = [ab, outputs("a b")]
const withoutB = [ab, kill, outputs("a")]
const waiting = [inputs("a b"), fetched(0, 2), committed(1), outputs("a")]
const lostB = "at-least-once: b is missing from out"
const first = specOf()
const plain = specOf({}, whole)
const producer = specOf({ input: undefined })
const overHttp = { input: undefined, load: "load" }
const checking = (property: ApplicationProperty) => specOf({ properties: [property] }, whole)

describe("loss", () => {
  const twoOutputs = { output: ["out", "audit"] }
  const inBoth = [whole, outputs("a b", "audit")]
  const retried = [withoutB, uses("commits", "retry"), outputs("b", "retry")]
  const join = specOf({ input: ["in", "paid"] })
  const paid = inputs("a b", "paid")
  const twoStreams = specOf({ input: ["in", "paid"], ...twoOutputs }, [inBoth, paid])
  verdicts(
    ["duplicates", plain, [ab, kill, outputs("b a b")], "passed"],
    ["committed without an output", plain, withoutB, lostB],
    ["skipped by latest", plain, [inputs("a b"), kill, outputs("a"), fetched(2, 2)], lostB],
    ["an output that vanishes", plain, [waiting, kill, outputs("b"), removed("out", 1)], lostB],
    ["reported as processed", plain, [withoutB, processed("b")], "passed"],
    ["removed by compaction", plain, [withoutB, event("cleaned", { id: "b", key: "b" })], "passed"],
    ["compaction of another input", plain, [withoutB, event("cleaned", { id: "a", key: "a" })], lostB],
    ["poison", plain, [withoutB, worked("b", "poison")], "passed"],
    ["poison of another input", plain, [withoutB, worked("a", "poison")], lostB],
    ["a single failure", plain, [withoutB, worked("b", "fail")], lostB],
    ["a dead letter", plain, [withoutB, outputs("b", "in.DLT")], "passed"],
    ["a dead letter of another input", plain, [withoutB, outputs("a", "in.DLT")], lostB],
    ["a dead letter without an id", plain, [withoutB, outputs("oops", "in.DLT")], "undecided, ambiguous"],
    ["in an unknown topic", plain, [withoutB, outputs("b", "parked")], "pass --dead-letter parked"],
    ["in a named topic", specOf({ deadLetter: "parked" }), [withoutB, outputs("b", "parked")], "passed"],
    ["waiting in a retry topic", plain, [retried, ended("stalled")], "has not caught up with retry"],
    ["dropped from a retry topic", plain, [retried, committed(1, "retry")], lostB],
    ["beside an output that is read only to restore state", plain, [withoutB, uses("commits", "out")], lostB],
    [
      "waiting in the first of two stages",
      specOf({ ...twoOutputs, expect: "each-output" }),
      [whole, uses("commits", "out"), outputs("a", "audit"), ended("stalled")],
      "has not caught up with out",
    ],
    [
      "in one of two outputs",
      specOf(twoOutputs, inBoth),
      [withoutB, outputs("b", "audit")],
      "at-least-once: a is in out",
    ],
    [
      "the same with any-output",
      specOf({ ...twoOutputs, expect: "any-output" }, inBoth),
      [withoutB, outputs("b", "audit")],
      "passed",
    ],
    [
      "the same with each-output",
      specOf({ ...twoOutputs, expect: "each-output" }),
      [whole, outputs("a", "audit")],
      "at-least-once: b is in out, but missing from audit",
    ],
    [
      "a join waits for the other side",
      join,
      [withoutB, paid, committed(1, "paid"), ended("stalled")],
      "catches-up: paid@1",
    ],
    ["a join has consumed both sides", join, [withoutB, paid, committed(2, "paid")], lostB],
    [
      "another stream has the same key",
      twoStreams,
      [withoutB, paid, committed(2, "paid"), outputs("a b", "audit")],
      "at-least-once: b",
    ],
    [
      "acknowledged and stored",
      producer,
      [reported("sent", "a b"), reported("acknowledged", "a"), outputs("a")],
      "passed",
    ],
    ["acknowledged and absent", producer, [reported("acknowledged", "a b"), outputs("a")], "nothing-lost: b"],
  )
})

describe("a database beside a topic", () => {
  const dual = specOf({ results: "query" }, [whole, rows("a b")])
  const withLog = specOf({ processed: "done", properties: ["exactly-once"] }, [whole, logged("a b")])
  const tea = [request("tea"), rows("tea"), outputs("tea")]
  const teaById = [request("tea", "accepted", "x1"), rows("x1|tea"), outputs("x1")]
  const http = specOf({ ...overHttp, results: "query" }, tea)
  const httpById = specOf({ ...overHttp, results: "query" }, teaById)
  const failed = [kill, request("jam", "unknown")]
  verdicts(
    ["half of a dual write", dual, [withoutB, rows("a b")], "at-least-once: b is in the results, but missing from out"],
    ["a row updated in place", dual, [whole, kill, rows("a|new b|new a|paid"), removed(sinks.results, 0)], "passed"],
    ["a deleted row", dual, [whole, kill, rows("a b"), removed(sinks.results, 1)], "at-least-once: b is in out"],
    ["a heading", dual, [whole, kill, rows("id a b")], "passed"],
    ["log lines are missing or repeated", withLog, [whole, kill, logged("a a")], "passed"],
    ["only a log line", withLog, [withoutB, logged("a b")], "at-least-once: b is in the log"],
    ["an accepted request without effect", http, [tea, kill, request("jam")], "at-least-once: POST jam"],
    ["a failed request without effect", http, [tea, failed], "passed"],
    ["a failed request with half", http, [tea, failed, rows("jam")], "at-least-once: POST jam is in the results"],
    ["that half shows after the end", http, [tea, failed, ended("caught-up"), rows("jam")], "undecided, slow"],
    ["an event with the id of a lost response", httpById, [teaById, failed, rows("x2|jam"), outputs("x2")], "passed"],
    ["that event without the request", httpById, [teaById, kill, outputs("x2")], "only-what-was-sent"],
  )
})

describe("other properties", () => {
  const order = checking("order")
  const merged = [consumed("k=x k=z"), inputs("k=y", "paid")]
  const merging = specOf({ input: ["in", "paid"], properties: ["order"] }, [merged, outputs("k=x k=z k=y")])
  const once = checking("exactly-once")
  const clean = checking("clean-rebalance")
  const commits = checking("commits-catch-up")
  const stop = fault("stop")
  const sentOnce = specOf({ input: undefined, properties: ["exactly-once"] })
  verdicts(
    ["an invented output", plain, [whole, kill, outputs("z")], "only-what-was-sent"],
    ["a producer's invented output", producer, [reported("sent", "a"), outputs("a z")], "only-what-was-sent"],
    ["a producer that reports no sends", producer, [reported("acknowledged", "a"), outputs("a z")], "passed"],
    ["a stall", plain, [waiting, kill, ended("stalled")], "catches-up: b is still unprocessed"],
    [
      "a record that later ones overtake",
      plain,
      [inputs("a b"), fetched(0, 2), kill, outputs("b"), ended("stalled")],
      "catches-up: a is still unprocessed, although",
    ],
    ["in order, with a duplicate", order, [consumed("k=x k=y"), outputs("k=x k=y k=x")], "passed"],
    ["out of order", order, [consumed("k=x k=y"), outputs("k=y k=x")], "order: in@0 comes after in@1"],
    ["out of order, with two keys", order, [ab, outputs("b a")], "passed"],
    ["out of order, from two topics", merging, [merged, kill, outputs("k=y k=x k=z")], "passed"],
    [
      "out of order, from one of two topics",
      merging,
      [merged, kill, outputs("k=z k=x k=y")],
      "order: in@0 comes after in@1",
    ],
    ["once", once, [whole, kill], "passed"],
    ["twice", once, [whole, kill, outputs("b")], "exactly-once: b is in out 2 times"],
    ["sent twice, stored twice", sentOnce, [reported("sent", "a a"), outputs("a a")], "passed"],
    ["sent once, stored twice", sentOnce, [reported("sent", "a"), outputs("a a")], "exactly-once: a"],
    ["a duplicate after a shutdown", clean, [whole, stop, outputs("b"), kill], "clean-rebalance: b"],
    ["a duplicate after a kill", clean, [whole, stop, kill, outputs("b")], "passed"],
    ["a duplicate after a crash", clean, [whole, stop, crashed, outputs("b")], "passed"],
    [
      "a duplicate after an expiry",
      clean,
      [whole, stop, refused("Heartbeat", "UNKNOWN_MEMBER_ID"), outputs("b")],
      "passed",
    ],
    ["all is committed", commits, whole, "passed"],
    ["a commit after the end", commits, [waiting, outputs("b"), ended("stalled"), committed(2)], "commits-catch-up: b"],
    ["a crash", checking("never-crashes"), [withoutB, crashed, ended("crashed")], "never-crashes: instance 1"],
    [
      "a fatal signal in a shutdown",
      checking("never-crashes"),
      [whole, exited({ isRequested: true, error: "SIGSEGV" })],
      "SIGSEGV",
    ],
    [
      "a kill is no crash",
      checking("never-crashes"),
      [whole, exited({ isRequested: true, error: "SIGKILL" })],
      "passed",
    ],
  )

  test.each([
    ["stalled", true],
    ["crash-loop", true],
    ["repeating", true],
    ["exited", false],
  ] as const)("an application that ends as %s must do so again: %s", (ending, mustRepeat) =>
    expect(decideVerdict(runOf(plain, [waiting, kill, ended(ending)])).violation).toMatchObject({
      property: "catches-up",
      mustRepeat,
    }),
  )
})

describe("doubts", () => {
  verdicts(
    ["a filter", first, [ab, outputs("a")], "undecided, skipped"],
    ["a filter with each-output", specOf({ expect: "each-output" }), [ab, outputs("a")], lostB],
    ["only dead letters", specOf({ output: ["out", "dead"] }), [ab, outputs("a b", "dead")], "undecided, empty: out"],
    ["an unused error topic", specOf({ output: ["errors", "out"] }), whole, "passed"],
    ["state of an earlier run", plain, ab, "undecided, empty"],
    ["rejected inputs", first, [inputs("a"), fetched(0, 1), ended("stalled")], "pass your own with --records"],
    ["an end before the commit", plain, [inputs("a b"), kill, outputs("a")], "whether b is lost or only late"],
    ["a silent producer", producer, [kill, reported("sent", "a"), ended("stalled")], "undecided, slow"],
    ["an output only after the probe", plain, [whole, kill, event("probe", { id: "b" })], "undecided, slow"],
    [
      "a long transaction is still open",
      plain,
      [
        ab,
        outputs("a"),
        kill,
        event("waiting", { isTransaction: true, since: 0, seconds: 900, timeout: "" }),
        ended("stalled"),
      ],
      "undecided, ambiguous",
    ],
    ["a slow restart", plain, [waiting, kill, ended("never-started")], "undecided, start"],
    ["crashes without a fault", plain, [ab, crashed, ended("crashed")], "undecided, start"],
    [
      "a failed query",
      plain,
      [withoutB, event("harnessError", { message: "no table" })],
      "undecided, harnessError: no table",
    ],
    ["an interrupt", plain, [withoutB, ended("stopped")], "undecided, stopped"],
  )
})

describe("matching", () => {
  const orders = inputs("order-1 order-10")
  const numbered = consumed(keyless({ id: 1 }, { id: 2 }))
  const crossed = inputs([
    ["1", { userId: 2 }],
    ["2", { userId: 1 }],
  ])
  test.each<[string, ChaosTestStep, string[]]>([
    ["a nested field", [orders, outputs(keyless({ order: { id: "order-10" } }))], ["order-10"]],
    ["a prefix", [orders, outputs("bill-order-10 bill-order-1 bill-order-11")], ["order-10", "order-1", ""]],
    ["a batch", [orders, outputs(keyless({ ids: ["order-1", "order-10"] }))], ["order-1,order-10"]],
    ["two shapes", [orders, outputs(keyless({ paid: "order-1" }, { refused: "order-10" }))], ["order-1", "order-10"]],
    ["a quantity before the id", [inputs("1 2"), outputs(keyless({ n: 1, order: 1 }, { n: 1, order: 2 }))], ["1", "2"]],
    [
      "64-bit ids",
      [inputs("9007199254740992 9007199254740993"), outputs(keyless('{"id":9007199254740993}'))],
      ["9007199254740993"],
    ],
    ["a repeated key is no id", [inputs("k=x k=y"), outputs("k=y k=z")], ["in@1", ""]],
    ["Avro with a byte like a digit", [orders, outputs(keyless("\0\x0eorder-10"))], ["order-1"]],
    ["Protobuf in, text out", [inputs(keyless("\n\x04abcdH\x01", "\n\x04efghH\x01")), outputs("efgh")], ["in@1"]],
  ])("%s", (_, steps, ids) => expect(runOf(first, steps).stored.map((one) => one.ids.join())).toEqual(ids))

  const serial = [numbered, kill, outputs(keyless({ id: 1, orderId: 2 }, { id: 2, orderId: 1 }))]
  const hidden = [numbered, kill, outputs(keyless({ id: 1, orderId: 1 }, { id: 2, orderId: 1 }))]
  verdicts(
    ["a serial number beside a numeric id", first, serial, "Name the right one with --id-field"],
    ["the same with idField", specOf({ idField: "orderId" }), serial, "passed"],
    ["a serial number hides no loss", specOf({ idField: "orderId" }), hidden, "at-least-once: in@1"],
    ["a reported id is not another field", plain, [crossed, kill, processed("1 2")], "passed"],
  )
})

describe("options that do not fit the application", () => {
  const http = specOf(overHttp)
  const sink = specOf({ output: undefined })
  test.each<Row>([
    ["no connection", first, [], "--env NAME={broker}"],
    ["a missing topic", first, [started, uses("lacks", "users"), crashed], "Pass --topic users"],
    ["a crash on an input", first, [started, ab, crashed], "--records"],
    ["an early exit", first, [started, exited()], "ended before it had processed"],
    ["another input", first, [started, uses("reads", "users")], "never read in. It reads users"],
    ["another output", first, [started, ab, uses("writes", "bills")], "writes to bills"],
    ["only a changelog", sink, [started, ab, uses("writes", "sums-changelog")], "--results"],
    ["an aggregate", first, [started, ab, outputs("odd=1")], "--expect baseline"],
    ["a producer without reports", producer, [started, outputs("a")], "no acknowledgement"],
    ["no HTTP port", http, started, "--service-port"],
    ["an empty load", http, [started, endOfInput(http)], "--load supplied no input"],
  ])("%s", (_, spec, steps, message) => expect(explainUntestable(runStateAfter(spec, steps))).toContain(message))

  test.each([
    [{ input: ["in", "paid"] }, "never read paid"],
    [{ proxy: "5433:localhost:5432" }, "never connected to the proxy"],
    [{ idField: "uuid" }, "no output has the field uuid"],
  ])("unused: %j", (options, message) => expect(findUnusedOption(runOf(specOf(options), whole))).toContain(message))

  test("options that fit", () => {
    expect(explainUntestable(runOf(first, whole)) ?? findUnusedOption(runOf(first, whole))).toBeUndefined()
  })
})
