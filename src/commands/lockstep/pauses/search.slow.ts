import { expect, test } from "vitest"
import { systems } from "../../../../properties/systems.ts"
import { fails, planned, traceOf, type Written } from "../../../../test/staged-traces.ts"
import { isThorough } from "../../../../test/thorough.ts"
import { findTrace } from "../../../formats/trace/find-trace.ts"
import { readTrace, type Trace } from "../../../formats/trace/read.ts"
import { noKraftBudgets } from "../../../model/kraft/index.ts"
import { packageRoot } from "../../../support/package-root.ts"
import { moveText } from "../instance/words.ts"
import { expectedRounds } from "../reproduce/enact.ts"
import { perform } from "../reproduce/perform.ts"
import type { Cue, Plan, StagedRound } from "../reproduce/plan.ts"
import { planOrStandIn } from "../reproduce/stand-in.ts"
import { timesFor } from "./times.ts"

function shipped(name: string): Trace {
  const { path, shownAs } = findTrace(name, packageRoot)
  return { ...readTrace(path, systems), file: shownAs }
}

/** The cues after the topic is created. A star marks a cue during a pause. */
const script = ({ cues }: Plan): readonly string[] =>
  cues.slice(1).map(({ move, timer, isInPause }) => {
    const text = timer === undefined ? moveText(move).replace(" partition=0", "") : `${timer.of} of ${timer.broker}`
    return isInPause ? `* ${text}` : text
  })

const write: Written = ["Produce", { client: 1, partition: "orders-0", acks: "all" }]

const withUncleanElection = (steps: readonly Written[], prompt: readonly string[]): Plan => {
  const budgets = { ...noKraftBudgets, brokerCrashes: 1, records: 1, slowFollowers: 1, sessionExpiries: 1 }
  return planned(traceOf("acknowledged-records-survive", steps, { uncleanElection: "on" }, { prompt, budgets }))
}

const slowFollower = (): Plan =>
  withUncleanElection(
    [write, ["ShrinkIsrOfSlowFollower", { leader: 1, follower: 2, partition: "orders-0" }], ...fails(1)],
    ["clients", "control"],
  )

test.runIf(isThorough)("the missed epoch is staged by a longer trace, with three pauses and a write that waits", () => {
  const { trace, plan } = planOrStandIn(shipped("missed-epoch")) as { trace: Trace; plan: Plan }
  expect(trace.file).toBe("traces/real/missed-epoch.yaml")
  expect(plan.notes[0]).toContain("is used instead of traces/bugs/missed-epoch.yaml")
  expect(script(plan)).toEqual([
    "reassign replicas=[1,2,3]",
    ...["* pause broker 1", "* write record=1", "* pause broker 2", "* resume broker 1", "* elect-preferred"],
    ...["* stop broker 1", "* pause broker 3", "* resume broker 2", "* stop broker 2", "* resume broker 3"],
  ])
  const rounds = expectedRounds(plan.cues)
  expect([rounds[3]?.answers, rounds[9]?.late]).toEqual([{ orders: "OPEN" }, { 1: "NONE" }])
  expect(timesFor(plan.cues)).toEqual({ sessionMs: 60_000 })
})

test("a crash that the controller notices late is a pause, and then a kill", () => {
  const plan = planned(shipped("real/removed-replica"))
  expect(script(plan).slice(-3)).toEqual(["* pause broker 3", "* reassign replicas=[1,2]", "kill broker 3"])
  expect([timesFor(plan.cues), timesFor(plan.cues, 3)]).toEqual([{ sessionMs: 8000 }, { sessionMs: 24_000 }])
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
  const { sessionMs = 0, lagMs = sessionMs } = timesFor(plan.cues) ?? {}
  expect(sessionMs).toBeGreaterThan(2 * lagMs)
})

test("a session that expires is a pause that outlasts it", () => {
  const read = (broker: number): Written => ["ReadMetadata", { broker, upTo: "newest" }]
  const commit: Written = ["CommitMetadata", {}]
  const fenced: readonly Written[] = [["ExpireSession", { broker: 2 }], commit, read(1)]
  const plan = withUncleanElection(
    [...fenced, write, ...fails(1), ["SendHeartbeat", { broker: 2 }], commit],
    ["clients"],
  )
  expect(script(plan)).toEqual(["pause broker 2", "write record=1", "kill broker 1", "resume broker 2"])
  expect(timesFor(plan.cues)).toBeUndefined()
})

test("a cluster that refuses the open write differs from the model", async () => {
  const plan = slowFollower()
  const staged = (late: string) => {
    const play = async ({ move, expected = move }: Cue): Promise<StagedRound> =>
      "late" in expected ? { ...expected, late: { 1: late } } : expected
    return perform(plan, play, () => {})
  }
  expect(await staged("NONE")).toMatchObject({ answer: "reproduced" })
  expect(await staged("NOT_ENOUGH_REPLICAS_AFTER_APPEND")).toMatchObject({ answer: "differs", cue: { step: 2 } })
})
