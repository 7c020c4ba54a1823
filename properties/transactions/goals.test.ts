import { expect, test } from "vitest"
import { oneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import { oneLogTransactions } from "../../src/model/transactions/one-log/model.ts"
import { TransactionRun } from "../../test/helpers/clusters/transactions.ts"
import { transactionGoals } from "./goals.ts"
import { allowedOutcomes } from "./not-guaranteed.ts"

const both = ["orders-0", "orders-1"]

/** The goals that the last state of a run reaches. */
function reached(perform: (run: TransactionRun) => TransactionRun, rules = {}) {
  const transactions = oneLogTransactions(oneLogConfig.parse({ transactions: rules }))
  const { state } = perform(new TransactionRun(rules))
  return [...transactionGoals(transactions), ...allowedOutcomes(transactions)]
    .filter((goal) => goal.reached(state, state, { action: "", choice: null }))
    .map(({ name }) => name)
}

const committed = "a-transaction-is-committed"
const aborted = "a-transaction-is-aborted"

test("an undisturbed transaction reaches only the goal of its result", () => {
  expect(reached((run) => run.begin(1, both).settle("HandleEndTxn"))).toEqual([])
  expect(reached((run) => run.begin(1, both).settle())).toEqual([committed])
  expect(reached((run) => run.begin(1, both, "abort").settle())).toEqual([aborted])
})

test("a commit becomes visible after its response, one partition at a time", () => {
  const late = "a-commit-is-not-visible-yet"
  expect(reached((run) => run.begin(1, both).settle("AppendMarker"))).toEqual([late])
  expect(reached((run) => run.begin(1, both).settle("marker0/app/orders-1"))).toEqual([
    committed,
    "a-commit-is-partly-visible",
    late,
  ])
})

test("a successor aborts an open transaction, and fences its producer", () => {
  expect(
    reached((run) => run.begin(1).settle("HandleEndTxn").do("StartProducer").settle("producer1").settle()),
  ).toEqual(["the-coordinator-aborts-a-transaction", "a-producer-is-fenced"])
})

test("a new coordinator sends the markers of a prepared transaction again", () => {
  expect(reached((run) => run.begin(1).settle("CompleteTransaction").do("ChangeCoordinator").settle())).toEqual([
    committed,
    "a-new-coordinator-finishes-a-transaction",
    "a-marker-is-repeated",
  ])
  expect(reached((run) => run.begin(1).settle("HandleEndTxn").do("ChangeCoordinator").settle())).toEqual([committed])
})

test("two transactions leave a gap, and can use up the epochs", () => {
  const twice = (run: TransactionRun) => run.begin(1).settle().begin(1).settle()
  expect(reached(twice)).toEqual([committed, "offsets-have-gaps"])
  expect(reached(twice, { maxEpoch: 2 })).toEqual([committed, "a-producer-runs-out-of-epochs", "offsets-have-gaps"])
})

test("transactions interleave only if neither comes first in every partition", () => {
  const rules = { producers: [{}, { transactionalId: "other" }] }
  const first = (run: TransactionRun) => run.begin(1, both).until("AcknowledgeAppend")
  const interleave = "transactions-interleave"
  expect(reached((run) => first(run).begin(2, both).settle("producer1").settle(), rules)).toContain(interleave)
  expect(reached((run) => first(run).begin(2, both).settle("producer2").settle(), rules)).not.toContain(interleave)
})

test("the retry of a commit is fenced, although its first copy has committed", () => {
  const perform = (run: TransactionRun) =>
    run
      .begin(1)
      .settle("HandleEndTxn")
      .do("RepeatRequest")
      .settle("producer1")
      .do("StartProducer")
      .settle("producer1")
      .settle()
  expect(reached(perform)).toEqual(["a-producer-is-fenced", "a-failed-commit-takes-effect"])
})

test("a late abort ends the next transaction only with KIP-98", () => {
  const perform = (run: TransactionRun) =>
    run
      .begin(1, ["orders-0"], "abort")
      .settle("HandleEndTxn")
      .do("RepeatRequest")
      .settle("late1")
      .begin(1)
      .settle("HandleEndTxn")
      .settle("producer1")
      .settle()
  expect(reached(perform, { version: "KIP-98" })).toContain("a-late-request-ends-the-next-transaction")
  expect(reached(perform)).toEqual([committed, aborted])
})

test("read_uncommitted shows an aborted record", () => {
  expect(reached((run) => run.begin(1, both, "abort").settle(), { isolationLevel: "read_uncommitted" })).toEqual([
    aborted,
    "an-aborted-record-is-visible",
  ])
})
