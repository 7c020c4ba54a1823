import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { findTrace } from "../../../src/formats/trace/find-trace.ts"
import { readTrace, type Trace } from "../../../src/formats/trace/read.ts"
import { noKraftBudgets } from "../../../src/model/kraft/index.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { fails, requirePlan, traceOf, type WrittenStep } from "../../../test/helpers/real-replay/reproduction-traces.ts"
import { describeMove } from "../compare/format.ts"
import { computeTimeouts } from "../runner/times.ts"
import type { PlannedMove, ReproductionPlan, ReproductionRound } from "./plan.ts"
import { runPlan } from "./run-plan.ts"
import { expectedRounds } from "./simulate.ts"
import { planOrSubstitute } from "./substitute.ts"

function shipped(name: string): Trace {
  const { path, shownAs } = findTrace(name, packageRoot)
  return { ...readTrace(path, systems), file: shownAs }
}

/** The cues after the topic is created. A star marks a cue during a pause. */
const script = ({ plannedMoves }: ReproductionPlan): readonly string[] =>
  plannedMoves.slice(1).map(({ move, timer, isInPause }) => {
    const text = timer === undefined ? describeMove(move).replace(" partition=0", "") : `${timer.of} of ${timer.broker}`
    return isInPause ? `* ${text}` : text
  })

const write: WrittenStep = ["Produce", { client: 1, partition: "orders-0", acks: "all" }]

const withUncleanElection = (steps: readonly WrittenStep[], prompt: readonly string[]): ReproductionPlan => {
  const budgets = { ...noKraftBudgets, brokerCrashes: 1, records: 1, slowFollowers: 1, sessionExpiries: 1 }
  return requirePlan(traceOf("acknowledged-records-survive", steps, { uncleanElection: "on" }, { prompt, budgets }))
}

const slowFollower = (): ReproductionPlan =>
  withUncleanElection(
    [write, ["ShrinkIsrOfSlowFollower", { leader: 1, follower: 2, partition: "orders-0" }], ...fails(1)],
    ["clients", "control"],
  )

test("the missed epoch is staged by a longer trace, with three pauses and a write that waits", () => {
  const { trace, plan } = planOrSubstitute(shipped("missed-epoch")) as { trace: Trace; plan: ReproductionPlan }
  expect(trace.file).toBe("traces/real/missed-epoch.yaml")
  expect(plan.notes[0]).toContain("is used instead of traces/bugs/missed-epoch.yaml")
  expect(script(plan)).toEqual([
    "reassign replicas=[1,2,3]",
    ...["* pause broker 1", "* write record=1", "* pause broker 2", "* resume broker 1", "* elect-preferred"],
    ...["* stop broker 1", "* pause broker 3", "* resume broker 2", "* stop broker 2", "* resume broker 3"],
  ])
  const rounds = expectedRounds(plan.plannedMoves)
  expect([rounds[3]?.answers, rounds[9]?.late]).toEqual([{ orders: "OPEN" }, { 1: "NONE" }])
  expect(computeTimeouts(plan.plannedMoves)).toEqual({ sessionMs: 60_000 })
})

test("a crash that the controller notices late is a pause, and then a kill", () => {
  const plan = requirePlan(shipped("real/removed-replica"))
  expect(script(plan).slice(-3)).toEqual(["* pause broker 3", "* reassign replicas=[1,2]", "kill broker 3"])
  expect([computeTimeouts(plan.plannedMoves), computeTimeouts(plan.plannedMoves, 3)]).toEqual([
    { sessionMs: 8000 },
    { sessionMs: 24_000 },
  ])
})

test("a slow follower is paused until it leaves the ISR, which is before its session ends", () => {
  const plan = slowFollower()
  expect(script(plan)).toEqual([
    "* pause broker 2",
    "* write record=1",
    "* lag of 2",
    "* kill broker 1",
    "resume broker 2",
  ])
  const { sessionMs = 0, lagMs = sessionMs } = computeTimeouts(plan.plannedMoves) ?? {}
  expect(sessionMs).toBeGreaterThan(2 * lagMs)
})

test("a session that expires is a pause that outlasts it", () => {
  const read = (broker: number): WrittenStep => ["ReadMetadata", { broker, upTo: "newest" }]
  const commit: WrittenStep = ["CommitMetadata", {}]
  const fenced: readonly WrittenStep[] = [["ExpireSession", { broker: 2 }], commit, read(1)]
  const plan = withUncleanElection(
    [...fenced, write, ...fails(1), ["SendHeartbeat", { broker: 2 }], commit],
    ["clients"],
  )
  expect(script(plan)).toEqual(["pause broker 2", "write record=1", "kill broker 1", "resume broker 2"])
  expect(computeTimeouts(plan.plannedMoves)).toBeUndefined()
})

test("a cluster that refuses the open write differs from the model", async () => {
  const plan = slowFollower()
  const staged = (late: string) => {
    const perform = async ({ move, expected = move }: PlannedMove): Promise<ReproductionRound> =>
      "late" in expected ? { ...expected, late: { 1: late } } : expected
    return runPlan(plan, perform, () => {})
  }
  expect(await staged("NONE")).toMatchObject({ answer: "reproduced" })
  expect(await staged("NOT_ENOUGH_REPLICAS_AFTER_APPEND")).toMatchObject({
    answer: "differs",
    plannedMove: { step: 2 },
  })
})
