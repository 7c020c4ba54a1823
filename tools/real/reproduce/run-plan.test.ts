import { expect, test } from "vitest"
import type { PartitionView, RecordedRound } from "../../../src/driver/instance/recording.ts"
import { requirePlan, traceOf, uncleanElection } from "../../../test/helpers/real-replay/reproduction-traces.ts"
import { type ReproductionResult, runPlan } from "./run-plan.ts"

const plan = requirePlan(traceOf("acknowledged-records-survive", uncleanElection, { uncleanElection: "on" }))

/** A cluster that does what the model expects, except after one step. */
const performed = (step: number, change: (round: RecordedRound) => RecordedRound): Promise<ReproductionResult> =>
  runPlan(
    plan,
    async (plannedMove) =>
      plannedMove.step === step
        ? change(plannedMove.expected as RecordedRound)
        : (plannedMove.expected as RecordedRound),
    () => undefined,
  )

const withView =
  (values: Partial<PartitionView>) =>
  (round: RecordedRound): RecordedRound => ({
    ...round,
    topics: { orders: round.topics?.orders?.map((view) => ({ ...view, ...values })) ?? [] },
  })

test("a cluster that loses the record reproduces the trace, whatever its leader epochs", async () => {
  expect(await performed(6, withView({ epoch: 40 }))).toEqual({
    answer: "reproduced",
    shown: "Kafka acknowledged record 1 with acks=all, and broker 2, the leader of orders-0, does not have it",
  })
})

test("a cluster that keeps the record, or refuses it, differs at that step", async () => {
  expect(await performed(6, withView({ logs: { 2: [1] } }))).toMatchObject({
    answer: "differs",
    plannedMove: { step: 6 },
    deviations: [{ topic: "orders", fields: ["logs"] }],
  })
  expect(await performed(3, (round) => ({ ...round, answers: { orders: "NOT_ENOUGH_REPLICAS" } }))).toMatchObject({
    answer: "differs",
    plannedMove: { step: 3 },
    deviations: [{ real: { answer: "NOT_ENOUGH_REPLICAS" }, model: { answer: "NONE" } }],
  })
})

test("a violation that nobody has seen is not reproduced", async () => {
  expect(await performed(6, ({ topics: _, ...round }) => round)).toMatchObject({ answer: "cannot-be-staged", step: 6 })
})
