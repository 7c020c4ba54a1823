import { expect, test } from "vitest"
import { type Always, applyEffect } from "../../src/engine/index.ts"
import { kraftClusterConfig, kraftTransactions } from "../../src/model/kraft/index.ts"
import { noteError } from "../../src/model/transactions/history.ts"
import { oneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import { oneLogTransactions } from "../../src/model/transactions/one-log/model.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import { invariant } from "../../src/support/errors.ts"
import { ReplicatedRun } from "../../test/helpers/clusters/replicated.ts"
import { TransactionRun } from "../../test/helpers/clusters/transactions.ts"
import { hasCause } from "./error-causes.ts"
import { producersFailForAReason } from "./fencing.ts"
import { findSkippedByGroup } from "./group/inputs.ts"

test.each([
  ["PRODUCER_FENCED", "transactionTimeouts", "applicationAborts"],
  ["PRODUCER_FENCED", "transactionTimeouts", "rebalances"],
  ["PRODUCER_FENCED", "transactionTimeouts", "leaderChanges"],
  ["PRODUCER_FENCED", "transactionTimeouts", "lateRequests"],
  ["PRODUCER_FENCED", "transactionTimeouts", "coordinatorChanges"],
  ["INVALID_PRODUCER_EPOCH", "transactionTimeouts", "lateMarkers"],
  ["INVALID_TXN_STATE", "lateMarkers", "idExpiries"],
  ["INVALID_TXN_STATE", "failedSends", "leaderChanges"],
  ["UNKNOWN_MEMBER_ID", "rebalances", "transactionTimeouts"],
  ["ILLEGAL_GENERATION", "rebalances", "applicationAborts"],
  ["INVALID_PRODUCER_ID_MAPPING", "idExpiries", "coordinatorChanges"],
] as const)("%s is explained by %s, but not by %s", (error, cause, other) => {
  const { state } = new TransactionRun()
  const property = producersFailForAReason(
    oneLogTransactions(oneLogConfig.parse({ budgets: state.budgets })),
  ) as Always<TransactionalState>
  const after = (fault: string): TransactionalState =>
    applyEffect(state, ({ budgets, history }) => {
      budgets[fault] = 0
      history.producerErrors[1] = error
    })
  expect(property.broken(after(cause))).toBeNull()
  expect(property.broken(after(other))).toEqual({ producer: 1, error })
})

const visibleAborted = ["only-committed-is-visible"]

test.each([
  [1, "orders-0", "app", true, []],
  [1, "orders-0", "app", false, visibleAborted],
  [2, "payments-0", "app", true, visibleAborted],
  [3, "__transaction_state-0", "app", true, []],
  [3, "__transaction_state-0", "app", false, visibleAborted],
  [3, "__transaction_state-0", "other", true, visibleAborted],
])(
  "if topic %i has lost an entry of %s for the id %s (a leader lacked it: %s), a visible aborted record of app in orders-0 violates %j",
  (topicId, partition, id, isMissed, violated) => {
    const run = new ReplicatedRun("cluster")
      .do("BeginTransaction", { partitions: ["orders-0"], result: "commit" })
      .settle()
    run.state = applyEffect(run.state, ({ history }) => {
      const written = { epoch: 0, content: { kind: "state", id, state: null }, isMissed }
      history.affected = { entry: { topicId, partition, offset: 0, causes: ["disk"], written } }
      history.atRisk[`${topicId}/${partition}`] = 0
      Object.assign(history.begun[1] ?? {}, { called: "abort" })
    })
    expect(run.broken()).toEqual(violated)
  },
)

test("a deleted topic does not exempt the coordinator", () => {
  const run = new ReplicatedRun("kraft", { budgets: { topicsDeleted: 1 } }).do("DeleteTopic")
  run.state = applyEffect(run.state, ({ history }) => {
    history.illegalTransition = { id: "app", from: "Empty", to: "PrepareCommit", producerEpoch: 0 }
  })
  expect(run.broken()).toEqual(["no-illegal-transition"])
})

test("only a later producer fences, and a late request only one that has sent InitProducerId", () => {
  const run = new TransactionRun()
  const transactions = oneLogTransactions(oneLogConfig.parse({ budgets: run.state.budgets }))
  const fenced = (): readonly number[] =>
    [1, 2].filter((one) => hasCause(transactions, run.state, one, "PRODUCER_FENCED"))
  run.do("StartProducer").settle()
  expect(fenced()).toEqual([1])
  run.begin(2).do("RepeatRequest")
  expect(fenced()).toEqual([1, 2])
  for (const error of ["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_SERVER_ERROR", "UNKNOWN_TOPIC_OR_PARTITION"] as const)
    expect(hasCause(transactions, run.state, 1, error)).toBe(false)
})

test.each([
  ["PRODUCER_FENCED", 1, []],
  ["PRODUCER_FENCED", 3, ["producers-fail-for-a-reason"]],
  ["OUT_OF_ORDER_SEQUENCE_NUMBER", 3, []],
  ["OUT_OF_ORDER_SEQUENCE_NUMBER", 2, ["producers-fail-for-a-reason"]],
  ["INVALID_PRODUCER_ID_MAPPING", 1, []],
  ["INVALID_PRODUCER_ID_MAPPING", 3, ["producers-fail-for-a-reason"]],
] as const)("%s after the session of broker %i has expired violates %j", (error, broker, violated) => {
  const run = new ReplicatedRun("kraft", { budgets: { sessionExpiries: 1 } })
  const expiry = run.model.actions.find(({ spends }) => spends === "sessionExpiries")?.name ?? ""
  run
    .do("BeginTransaction", { partitions: ["orders-0"] })
    .settle()
    .do(expiry, { broker })
    .settle()
  run.state = applyEffect(run.state, ({ history }) => {
    history.producerErrors[1] = error
    history.errorContexts = {
      1: { request: "Produce", deposed: [broker === 1 ? "__transaction_state-0" : "orders-0"] },
    }
  })
  expect(run.broken()).toEqual(violated)
})

test.each(["kraft", "cluster"] as const)("in %s, a deleted topic exempts only its own partitions", (mode) => {
  const violatedWithout = (topic: string): readonly string[] => {
    const run = new ReplicatedRun(mode, { budgets: { topicsDeleted: 1, reads: 1 } })
    run
      .do("BeginTransaction", { partitions: ["orders-0"], result: "commit" })
      .settle()
      .do("ReadPartition")
    run.state = applyEffect(run.do("DeleteTopic", { topic }).settle().state, ({ history }) => {
      Object.assign(history.begun[1] ?? {}, { called: "abort" })
    })
    return run.broken()
  }
  expect(violatedWithout("orders")).toEqual([])
  expect(violatedWithout("payments")).toEqual(["only-committed-is-visible"])
})

test("with the fix of skipped-marker, the deletion of another topic skips no marker of an offline partition", () => {
  const run = new ReplicatedRun("cluster", {
    transactions: { unknownPartition: "confirmed" },
    budgets: { topicsDeleted: 1, brokerCrashes: 1 },
  })
  run.do("BeginTransaction", { partitions: ["orders-0"] }).settle("AppendMarker")
  run.do("DeleteTopic", { topic: "payments" }).do("CrashBroker", { broker: 3 })
  run.state = applyEffect(run.state, ({ metadata }) => {
    delete metadata[1]?.partitions["orders-0"]
  })
  expect(run.choices("SkipUnknownPartition")).toEqual([])
})

test("an input whose commit was called, but aborted, is not processed", () => {
  const rules = { application: "exactly-once", inputs: 2 }
  const transactions = oneLogTransactions(oneLogConfig.parse({ transactions: rules }))
  const { state } = new TransactionRun(rules).settle()
  const aborted = applyEffect(state, ({ logs }) => {
    const marker = logs["__consumer_offsets-0"]?.entries.find((entry) => entry?.content?.kind === "marker")
    Object.assign(marker?.content ?? {}, { result: "abort" })
  })
  expect(findSkippedByGroup(transactions, state)).toBeNull()
  expect(findSkippedByGroup(transactions, aborted)).toEqual({ input: 0, offset: 2 })
})

test("a timeout fences only its own transactional id", () => {
  const rules = { producers: [{}, { transactionalId: "other" }] }
  const run = new TransactionRun(rules)
  const transactions = oneLogTransactions(oneLogConfig.parse({ transactions: rules, budgets: run.state.budgets }))
  run.begin(1).settle("HandleEndTxn").do("TimeOutTransaction")
  expect([1, 2].map((one) => hasCause(transactions, run.state, one, "PRODUCER_FENCED"))).toEqual([true, false])
})

test.each(["kraft", "cluster"] as const)(
  "in %s, a crash explains errors only of the logs that the broker led",
  (mode) => {
    const violatedAfter = (broker: number): readonly string[] => {
      const run = new ReplicatedRun(mode, { budgets: { brokerCrashes: 1 } })
      run.state = applyEffect(run.do("CrashBroker", { broker }).state, ({ history }) => {
        history.producerErrors[1] = "PRODUCER_FENCED"
        history.errorContexts = { 1: { request: "InitProducerId", deposed: [] } }
      })
      return run.broken()
    }
    expect([1, 3].map(violatedAfter)).toEqual([[], ["producers-fail-for-a-reason"]])
  },
)

test.each(["kraft", "cluster"] as const)("in %s, no marker may wait for a deleted partition", (mode) => {
  const run = new ReplicatedRun(mode, { budgets: { topicsDeleted: 1 } })
  run.do("BeginTransaction", { partitions: ["orders-0"] }).settle("AppendMarker")
  run.do("DeleteTopic", { topic: "orders" }).settle("AppendMarker", "SkipUnknownPartition")
  expect(run.broken("afterHealing")).toEqual(["transactions-end"])
  expect(run.settle().broken("afterHealing")).toEqual([])
})

test.each([
  ["INVALID_PRODUCER_EPOCH", 1],
  ["INVALID_PRODUCER_ID_MAPPING", 1],
  ["OUT_OF_ORDER_SEQUENCE_NUMBER", 3],
] as const)("a leader change explains %s only if it came before broker %i resigned", (error, broker) => {
  const run = new ReplicatedRun("kraft", { budgets: { sessionExpiries: 1 } })
  const topics = { orders: {}, payments: {} }
  const transactions = kraftTransactions(kraftClusterConfig.parse({ kafka: { topics }, transactions: {} }))
  const expiry = run.model.actions.find(({ spends }) => spends === "sessionExpiries")?.name ?? ""
  run.do("BeginTransaction", { partitions: ["orders-0"] })
  const request = Object.values(run.state.calls).find((call) => call !== null)?.request
  invariant(transactions && request?.kind === "Produce", "the producer sends a record")
  const violatedByError = (): readonly string[] => {
    run.state = applyEffect(run.state, (draft) => noteError(transactions, draft, request, error))
    return run.settle().broken()
  }
  const ofBroker = run.model.actions.map(({ name }) => [name, { broker }] as const)
  run
    .settle()
    .do(expiry, { broker })
    .settle(...ofBroker)
  expect(violatedByError()).toEqual([])
  expect(violatedByError()).toEqual(["producers-fail-for-a-reason"])
})
