import { describe, expect, test } from "vitest"
import {
  type ChaosTestStep,
  committed,
  consumed,
  event,
  fault,
  fetched,
  inputs,
  keyless,
  outputs,
  removed,
  request,
  rows,
  runOf,
  specOf,
  verdictText,
  worked,
} from "../../../test/helpers/chaos/chaos-events.ts"
import type { ChaosOptions } from "../options/types.ts"
import { cannotDetectLoss } from "./baseline.ts"
import { sinks } from "./events.ts"

const abc = consumed("a b c")
const redelivered = fetched(1, 3)
const database = { output: undefined, results: "query" }
const calibrate = (options: ChaosOptions, runs: readonly ChaosTestStep[], input = abc) =>
  specOf({ expect: "baseline", ...options }, ...runs.map((steps) => [input, steps]))

/** `runs` are the outputs without faults. Each row has those of a run with a kill. */
function application(
  title: string,
  {
    runs,
    inputSteps: input = abc,
    ...options
  }: Omit<ChaosOptions, "runs"> & { runs: readonly ChaosTestStep[]; inputSteps?: ChaosTestStep },
  ...table: [title: string, steps: ChaosTestStep, message: string][]
): void {
  describe(title, () => {
    test.each(table)("%s", (_, steps, message) => {
      const spec = calibrate(options, runs, input)
      expect(spec.profile?.baseline?.some(cannotDetectLoss)).toBe(false)
      expect(verdictText(runOf(spec, [input, fault("kill"), steps]))).toContain(message)
    })
  })
}

application(
  "a filter with timestamps",
  { runs: [outputs("a=ok|9:01 c=ok|9:02"), outputs("c=ok|9:03 a=ok|9:04")] },
  ["duplicates", outputs("a=ok|9:05 c=ok|9:06 a=ok|9:07"), "passed"],
  ["a loss", outputs("a=ok|9:05 a=ok|9:06"), "same-as-baseline: c is missing from out"],
  ["a wrong value", outputs("a=ok|9:05 c=no|9:06"), 'same-as-baseline: the last value of "c"'],
  ["one too many", outputs("a=ok|9:05 b=ok|9:05 c=ok|9:06"), "which no run without faults had"],
  ["a compacted input", [outputs("a=ok|9:05"), event("cleaned", { id: "c", key: "c" })], "passed"],
  ["a compacted input and a loss", event("cleaned", { id: "c", key: "c" }), "same-as-baseline: a is missing"],
  ["a dead letter", [outputs("a=ok|9:05"), outputs("c", "dead")], "passed"],
  ["a dead letter and a loss", outputs("c", "dead"), "same-as-baseline: a is missing"],
)

application(
  "an ignored field",
  { runs: [outputs("a=ok|1")], ignore: ["column 2"] },
  ["it differs", outputs("a=ok|2"), "passed"],
  ["another differs", outputs("a=no|1"), "same-as-baseline"],
)

application(
  "fan-out",
  { runs: [outputs("a=mail a=text")], properties: ["exactly-once"] },
  ["both", outputs("a=mail a=text"), "passed"],
  ["only one", outputs("a=text"), 'the value "mail" is missing'],
  ["a duplicate", outputs("a=mail a=text a=mail"), "exactly-once: a"],
)

const batches = (...all: string[]) => outputs(keyless(...all.map((ids) => ({ ids: [...ids], size: ids.length }))))
application(
  "batches",
  { runs: [batches("ab", "c"), batches("cb", "a")] },
  ["other boundaries", batches("abc"), "passed"],
  ["a loss", batches("ac", "c"), "same-as-baseline: b is missing"],
)

const counts = outputs("n=1 n=2 n=3")
application(
  "a counter",
  { runs: [counts] },
  ["a reset", outputs("n=1 n=2 n=1"), 'the last value of "n" in out is 1, but 3'],
  ["too high", [redelivered, counts, outputs("n=4")], "This may come from duplicates"],
  ["a missing update", outputs("n=1 n=3"), "same-as-baseline"],
  ["too low after poison", [worked("c", "poison"), outputs("n=1 n=2")], "passed"],
)

application(
  "a counter that may be too high, with a tombstone",
  { runs: [[outputs("gone"), counts]], allowOvercount: true },
  ["too high after a redelivery", [redelivered, counts, outputs("gone n=4")], "passed"],
  ["too high without one", [counts, outputs("gone n=4")], "same-as-baseline"],
  ["too low", [redelivered, outputs("gone n=1 n=2")], "reaches only 2, but 3"],
  ["no tombstone", [redelivered, counts], 'the key "gone"'],
)

application(
  "a counter in Kafka Streams",
  { runs: [[counts, outputs("n=3", "sums-changelog")]], properties: ["exactly-once"] },
  ["the cache merges updates", outputs("n=3"), "passed"],
  ["too low", outputs("n=2"), "same-as-baseline"],
)

application(
  "a counter with an invalid input",
  { runs: [[outputs("n=1 n=2"), outputs("c", "dead")]] },
  ["its dead letter repeats", [outputs("n=1 n=2"), outputs("c c", "dead")], "passed"],
  ["that hides no reset", [outputs("n=1 n=1"), outputs("c c", "dead")], "same-as-baseline"],
  ["its dead letter is lost", outputs("n=1 n=2"), "same-as-baseline: c is missing from dead"],
)

application(
  "dead letters without an id",
  { runs: [[outputs("a b"), outputs("oops", "dead")]] },
  ["as many as usual", [outputs("a"), outputs("oops", "dead")], "same-as-baseline: b is missing"],
  ["one more", [outputs("a"), outputs("oops oops", "dead")], "undecided, ambiguous"],
)

application(
  "a running total",
  { runs: [outputs("a=1 b=3 c=6"), outputs("c=3 b=5 a=6")] },
  ["another order", outputs("b=2 a=3 c=6"), "passed"],
  ["a reset", outputs("a=1 b=2 c=5"), "reaches only 5, but 6"],
)

application(
  "rows with a serial id",
  { ...database, runs: [rows("1|a 2|b 3|c")] },
  ["a gap and a duplicate", rows("1|a 51|b 52|b 53|c"), "passed"],
  ["a loss and a duplicate", rows("1|a 2|b 3|b"), "same-as-baseline: c is missing"],
)

application(
  "balances by a numeric id",
  { ...database, runs: [rows("1|10 2|50")], allowOvercount: true },
  ["too high", [redelivered, rows("1|20 2|50")], "passed"],
  ["the smaller one is too low", [redelivered, rows("1|5 2|50")], "reaches only 5, but 10"],
)

application(
  "upserts",
  { ...database, inputSteps: consumed("k=new k=paid"), runs: [rows("k|paid")] },
  ["an update in place", [rows("k|new k|paid"), removed(sinks.results, 0)], "passed"],
  ["a stale row", rows("k|new"), "same-as-baseline: in@1 is missing"],
)

const joined = [consumed("a b"), inputs("a b", "paid"), committed(2, "paid")]
application(
  "a join",
  { input: ["in", "paid"], inputSteps: joined, runs: [outputs("a b")] },
  ["one side is poison", [worked("paid@1", "poison"), outputs("a")], "passed"],
  ["a lost pair", outputs("a"), "same-as-baseline: b is missing"],
)

const tea = [rows("tea"), outputs("tea")]
const jam = [rows("jam"), outputs("jam")]
application(
  "an HTTP service",
  {
    input: undefined,
    load: "load",
    results: "query",
    inputSteps: [request("tea"), request("jam")],
    runs: [[tea, jam]],
  },
  ["a failed request", [tea, request("jam", "unknown")], "passed"],
  ["half of a failed request", [tea, request("jam", "unknown"), rows("jam")], "POST jam is missing from out"],
  ["an accepted request", tea, "same-as-baseline: POST jam is missing"],
)

const updated = (text: string): ChaosTestStep => [rows(`old ${text}`), removed(sinks.results, 0)]
test.each<[string, boolean, ChaosTestStep[]]>([
  ["one value that differs", true, [rows("x"), rows("y")]],
  ["counters that nobody resets", true, [updated("odd|2 even|1"), updated("odd|4 even|2")]],
  ["counters with a version", false, [updated("odd|2|7 even|1|8"), updated("odd|2|9 even|1|10")]],
  [
    "states with a timestamp",
    false,
    [updated("x|on|1700000001 y|off|1700000001"), updated("x|on|1700000002 y|off|1700000002")],
  ],
  ["a random row for each input", false, [rows("u v w"), rows("x y z")]],
])("a baseline of %s cannot see a loss: %s", (_, expected, runs) => {
  expect(calibrate(database, runs).profile?.baseline?.map(cannotDetectLoss)).toEqual([expected])
})

test("a difference without any fault is no violation", () => {
  expect(verdictText(runOf(calibrate({}, [counts]), [abc, outputs("n=4")]))).toContain("undecided, skipped")
})

const balances = (...all: [number, string][]) => outputs(all.map(([count, time]) => ["n", { count, time }]))

application(
  "a count with the latest time in Kafka Streams",
  {
    inputSteps: consumed(["mon", "tue", "wed"].map((time) => ["n", { time }])),
    runs: [[balances([1, "mon"], [2, "tue"], [3, "wed"]), outputs("n=3", "sums-changelog")]],
    allowOvercount: true,
  },
  ["a restored store hides an earlier time", [redelivered, balances([1, "mon"], [4, "wed"], [5, "wed"])], "passed"],
  ["too low", [redelivered, balances([1, "mon"], [2, "wed"])], "same-as-baseline"],
)
