/**
 * Text for the timeline of a counterexample: whether a partition leader has appended, rejected or deduplicated a
 * transaction's record or marker, and what a consumer has read. `t1` is the first transaction of the run.
 */
import type { Happening } from "../../../engine/index.ts"
import { producerState } from "../../broker/decisions/producer-state.ts"
import { noBroker } from "../../broker/ids.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { TxnMarker } from "../entries.ts"
import { listWrites } from "../partition/stable-offset.ts"
import type { TxnProduce, WriteTxnMarkers } from "../requests.ts"
import { isLateCall, predecessorOf, protocolOf } from "../transactions.ts"
import { describeEntry, formatIdentity, leaderName, toShownBroker } from "./names.ts"
import { findAppended, type TxnStepContext } from "./step-context.ts"

/** What the leader of a partition has done with a record or a marker. */
export function describeLeaderChanges(context: TxnStepContext): readonly Happening[] {
  const { call, action, shown } = context
  const request = call?.request
  if (request?.kind !== "Produce" && request?.kind !== "WriteTxnMarkers") return []
  if (!["ReceiveRecord", "AppendVerifiedRecord", "AppendMarker"].includes(action)) return []
  const does = describeChosenAction(context, request)
  return does === undefined ? [] : [{ who: leaderName(shown, request.partition), does }]
}

function describeChosenAction(context: TxnStepContext, request: TxnProduce | WriteTxnMarkers): string | undefined {
  const { transactions, after, name, broker } = context
  const content = request.kind === "Produce" ? request.written : request.marker
  const named = isLateCall(name) ? describeEntry(content).replace(/^(a |the )?/, "the late ") : describeEntry(content)
  const what = context.shown === noBroker ? named : `${named} for ${request.partition}`
  const entries = transactions.logs.leader(after, broker, request.partition)?.entries ?? []
  if (findAppended(context, request.partition)) {
    if (content.kind !== "marker") return `appends ${what}`
    const ended = listWrites(entries).filter(({ closed }) => closed?.offset === entries.length - 1)
    const numbers = ended.map(({ written }) => written.transaction)
    return `appends ${what}, ${describeMarkerEffect(content, numbers)}`
  }
  const atLeader = after.calls[name]?.atLeader
  if (atLeader?.stage === "received") {
    // The verification is worth a mention only if a marker can overtake its response, or if it leaves a verification
    // entry for a successor.
    const isReplaced = request.kind === "Produce" && hasSuccessorOfOtherProtocol(context, request)
    const awaitsMarker = producerState({ log: entries }, content.producerId)?.isOpen
    return awaitsMarker || isReplaced || isLateCall(name)
      ? `receives ${what}, and asks the coordinator to verify it`
      : undefined
  }
  if (atLeader?.stage !== "appended")
    return `${isLateCall(name) ? "drops" : "rejects"} ${what} (${formatIdentity(transactions, content)})`
  const first = entries[atLeader.offset]?.content
  if (
    content.kind === "marker" ||
    first === undefined ||
    !("transaction" in first) ||
    first.transaction === content.transaction
  )
    return `recognises ${what} as a duplicate`
  return `drops ${what} as a duplicate, because ${describeEntry(first)} has the same epoch and sequence number`
}

const hasSuccessorOfOtherProtocol = ({ transactions }: TxnStepContext, { producer, protocol }: TxnProduce): boolean =>
  transactions.producers.some(
    (other) => predecessorOf(transactions, other) === producer && protocolOf(transactions, other) !== protocol,
  )

const describeMarkerEffect = ({ result }: TxnMarker, ended: readonly number[]): string =>
  ended.length === 0 ? "which finds no open transaction" : `which ${result}s ${formatTransactions(ended)}`

/** `t1 and t2` */
const formatTransactions = (numbers: readonly number[]): string =>
  joinWithAnd([...new Set(numbers)].map((number) => `t${number}`))

/** What a consumer has read in a step. */
export const describeRead = ({ transactions, before, after, action }: TxnStepContext): readonly Happening[] =>
  Object.entries(after.history.fetched)
    .filter(([partition, read]) => JSON.stringify(read) !== JSON.stringify(before.history.fetched[partition]))
    .map(([partition, { records, end }]) => {
      const { isolationLevel } = transactions.rules
      const limit = isolationLevel === "read_committed" && action !== "FinishRead" ? "its last stable offset" : "offset"
      const received = formatTransactions(records.map((one) => one.transaction)) || "no record"
      return {
        who: `a ${isolationLevel} consumer`,
        does: `reads ${partition} up to ${limit} ${end}, and gets ${received}`,
      }
    })

/** A fetch that has read the high watermark once, and will read it again. */
export const describeSlowRead = ({ transactions, before, after }: TxnStepContext): readonly Happening[] =>
  Object.entries(after.slowReads)
    .filter(([partition]) => before.slowReads[partition] === undefined)
    .map(([partition, { broker }]) => ({
      who: leaderName(toShownBroker(transactions, broker), partition),
      does: "starts a consumer's fetch, and finds no open transaction below its high watermark",
    }))
