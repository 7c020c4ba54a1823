/**
 * The arrows in the sequence diagram of a counterexample with transactions: from whom to whom a request or a response
 * travels in one step. A lane is one participant of the diagram. It is a broker if the model has brokers, and otherwise
 * a role, such as the coordinator or a partition.
 */
import type { Arrow, Happening, InFlightMessage } from "../../../engine/index.ts"
import { noBroker } from "../../broker/ids.ts"
import type { BrokerId } from "../../broker/state.ts"
import { isInFlight } from "../calls.ts"
import type { TxnRequest } from "../requests.ts"
import type { TransactionalView } from "../state.ts"
import { isLateCall, type TransactionSetup } from "../transactions.ts"
import { describeRequestContent, partitionLane, requestName, toShownBroker } from "./names.ts"
import type { TxnStepContext } from "./step-context.ts"

const lane = (transactions: TransactionSetup, broker: BrokerId, role: string): string =>
  toShownBroker(transactions, broker) === noBroker ? role : `broker ${broker}`

const senderOf = (transactions: TransactionSetup, request: TxnRequest): string =>
  request.kind === "WriteTxnMarkers"
    ? lane(transactions, request.coordinator, "coordinator")
    : `producer ${request.producer}`

/** A request goes to a role. Only its arrival shows which broker has that role. */
const receiverOf = (request: TxnRequest): string =>
  "partition" in request && request.kind !== "AddPartitionsToTxn" ? partitionLane(request.partition) : "coordinator"

/** The requests whose senders no longer wait for a response. */
export const lateMessages = (transactions: TransactionSetup, state: TransactionalView): readonly InFlightMessage[] =>
  transactions.calls.late.flatMap((name) => {
    const call = state.calls[name]
    if (!isInFlight(call)) return []
    const { request } = call
    const from = senderOf(transactions, request)
    const to = receiverOf(request)
    return [
      { from, to, name: `${requestName(request)} request`, content: describeRequestContent(transactions, request) },
    ]
  })

/** The message that arrives in a step. */
export function createArrow({
  transactions,
  action,
  choice,
  call,
  name,
  broker,
  before,
}: TxnStepContext): Arrow | undefined {
  if (action === "ApplyTransactionState") {
    const asked = before.coordinators[broker]?.ids[String(choice.id)]?.pending?.call ?? ""
    const waiting = isLateCall(asked) ? null : before.calls[asked]
    if (!waiting || waiting.atCoordinator !== broker) return undefined
    const { request, atLeader } = waiting
    const to = atLeader ? lane(transactions, atLeader.broker, receiverOf(request)) : senderOf(transactions, request)
    return { from: lane(transactions, broker, "coordinator"), to, says: "response" }
  }
  if (call === null) return undefined
  // `atLeader` is set while a partition leader holds the request. If such a request arrives at a broker, that is the
  // leader asking the coordinator to verify a record.
  const { request, atLeader } = call
  const sender = senderOf(transactions, request)
  const receiver = receiverOf(request)
  if (action === "AcknowledgeAppend")
    return { from: lane(transactions, broker, receiver), to: sender, says: "response" }
  if (choice.broker === undefined) return undefined
  if (atLeader)
    return {
      from: lane(transactions, atLeader.broker, receiver),
      to: lane(transactions, broker, "coordinator"),
      says: "AddPartitionsToTxn",
    }
  return {
    from: sender,
    to: isLateCall(name) ? receiver : lane(transactions, broker, receiver),
    says: requestName(request),
  }
}

/** The response to a request that needs no write, and so is answered in the step in which it arrives. */
export function describeResponse(context: TxnStepContext): readonly Happening[] {
  const { after, name, choice } = context
  const arrow = createArrow(context)
  const now = after.calls[name]
  const hasResponse = !now || isInFlight(now) || now.atLeader?.stage === "verified"
  if (!arrow || !context.call || choice.broker === undefined || isLateCall(name) || !hasResponse) return []
  const { from, to } = arrow
  return [{ who: to, does: `responds to ${from}`, isMinor: true, arrow: { from: to, to: from, says: "response" } }]
}
