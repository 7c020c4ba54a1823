import type { Summary } from "../../../engine/index.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { producerEpochMax } from "../config.ts"
import { transactionLog } from "../entries.ts"
import type { LeaderLog } from "../logs.ts"
import type { TransactionalView, TxnProducer } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { protocolInUse } from "../versions.ts"
import { summariseGroup } from "./group.ts"
import { contentsOf, formatEntry, formatShortIdentity, newestLog, partitionLane } from "./names.ts"

const hasFewEpochs = ({ rules }: TransactionSetup): boolean => rules.maxEpoch < producerEpochMax

export const createLegend = (transactions: TransactionSetup): string =>
  selectWhere(
    [true, "t1: a record of transaction 1. C, A: commit and abort markers. e1: producer epoch 1."],
    [transactions.budgets.idExpiries || hasFewEpochs(transactions), "p3: the new producer id 3."],
    [transactions.members.length > 0, "@1: the group's offset 1. g2: its generation 2. at 1: the next input is 1."],
    [true, "coordinator: its last record for each id. (…): above the high watermark, so a new leader may lack it."],
  ).join(" ")

/** The columns of transactions: the coordinator's log, the log of each partition, and the producers. */
export function summariseTransactions(transactions: TransactionSetup, state: TransactionalView): Summary {
  const coordinator = ["coordinator", formatCoordinator(transactions, newestLog(transactions, state, transactionLog))]
  const others = [
    ...transactions.partitions.map((one) => [partitionLane(one), formatLog(newestLog(transactions, state, one))]),
    ...Object.entries(state.producers).map(([number, own]) => [
      `producer ${number}`,
      formatProducer(transactions, own),
    ]),
    ...summariseGroup(transactions, state),
  ]
  return Object.fromEntries([
    // Several ids make a wide column, and the last columns are left out first.
    ...(transactions.ids.length === 1 ? [coordinator, ...others] : [...others, coordinator]),
    ["protocol", formatProtocol(transactions, state)],
    ["largest epoch", hasFewEpochs(transactions) ? String(transactions.rules.maxEpoch) : ""],
  ])
}

function formatProtocol(transactions: TransactionSetup, state: TransactionalView): string {
  const used = transactions.producers.map((producer) => protocolInUse(state, producer))
  return new Set(used).size === 1 ? (used[0] ?? "") : used.map((one, at) => `${one} (producer ${at + 1})`).join(", ")
}

function formatCoordinator(transactions: TransactionSetup, log: LeaderLog | undefined): string {
  if (log === undefined) return "none"
  const texts = transactions.ids.map((id) => {
    const offset = log.entries.findLastIndex((entry) => entry?.content?.kind === "state" && entry.content.id === id)
    const last = log.entries[offset]?.content
    if (last?.kind !== "state") return "-"
    const text = `${formatEntry(last)}${last.state ? ` ${formatShortIdentity(transactions, last.state)}` : ""}`
    return offset < log.highWatermark ? text : `(${text})`
  })
  return texts.join(", ")
}

function formatLog(log: LeaderLog | undefined): string {
  if (log === undefined) return "no leader"
  const all = contentsOf(log).map(formatEntry)
  const above = contentsOf(log, log.highWatermark).map(formatEntry)
  return [...all.slice(0, all.length - above.length), ...(above.length > 0 ? [`(${above.join(" ")})`] : [])].join(" ")
}

function formatProducer(transactions: TransactionSetup, { status, identity, transaction }: TxnProducer): string {
  if (identity === null) {
    if (status === "absent") return ""
    return status === "initialising" ? "starts" : status
  }
  return `${formatShortIdentity(transactions, identity)}${transaction ? ` in t${transaction.number}` : ""}`
}
