import { expect, test } from "vitest"
import {
  after,
  type ChaosTestStep,
  committed,
  consumed,
  crashed,
  endOfInput,
  event,
  exited,
  fault,
  fetched,
  inputs,
  outputs,
  reported,
  request,
  runStateAfter,
  specOf,
  started,
  worked,
} from "../../../../test/chaos-events.ts"
import { decideEnd, mayAwaitTimeouts } from "./ending.ts"
import type { RunSpecification } from "./specification.ts"

const ab = consumed("a b")
const kill = fault("kill")
const whole = [ab, outputs("a b")]
const withoutB = [ab, outputs("a")]
const waiting = [inputs("a b"), fetched(0, 2), committed(1), outputs("a")]
const first = specOf()
const plain = specOf({}, whole)
const producer = specOf({ input: undefined })
const firstOfBaseline = specOf({ expect: "baseline" })
const filter = specOf({ expect: "baseline" }, withoutB)
const http = specOf({ input: undefined, load: "load" })
const times = (count: number, step: (index: number) => ChaosTestStep): ChaosTestStep =>
  Array.from({ length: count }, (_, index) => step(index))
/** Every 10 s for longer than any wait. */
const forever = (step: (index: number) => ChaosTestStep): ChaosTestStep =>
  times(20, (index) => [step(index), after(10)])

// The timeout is 30 s. Each row has the ending, and the last second before it.
test.each<[string, RunSpecification, ChaosTestStep, string, number]>([
  ["all has arrived", plain, [whole, kill], "caught-up", -1],
  ["a committed input is missing", plain, [withoutB, kill], "drained", 5],
  ["the same in a second attempt", { ...plain, waits: "long" }, [withoutB, kill], "drained", 30],
  ["the same with an outbox", specOf({ results: "query" }), [withoutB, kill], "drained", 30],
  ["the same with slow outputs", specOf({}, [ab, after(4), outputs("a b")]), [withoutB, kill], "drained", 8],
  ["the same in the first run", first, withoutB, "drained", 15],
  ["the same in a rerun of that", { ...first, waits: "briefly" }, withoutB, "drained", 5],
  ["an input waits", plain, [waiting, kill], "stalled", 75],
  ["the same in a rerun", { ...plain, waits: "briefly" }, [waiting, kill], "stalled", 30],
  ["a commit is due", specOf({ properties: ["commits-catch-up"] }), [waiting, outputs("b")], "stalled", 75],
  ["a join waits", specOf({ input: ["in", "paid"] }), [withoutB, inputs("b", "paid"), kill], "stalled", 75],
  ["a slow record repeats", plain, [waiting, fault("slow"), times(4, () => worked("b", "slow"))], "repeating", 10],
  ["an exit", plain, [waiting, kill, exited()], "exited", -1],
  ["seven crashes", plain, [waiting, kill, after(1), times(7, () => crashed)], "stalled", 75],
  ["eight crashes", plain, [waiting, kill, after(1), times(8, () => crashed)], "crash-loop", -1],
  ["two crashes before any work", first, [crashed, crashed], "crashed", -1],
  ["a slow start", plain, [waiting, event("start", { instance: "instance 2" })], "never-started", 120],
  ["a failed query", plain, event("harnessError", { message: "no table" }), "unobservable", -1],
  ["as in the baseline", filter, [withoutB, kill], "caught-up", -1],
  ["a filter that commits only what it keeps", filter, [waiting, kill], "caught-up", 5],
  ["the same in the first run", firstOfBaseline, waiting, "drained", 36],
  ["a baseline waits for updates", firstOfBaseline, [whole, after(1), outputs("a=paid")], "caught-up", 2],
  ["a producer is done", producer, reported("acknowledged", "a"), "caught-up", 3],
  ["endless duplicates", plain, [waiting, kill, forever(() => outputs("a"))], "stalled", 75],
  ["endless heartbeats", plain, [withoutB, kill, forever(() => outputs("beat", "health"))], "drained", 25],
  [
    "endless retries through the input topic",
    plain,
    [withoutB, kill, forever((n) => [outputs("b", "in"), committed(n + 2)])],
    "stalled",
    75,
  ],
  [
    "endless retries of a request",
    http,
    [request("tea"), kill, forever(() => request("jam", "unknown"))],
    "drained",
    30,
  ],
  [
    "endless sends without a result",
    producer,
    forever((n) => [reported("sent", `r${n}`), outputs(`r${n}`)]),
    "stalled",
    75,
  ],
])("%s", (_, spec, steps, ending, seconds) => {
  const run = runStateAfter(spec, started, endOfInput(spec), steps)
  if (seconds >= 0) expect(decideEnd(run, seconds)).toBeUndefined()
  expect(decideEnd(run, seconds + 1)).toBe(ending)
})

test("a run goes on while faults or inputs are to come", () => {
  expect(decideEnd(runStateAfter(plain, started, whole), 1000)).toBeUndefined()
  expect(decideEnd(runStateAfter(plain, started, whole, event("faultsEnded", {})), 10)).toBeUndefined()
})

test.each<[string, ChaosTestStep, boolean]>([
  ["after a fault", kill, true],
  ["without a fault", [], false],
  ["a fourth time", [kill, times(3, () => event("expiry", {}))], false],
])("whether silent members expire %s", (_, steps, expected) => {
  expect(mayAwaitTimeouts(runStateAfter(plain, started, waiting, endOfInput(plain), steps), 7)).toBe(expected)
})
