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
  refused,
  reported,
  request,
  runStateAfter,
  specOf,
  started,
  worked,
} from "../../../test/helpers/chaos/chaos-events.ts"
import { decideEnd, findInputToProbe } from "./ending.ts"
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

/** A timeout of this length is last seen at `until`. */
const timer = (isTransaction: boolean, seconds: number, until: number, since = 0): ChaosTestStep => [
  after(until),
  event("waiting", { isTransaction, seconds, since, timeout: "" }),
]
const retries = (error: string) => times(40, () => [refused("Produce", error), after(10)])
const restarting = [event("start", { instance: "instance 2" }), event("up", { instance: "instance 2" })]

// The timeout is 30 s. Each row has the ending, and the last second before it.
test.each<[string, RunSpecification, ChaosTestStep, string, number]>([
  ["all has arrived", plain, [whole, kill], "caught-up", -1],
  ["a committed input is missing", plain, [withoutB, kill], "drained", 5],
  ["the same in a second attempt", { ...plain, waits: "long" }, [withoutB, kill], "drained", 30],
  ["the same with an outbox", specOf({ results: "query" }), [withoutB, kill], "drained", 30],
  ["the same with slow outputs", specOf({}, [ab, after(4), outputs("a b")]), [withoutB, kill], "drained", 8],
  ["the same in the first run", first, withoutB, "drained", 15],
  ["the same in a rerun of that", { ...first, waits: "briefly" }, withoutB, "drained", 5],
  ["the same with a loss timeout", { ...plain, lossTimeout: 100 }, [withoutB, kill], "drained", 100],
  ["the same on busy cores", plain, [withoutB, kill, after(4), event("saturation", { seconds: 4 })], "drained", 7],
  ["the same with an open transaction", plain, [withoutB, kill, timer(true, 900, 20)], "drained", 25],
  ["the same before a new instance reads", plain, [withoutB, kill, restarting], "stalled", 75],
  ["a rebalance waits for its timeout", plain, [waiting, kill, timer(false, 300, 300)], "stalled", 315],
  ["a timeout that began much later", plain, [waiting, kill, timer(false, 45, 140, 100)], "stalled", 75],
  ["a timeout above five minutes", plain, [waiting, kill, timer(true, 900, 74)], "stalled", 75],
  [
    "the brokers got no processor time",
    plain,
    [waiting, kill, after(50), event("lag", { seconds: 20 })],
    "stalled",
    95,
  ],
  ["a producer retries", plain, [waiting, kill, retries("OUT_OF_ORDER_SEQUENCE_NUMBER")], "stalled", 305],
  ["a fenced producer goes on", plain, [waiting, kill, retries("INVALID_PRODUCER_EPOCH")], "stalled", 75],
  ["heartbeats in the input topic", plain, [withoutB, kill, forever(() => outputs("tick", "in"))], "drained", 25],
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

const skipped = [inputs("a b"), fetched(0, 2), outputs("b"), kill]

test.each<[string, ChaosTestStep, string | undefined]>([
  ["has left an input behind", skipped, "a"],
  ["commits offsets", [skipped, committed(0)], undefined],
  ["has got no further", [inputs("a b"), fetched(0, 2), kill], undefined],
  ["was restarted already", [skipped, event("probe", { id: "a" })], undefined],
])("whether a restart probes a consumer that %s", (_, steps, id) => {
  expect(findInputToProbe(runStateAfter(plain, started, endOfInput(plain), steps), 11)).toBe(id)
})
