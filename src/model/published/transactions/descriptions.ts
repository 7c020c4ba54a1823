import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { type ActionDescriptions, describeAction } from "../../timeline-parts.ts"
import {
  brokerIn,
  type ClientAndBroker,
  clientIn,
  idsOf,
  type TxnSpecBroker,
  type TxnSpecClient,
  type TxnSpecMetadata,
  type TxnState,
} from "./state.ts"

/** What a trace shows: the producer id of each client, and the role of each broker with its view of the transaction. */
export const txnTimeline: Story<TxnState> = {
  summary: summarise,
  happenings: describeStep,
  legend:
    "1:0: producer id 1 with epoch 0. leads e2: is the coordinator in epoch 2. A transaction state in parentheses is logged, but not yet committed.",
}

function summarise(state: TxnState): Summary {
  return Object.fromEntries([
    ...idsOf(state.clients).map((id) => [`client ${id}`, formatClient(clientIn(state, id))]),
    ...idsOf(state.brokers).map((id) => [`broker ${id}`, formatBroker(brokerIn(state, id), id)]),
  ])
}

function formatClient({ state, pid, epoch }: TxnSpecClient): string {
  if (state === "Terminated") return "stopped"
  return pid < 0 ? "no id" : `${pid}:${epoch}`
}

const formatTxn = ({ state, pid, epoch }: TxnSpecMetadata): string => `${state} ${pid}:${epoch}`

function formatBroker({ leader, epoch, txn, transition }: TxnSpecBroker, id: number): string {
  if (leader !== id) return "follows"
  if (transition !== null) return `leads e${epoch} (${formatTxn(transition)})`
  return txn === null || txn.epoch < 0 ? `leads e${epoch}` : `leads e${epoch} ${formatTxn(txn)}`
}

const actionDescriptions: ActionDescriptions = {
  SendInitPidRequest: ["client {client}", "requests a producer id"],
  SendAddPartitionsToTxnRequest: ["client {client}", "requests to add the partition"],
  ElectLeader: ["broker {broker}", "becomes the coordinator"],
  BecomeFollower: ["broker {broker}", "resigns"],
  CompletePartialTxn: ["broker {broker}", "resumes the abort"],
}

function describeStep(before: TxnState, after: TxnState, step: Step): readonly Happening[] {
  const [, api, kind] = /^Receive(\w+)(Request|Response)$/.exec(step.action) ?? []
  const { client, broker } = step.choice as ClientAndBroker
  const from = `client ${client}`
  const to = `broker ${broker}`
  const changeIn = (state: TxnState): string => brokerIn(state, broker).transition?.state ?? "a change"
  if (step.action === "CommitTxnLogAppend") return [{ who: to, does: `commits ${changeIn(before)}` }]
  if (api === undefined) return describeAction(actionDescriptions, step)
  if (kind === "Response") {
    const does = `receives ${before.messages[client]?.code ?? "a response"} from ${to}`
    return [{ who: from, does, arrow: { from: to, to: from, says: `${api} response` } }]
  }
  const code = after.messages[client]?.code
  const does = code === undefined ? `logs ${changeIn(after)} for ${from}` : `rejects ${from} with ${code}`
  return [{ who: to, does, arrow: { from, to, says: api } }]
}
