import { expect, test } from "vitest"
import { exhaustive } from "../../src/engine/index.ts"
import { kraftTransactions } from "../../src/model/kraft/index.ts"
import { oneLogTransactions } from "../../src/model/transactions/one-log/model.ts"
import { checkResponses } from "../../src/oracle/history/judge-history.ts"
import { historyOf } from "../../src/oracle/history/read/history.ts"
import { allFixes, transactionHistories } from "../../test/helpers/generated/transaction-histories.ts"
import { scenarioWith } from "../../test/helpers/model/small-configs.ts"
import { buildTransactionHistory } from "./client-history.ts"

const consumers = { isolationLevel: "read_committed", offsetReset: "earliest" }
const older = { protocol: "KIP-98" }
const faults = { producerCrashes: 1, lateRequests: 2, failedSends: 1, transactionTimeouts: 1, stateWriteTimeouts: 1 }
const budgets = { ...faults, transactionsBegun: 4, producerStarts: 2, lateMarkers: 1, reads: 2 }

/** Expects that the judge allows all these histories, and that they are not empty. */
function expectAllowed(histories: readonly (readonly object[])[], f: string) {
  for (const events of histories)
    expect(checkResponses(historyOf(events)).verdict, events.map((event) => JSON.stringify(event)).join("\n")).toBe(
      "passed",
    )
  const succeeding = histories.filter((events) =>
    events.some((one) => "f" in one && one.f === f && "type" in one && one.type === "ok"),
  )
  expect(succeeding.length).toBeGreaterThan(histories.length / 5)
}

test.each([
  ["commit", { producers: [{}, {}, {}] }],
  ["commit", { producers: [older, {}, older], maxEpoch: 3 }],
  [
    "commit",
    { producers: [older, { transactionalId: "other" }], version: "KIP-98", isolationLevel: "read_uncommitted" },
  ],
  ["send-offsets", { producers: [{}, { transactionalId: "other" }], application: "exactly-once" }],
  ["commit-offsets", { application: "auto-commit" }],
])("the judge allows all that clients see of the corrected model: %s with %j", (f, rules) => {
  const { model, config } = scenarioWith("transactions", {
    transactions: { ...consumers, ...allFixes, ...rules },
    budgets: { ...budgets, coordinatorChanges: 2, leaderChanges: 1, idExpiries: 1, rebalances: 1 },
  })
  expectAllowed(transactionHistories(oneLogTransactions(config as never), model as never, 50, 120), f)
})

test("and all that they see of it on replicas", () => {
  const { model, config } = scenarioWith("kraft", {
    kafka: { clients: 0, topics: { orders: { partitions: 2, replicationFactor: 2, minInsyncReplicas: 1 } } },
    transactions: { ...consumers, ...allFixes },
    prompt: ["checkpoints", "elections", "control"],
    budgets: { ...budgets, brokerCrashes: 2, sessionExpiries: 2, preferredElections: 1 },
  })
  expectAllowed(transactionHistories(kraftTransactions(config as never) as never, model as never, 20, 200), "commit")
})

const allPrompt = ["answers", "partitions", "verification", "coordinator"]
const twoRecords = { kafka: { partitions: 2 }, transactions: { recordsPerTransaction: 2 } }

test.each([
  {
    what: "a torn transaction",
    broken: "one-outcome",
    ...twoRecords,
    prompt: allPrompt.slice(0, -1),
    budgets: { transactionsBegun: 1, coordinatorChanges: 2, transactionTimeouts: 1 },
    blamed: "one-outcome",
  },
  {
    what: "a fenced producer that returns, and whose record is dropped",
    broken: "commits-survive",
    transactions: { producers: [{}, older] },
    budgets: { transactionsBegun: 3, producerStarts: 1 },
    blamed: "acknowledged-records-survive",
  },
  {
    what: "a late commit that ends the next transaction",
    broken: "only-committed-is-visible",
    transactions: { producers: [older] },
    fix: { producers: [{}] },
    budgets: { transactionsBegun: 2, lateRequests: 1 },
    blamed: "only-committed-is-visible",
  },
  {
    what: "a time-out that keeps the epoch",
    broken: "one-outcome",
    ...twoRecords,
    transactions: { ...twoRecords.transactions, version: "KIP-98", timeoutEpoch: "kept" },
    fix: { timeoutEpoch: undefined },
    budgets: { transactionsBegun: 1, transactionTimeouts: 1 },
    blamed: "acknowledged-records-survive",
  },
  {
    what: "a late record that nobody verifies",
    broken: "transactions-end",
    transactions: { producers: [older], verification: "disabled" },
    fix: { verification: undefined },
    budgets: { transactionsBegun: 1, failedSends: 1 },
    blamed: "transactions-end",
  },
  {
    what: "a new owner that does not wait for a pending offset",
    broken: "processed-once",
    transactions: {
      producers: [{}, { transactionalId: "other" }],
      application: "exactly-once",
      inputs: 1,
      pendingOffsets: "ignored",
    },
    fix: { pendingOffsets: undefined },
    budgets: { rebalances: 1 },
    blamed: "processed-once",
  },
])(
  "the judge rejects what clients see of $what, but not of its steps with the fix",
  ({ what: _, broken, blamed, fix, transactions, ...rest }) => {
    const withRules = (rules: object) =>
      scenarioWith("transactions", {
        kafka: { partitions: 1 },
        transactions: { ...consumers, recordsPerTransaction: 1, ...rules },
        prompt: allPrompt,
        ...rest,
      })
    const { model, config, properties } = withRules({ ...transactions })
    const steps =
      exhaustive(
        model,
        properties.filter(({ name }) => name === broken),
      ).violation?.steps ?? []
    const events = buildTransactionHistory(oneLogTransactions(config as never), model as never, steps)
    expect(
      checkResponses(historyOf(events)).violation,
      events.map((event) => JSON.stringify(event)).join("\n"),
    ).toMatchObject({ property: blamed })

    const fixed = withRules({ ...transactions, ...allFixes, ...fix })
    const control = buildTransactionHistory(oneLogTransactions(fixed.config as never), fixed.model as never, steps)
    expect(checkResponses(historyOf(control)).violation).toBeUndefined()
  },
)
