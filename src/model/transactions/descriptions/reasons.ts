/**
 * Writes the sentences that say why a counterexample violates its property. They are worked out from the logs in the
 * last state. Each `explain…` function recognizes one known cause, and the first one that matches is used. If none
 * does, rules-at-fault.ts names the configured rules that could be the cause.
 */
import type { Where } from "../../../engine/index.ts"
import type { PartitionName } from "../../broker/state.ts"
import { joinWithAnd, selectWhere } from "../../timeline-parts.ts"
import { preparedResult } from "../coordinator/decision.ts"
import { readStoredStates } from "../coordinator/load.ts"
import { type TransactionMetadata, type TxnMarker, transactionLog } from "../entries.ts"
import { type LoggedWrite, listWrites } from "../partition/stable-offset.ts"
import type { TransactionalState } from "../state.ts"
import { protocolOf, type TransactionSetup } from "../transactions.ts"
import { explainGroupViolation } from "./group.ts"
import { contentsOf, isSame, newestLog } from "./names.ts"
import { explainByRules, hasSpent } from "./rules-at-fault.ts"

/** A write of a transaction in a partition, with the marker that has ended it. */
interface WriteWithMarker extends LoggedWrite {
  readonly partition: PartitionName
  readonly marker: TxnMarker | undefined
  /** Whether an equal marker stands earlier in that log. */
  readonly isRepeated: boolean
}

/** What the last state of a trace shows of its cause. */
interface Evidence {
  readonly transactions: TransactionSetup
  readonly state: TransactionalState
  readonly writes: readonly WriteWithMarker[]
  /** The states in the coordinator's log, the oldest first. */
  readonly states: readonly TransactionMetadata[]
}

/** Why a property of transactions is violated: the first cause that the state shows. */
export function explainViolation(
  transactions: TransactionSetup,
  state: TransactionalState,
  where: Where,
  property: string,
): readonly string[] {
  const log = newestLog(transactions, state, transactionLog)
  const states = contentsOf(log).flatMap((record) => (record.kind === "state" && record.state) || [])
  const writes = transactions.partitions.flatMap((partition) => listWritesWithMarkers(transactions, state, partition))
  const evidence = { transactions, state, writes, states }
  const causes = log
    ? [
        explainFencedRequest,
        explainSharedEpoch,
        explainLostDecision,
        explainLateEnd,
        explainSkippedMarker,
        explainUnlistedPartition,
      ]
    : []
  const found = causes.map((cause) => cause(evidence)).find((sentences) => sentences.length > 0)
  return (
    found ?? [
      ...explainByRules(transactions, state, where, property),
      ...explainGroupViolation(transactions, state, property),
    ]
  )
}

function listWritesWithMarkers(
  transactions: TransactionSetup,
  state: TransactionalState,
  partition: PartitionName,
): readonly WriteWithMarker[] {
  const entries = newestLog(transactions, state, partition)?.entries ?? []
  return listWrites(entries).map((placed) => {
    const earlier = entries.slice(0, placed.offset).map((entry) => entry?.content)
    const marker = entries[placed.closed?.offset ?? -1]?.content as TxnMarker | undefined
    const isRepeated = earlier.some(
      (one) =>
        one?.kind === "marker" &&
        marker?.result === one.result &&
        marker.coordinatorEpoch === one.coordinatorEpoch &&
        isSame(one, marker),
    )
    return { ...placed, partition, marker, isRepeated }
  })
}

/** A marker has ended a transaction, and the coordinator's log has no decision for it. */
function explainLostDecision({ transactions, state, writes, states }: Evidence): readonly string[] {
  const present = newestLog(transactions, state, transactionLog)?.leaderEpoch ?? 0
  const found = writes.findLast(({ marker, isRepeated, partition }) => {
    if (!marker || isRepeated || marker.coordinatorEpoch >= present) return false
    // With KIP-98, the decisions of several transactions are equal. So they are counted.
    const ended = writes.filter(
      (one) => one.partition === partition && one.marker?.result === marker.result && isSame(one.marker, marker),
    )
    const decisions = states.filter((one) => preparedResult(one) === marker.result && isSame(one, marker))
    return new Set(ended.map(({ closed }) => closed?.offset)).size > decisions.length
  })
  if (!found?.marker) return []
  const { result } = found.marker
  const name = `t${found.written.transaction}`
  const own = writes.filter(({ written }) => written.transaction === found.written.transaction)
  const partitions = (isEnded: boolean): readonly string[] => [
    ...new Set(own.filter(({ marker }) => (marker?.result === result) === isEnded).map(({ partition }) => partition)),
  ]
  const gets = partitions(result === "commit")
  const lacks = partitions(result !== "commit")
  const last = states.findLast((one) => one.producerId === found.written.producerId && one.partitions.length > 0)
  const isReversed = last !== undefined && (preparedResult(last) ?? result) !== result
  return selectWhere(
    [
      transactions.rules.load === "toLogEnd",
      "A new coordinator acts on the last record of its log, even if that is not committed: some replicas may lack it.",
    ],
    [
      true,
      `The ${result} marker of ${name} has reached ${joinWithAnd(partitions(true))}, but the next coordinator lacked that decision.`,
    ],
    [
      isReversed,
      `It found ${name} still open, and decided to ${result === "commit" ? "abort" : "commit"} it. A second marker does not undo the first.`,
    ],
    [
      isReversed && gets.length > 0 && lacks.length > 0,
      `So a read_committed consumer gets the part of ${name} in ${joinWithAnd(gets)}, but not the part in ${joinWithAnd(lacks)}.`,
    ],
  )
}

/** The end of one transaction has hit the next. */
function explainLateEnd({ transactions, state, writes }: Evidence): readonly string[] {
  const found = writes.find(({ marker, written, isRepeated }) => {
    if (!marker || !isSame(marker, written) || marker.result === state.history.begun[written.transaction]?.called)
      return false
    return (
      (isRepeated && hasSpent(transactions, state, "lateMarkers")) ||
      (marker.protocol === "KIP-98" && written.transaction > 1 && hasSpent(transactions, state, "lateRequests"))
    )
  })
  if (!found?.marker) return []
  const { marker, written, partition, isRepeated } = found
  const isMarker = isRepeated && hasSpent(transactions, state, "lateMarkers")
  const name = `t${written.transaction}`
  return [
    `${isMarker ? "A marker" : "EndTxn"} names a producer id and an epoch, but no transaction.`,
    marker.protocol === "KIP-98"
      ? "With KIP-98, a producer's transactions share one epoch."
      : "With KIP-890, a marker has the epoch of the producer's next transaction.",
    `So the late ${marker.result} of an earlier transaction has ended ${name}, and a read_committed consumer ${marker.result === "commit" ? "gets" : "never gets"} its record in ${partition}.`,
  ]
}

/** The coordinator has completed more transactions with a partition than that has markers. */
function explainSkippedMarker({ transactions, state, writes, states }: Evidence): readonly string[] {
  const found = writes.find(({ closed, partition }) => {
    const decided = states.filter((one) => preparedResult(one) !== null && one.partitions.includes(partition))
    const markers = contentsOf(newestLog(transactions, state, partition)).filter(({ kind }) => kind === "marker")
    return !closed && decided.length > markers.length && states.at(-1)?.status.startsWith("Complete")
  })
  if (!found) return []
  return [
    `The coordinator has completed t${found.written.transaction} without a marker in ${found.partition}, and will send none.`,
    `So it stays open there, and a read_committed consumer gets nothing from offset ${found.offset} on.`,
  ]
}

/** A transaction is open in a partition, and the coordinator will send no marker there. */
function explainUnlistedPartition({ transactions, state, writes, states }: Evidence): readonly string[] {
  const stored = [...readStoredStates(newestLog(transactions, state, transactionLog)?.entries ?? []).values()]
  const found = writes.find(
    ({ closed, partition, written }) =>
      !closed &&
      !stored.some((one) => one.state.producerId === written.producerId && one.state.partitions.includes(partition)),
  )
  if (!found) return []
  const { partition, written, offset } = found
  const name = `t${written.transaction}`
  const wasAdded = states.some((one) => isSame(one, written) && one.partitions.includes(partition))
  const { verification, verificationGuard } = transactions.rules
  const isVerified = verification === "enabled" || (verification === "recordsOnly" && written.kind === "record")
  const effect =
    written.kind === "record"
      ? `a read_committed consumer gets nothing from offset ${offset} on`
      : "its offset stays pending"
  const isLate =
    contentsOf(newestLog(transactions, state, partition)).some((one) => one.kind === "marker") &&
    hasSpent(transactions, state, "failedSends", "lateRequests")
  const previous = newestLog(transactions, state, partition)?.entries[offset - 1]?.content
  const followsOwnMarker = previous?.kind === "marker" && previous.protocol === "KIP-98" && isSame(previous, written)
  return selectWhere(
    [
      !wasAdded && isVerified,
      `A coordinator confirmed that ${partition} is in the transaction, but a later one lacks the record that added it.`,
    ],
    [
      isLate && !isVerified,
      "The leader appends a late write without asking the coordinator whether its transaction is still open.",
    ],
    [
      isLate && isVerified && verificationGuard === "none",
      "The leader relies on the coordinator's verification, even if a marker has arrived in the meantime.",
    ],
    [
      isLate && isVerified && wasAdded && verificationGuard === "keptInOwnEpoch" && followsOwnMarker,
      "The leader's verification entry dates from a request of KIP-890. So it treats a marker of the record's epoch as the end of the previous transaction, and keeps the guard.",
    ],
    [true, `The coordinator will send no marker for ${name} to ${partition}, so ${effect}.`],
    [true, `Only the marker of another transaction can end ${name} there, with that transaction's outcome.`],
  )
}

function explainSharedEpoch({ transactions, state }: Evidence): readonly string[] {
  const given = Object.entries(state.history.identities).flatMap(([producer, all]) =>
    all.map((identity, at) => ({ producer: Number(producer), identity, isFirst: at === 0 })),
  )
  const both = given.filter((one) =>
    given.some((other) => other.producer !== one.producer && isSame(one.identity, other.identity)),
  )
  const returned = both.find(({ producer, isFirst }) => !isFirst && protocolOf(transactions, producer) === "KIP-890")
  return selectWhere(
    [
      returned && transactions.rules.endTxnRetry === "anyRaise",
      `The coordinator treats an EndTxn with the previous epoch as a retry, and returns the current epoch. It does so even if a successor has bumped the epoch to fence producer ${returned?.producer}.`,
    ],
    [
      both.length > 0,
      "No broker can tell two producers with one epoch apart. Both can write and commit, and a leader can drop a record of one as a duplicate of the other's.",
    ],
  )
}

/** A producer that has a successor has asked for its next epoch. */
function explainFencedRequest({ transactions, state }: Evidence): readonly string[] {
  const found = state.history.fencedWrites.find(({ request }) => request === "InitProducerId")
  if (!found) return []
  const records = newestLog(transactions, state, transactionLog)?.entries ?? []
  const before = records[found.offset - 1]?.content
  const producer = `producer ${found.producer}`
  return selectWhere(
    [
      found.status === "PrepareAbort" && transactions.rules.ownRaise !== "checked",
      `While a transaction is open, the coordinator does not check the epoch of InitProducerId. So ${producer}, which is fenced, has aborted the transaction of its successor, and has fenced the successor in turn.`,
    ],
    [
      before?.kind === "state" && before.state === null,
      `The id had expired, so the coordinator no longer knew that ${producer} was fenced. With its new producer id, ${producer} can commit again, and its successor cannot.`,
    ],
  )
}
