import type { Arrow, Happening, Message } from "../../../engine/index.ts"
import type { BrokerId } from "../../broker/state.ts"
import { isOnItsWay } from "../calls.ts"
import type { Request } from "../requests.ts"
import type { View } from "../state.ts"
import { isLateCall, type Transactions } from "../transactions.ts"
import { partitionLane, requestContent, requestName } from "./names.ts"
import type { Scene } from "./scene.ts"

const lane = (broker: BrokerId, role: string): string => (broker === 0 ? role : `broker ${broker}`)

const senderOf = (request: Request): string =>
  request.kind === "WriteTxnMarkers" ? lane(request.coordinator, "coordinator") : `producer ${request.producer}`

/** A request goes to a role. Only its arrival shows which broker has that role. */
const receiverOf = (request: Request): string =>
  "partition" in request && request.kind !== "AddPartitionsToTxn" ? partitionLane(request.partition) : "coordinator"

/** The requests whose senders no longer wait for a response. */
export const lateMessages = (transactions: Transactions, state: View): readonly Message[] =>
  transactions.calls.late.flatMap((name) => {
    const call = state.calls[name]
    if (!isOnItsWay(call)) return []
    const { request } = call
    const from = senderOf(request)
    const to = receiverOf(request)
    return [{ from, to, name: `${requestName(request)} request`, content: requestContent(transactions, request) }]
  })

/** The message that arrives in a step. */
export function arrowOf({ action, choice, call, name, broker, before }: Scene): Arrow | undefined {
  if (action === "ApplyTransactionState") {
    const asked = before.coordinators[broker]?.ids[String(choice.id)]?.pending?.call ?? ""
    const waiting = isLateCall(asked) ? null : before.calls[asked]
    if (!waiting || waiting.atCoordinator !== broker) return undefined
    const { request, atLeader } = waiting
    const to = atLeader ? lane(atLeader.broker, receiverOf(request)) : senderOf(request)
    return { from: lane(broker, "coordinator"), to, says: "response" }
  }
  if (call === null) return undefined
  const { request, atLeader } = call
  const sender = senderOf(request)
  const receiver = receiverOf(request)
  if (action === "AcknowledgeAppend") return { from: lane(broker, receiver), to: sender, says: "response" }
  if (choice.broker === undefined) return undefined
  if (atLeader)
    return { from: lane(atLeader.broker, receiver), to: lane(broker, "coordinator"), says: "AddPartitionsToTxn" }
  return { from: sender, to: isLateCall(name) ? receiver : lane(broker, receiver), says: requestName(request) }
}

/** The response to a request that needs no write, and so is answered in the step in which it arrives. */
export function answerNews(scene: Scene): readonly Happening[] {
  const { after, name, choice } = scene
  const arrow = arrowOf(scene)
  const now = after.calls[name]
  const isAnswered = !now || isOnItsWay(now) || now.atLeader?.stage === "verified"
  if (!arrow || !scene.call || choice.broker === undefined || isLateCall(name) || !isAnswered) return []
  const { from, to } = arrow
  return [{ who: to, does: `responds to ${from}`, isMinor: true, arrow: { from: to, to: from, says: "response" } }]
}
