import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { type ActionDescriptions, describeAction } from "../../story-parts.ts"
import { type Broker, brokerIn, type Client, clientIn, type Ends, idsOf, type Txn, type TxnState } from "./state.ts"

/** What a trace shows: the producer id of each client, and the role of each broker with its view of the transaction. */
export const txnStory: Story<TxnState> = {
  summary,
  happenings,
  legend:
    "1:0: producer id 1 with epoch 0. leads e2: is the coordinator in epoch 2. A transaction state in parentheses is logged, but not yet committed.",
}

function summary(state: TxnState): Summary {
  return Object.fromEntries([
    ...idsOf(state.clients).map((id) => [`client ${id}`, clientText(clientIn(state, id))]),
    ...idsOf(state.brokers).map((id) => [`broker ${id}`, brokerText(brokerIn(state, id), id)]),
  ])
}

function clientText({ state, pid, epoch }: Client): string {
  if (state === "Terminated") return "stopped"
  return pid < 0 ? "no id" : `${pid}:${epoch}`
}

const txnText = ({ state, pid, epoch }: Txn): string => `${state} ${pid}:${epoch}`

function brokerText({ leader, epoch, txn, transition }: Broker, id: number): string {
  if (leader !== id) return "follows"
  if (transition !== null) return `leads e${epoch} (${txnText(transition)})`
  return txn === null || txn.epoch < 0 ? `leads e${epoch}` : `leads e${epoch} ${txnText(txn)}`
}

const deeds: ActionDescriptions = {
  SendInitPidRequest: ["client {client}", "requests a producer id"],
  SendAddPartitionsToTxnRequest: ["client {client}", "requests to add the partition"],
  ElectLeader: ["broker {broker}", "becomes the coordinator"],
  BecomeFollower: ["broker {broker}", "resigns"],
  CompletePartialTxn: ["broker {broker}", "resumes the abort"],
}

function happenings(before: TxnState, after: TxnState, step: Step): readonly Happening[] {
  const [, api, kind] = /^Receive(\w+)(Request|Response)$/.exec(step.action) ?? []
  const { client, broker } = step.choice as Ends
  const from = `client ${client}`
  const to = `broker ${broker}`
  const changeIn = (state: TxnState): string => brokerIn(state, broker).transition?.state ?? "a change"
  if (step.action === "CommitTxnLogAppend") return [{ who: to, does: `commits ${changeIn(before)}` }]
  if (api === undefined) return describeAction(deeds, step)
  if (kind === "Response") {
    const does = `receives ${before.messages[client]?.code ?? "a response"} from ${to}`
    return [{ who: from, does, arrow: { from: to, to: from, says: `${api} response` } }]
  }
  const code = after.messages[client]?.code
  const does = code === undefined ? `logs ${changeIn(after)} for ${from}` : `rejects ${from} with ${code}`
  return [{ who: to, does, arrow: { from, to, says: api } }]
}
