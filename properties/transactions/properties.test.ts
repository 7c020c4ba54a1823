import { expect, test } from "vitest"
import type { LeaderLog } from "../../src/model/transactions/logs.ts"
import { oneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import { type OneLogCluster, oneLog } from "../../src/model/transactions/one-log/logs.ts"
import { oneLogTransactions } from "../../src/model/transactions/one-log/model.ts"
import { TransactionRun } from "../../test/helpers/clusters/transactions.ts"
import { transactionProperties } from "./index.ts"
import { replicaNotices } from "./notices.ts"

const data = "orders-0"
const stateLog = "__transaction_state-0"
const transactions = oneLogTransactions(oneLogConfig.parse({}))
const noStep = { action: "", choice: null }

/** The properties that a step breaks. Broker 1 is a deposed leader with the logs of `deposed`, if that is given. */
function broken(before: OneLogCluster, after = before, deposed?: OneLogCluster) {
  const logs = {
    ...oneLog,
    brokers: [1, 0],
    leader: (state: OneLogCluster, broker: number, name: string) =>
      (broker === 0 ? state : deposed)?.logs[name] ?? null,
    isLatest: (_: unknown, broker: number) => broker === 0,
  }
  return transactionProperties({ ...transactions, logs }).flatMap((one) => {
    const where =
      one.kind === "always" ? one.broken(after) : one.kind === "alwaysNext" ? one.broken(before, after, noStep) : null
    return where === null ? [] : [[one.name, where.what].join(" ").trim()]
  })
}

const withLog = (state: OneLogCluster, partition: string, change: Partial<LeaderLog>): OneLogCluster => ({
  ...state,
  logs: { ...state.logs, [partition]: { ...(state.logs[partition] as LeaderLog), ...change } },
})

/** The state after an election that leaves so many entries. */
const cutTo = (state: OneLogCluster, partition: string, end: number) =>
  withLog(state, partition, {
    leaderEpoch: 1,
    highWatermark: end,
    entries: state.logs[partition]?.entries.slice(0, end) ?? [],
  })

const idle = new TransactionRun().state
const open = new TransactionRun().begin(1).settle("HandleEndTxn").state
const committed = new TransactionRun().begin(1).settle().state

test("a deposed leader that lacks records, markers or states violates no property", () => {
  expect([broken(open, open, idle), broken(committed, committed, idle), broken(committed, committed, open)]).toEqual([
    [],
    [],
    [],
  ])
})

test("a high watermark may lag after an election, but not fall while its leader stays", () => {
  for (const highWatermark of [0, 1])
    expect(broken(committed, withLog(committed, data, { leaderEpoch: 1, highWatermark }))).toEqual([])
  expect(broken(open, withLog(open, stateLog, { leaderEpoch: 1, highWatermark: 0 }))).toEqual([])
  expect(broken(committed, withLog(committed, data, { highWatermark: 1 }))).toEqual(["stable-reads fallen"])
})

test("the latest leader must have what is committed", () => {
  expect(broken(committed, cutTo(committed, data, 0))).toEqual(["commits-survive missing", "stable-reads taken back"])
  expect(broken(committed, cutTo(committed, data, 1))).toEqual([
    "open-transactions-are-listed",
    "stable-reads taken back",
  ])
  expect(broken(open, cutTo(open, stateLog, 1))).toEqual(["open-transactions-are-listed"])
})

test("a write for a fenced producer counts only once it is committed", () => {
  const run = new TransactionRun({ producers: [{ protocol: "KIP-98" }, {}] }).do("StartProducer").settle()
  run.begin(2).settle("HandleEndTxn").begin(1).do("RefuseRecord").do("HandleInitProducerId")
  expect(broken(run.state)).toEqual([])
  expect(broken(run.do("CommitStateRecord").state)).toEqual(["the-fenced-do-no-harm"])
})

test("a lost marker is noticed, and a partition that the coordinator has lost is not taken for one", () => {
  const [lostMarker] = replicaNotices(transactions)
  const notices = (state: OneLogCluster) => lostMarker?.reached(state, state, noStep)
  expect(
    [cutTo(committed, data, 1), cutTo(open, data, 1), cutTo(cutTo(open, data, 1), stateLog, 1)].map(notices),
  ).toEqual([true, false, false])
})
