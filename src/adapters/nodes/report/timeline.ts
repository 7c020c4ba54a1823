// Tells a run in sentences, beside the status of each node.

import { groupBy } from "../../../support/collections.ts"
import { alignColumns, widest } from "../../../support/columns.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import { formatCount, wrapText } from "../../../support/text.ts"
import type { DeliveredMessage, NodeEvent, NodeStatus, NodeTimelineRow } from "../../protocol/node-types.ts"
import { formatValues } from "../../protocol/values.ts"
import { describeRequest, formatIds } from "../simulate/request-text.ts"
import type { ClientRequest, EventRecord } from "../simulate/simulation.ts"
import { formatLateMessages, isLate } from "./late-messages.ts"
import { describeLostItems, describeRelease, describeStuckItems } from "./queue-text.ts"
import { describeRecovery, describeStall } from "./recovery-text.ts"
import { listTextChanges } from "./status-text.ts"

/** Longer lists of messages, elections and responses are summarised. */
const listedMax = 3

export function buildNodeTimeline(records: readonly EventRecord[]): readonly NodeTimelineRow[] {
  const rowOf = (id: number): number =>
    Math.max(
      0,
      records.findIndex(({ event }) => event?.id === id),
    )
  return records.map((record, row) => {
    const { event, deliveries, statuses } = record
    const alike = groupBy(
      deliveries.map(({ message }) => message),
      ({ from, to, label, sentIn }) => `${from} ${to} ${sentIn} ${label}`,
    )
    const messages = [...alike.values()].map((all): DeliveredMessage => {
      const [{ from, to, label, sentIn }] = all
      return { from, to, label, sentIn: rowOf(sentIn), count: all.length }
    })
    if (event === undefined) return { event: "At the start", messages, nodes: statuses }
    const before = records[row - 1]?.statuses ?? []
    const late = formatLateMessages(event, deliveries, rowOf)
    const sentences = [
      describeAction(event, record, before, late),
      ...(late === "" || event.op === "deliver" || event.op === "flush" ? [] : [`Earlier messages arrive: ${late}`]),
      ...describeTraffic(event, record, row === records.length - 1),
      ...describeStuckItems(record),
      ...describeOutcomes(event, record, before),
    ]
    const text = sentences.map((sentence) => `${sentence}.`).join(" ")
    return { event: escapeControlCharacters(text), messages, nodes: statuses }
  })
}

function describeAction(event: NodeEvent, record: EventRecord, before: readonly NodeStatus[], late: string): string {
  const { op, node, peers, target, name, queue, count = 1, beforeSending } = event
  const { begun, winners, ticked, statuses } = record
  const group = [node, ...peers].filter((id) => id <= statuses.length)
  const unsent = beforeSending ? " before it sends its last messages," : ""
  switch (op) {
    case "elect":
    case "timeout": {
      const win = winners.find((one) => one.node === node)
      if (win) return `Node ${node} times out and wins epoch ${win.epoch}`
      if (before[node - 1]?.role === "leader") return `Time passes at leader ${node}`
      return ticked.size > 1
        ? `Node ${node} times out, and time passes at ${formatIds(ticked)}`
        : `Node ${node} times out`
    }
    case "wait":
      return `Time passes at ${formatIds(group)} for ${formatCount(count, "tick")}`
    case "write":
    case "read":
      return `Node ${node} gets ${op}${begun.length > 1 ? "s" : ""} ${formatIds(begun.map(({ id }) => id))}`
    case "deliver":
      return `Node ${node} receives ${late || "no earlier message"}`
    case "flush":
      return late === "" ? "No delayed message arrives" : `Delayed messages arrive: ${late}`
    case "disconnect":
      return `Node ${node} reconnects to ${formatIds(peers)}, which loses their messages`
    case "crash":
      return `Node ${node} crashes${unsent} and restarts${describeLostItems(node, record)}`
    case "powerLoss":
      return `Node ${node} loses power${unsent} and restarts${describeLostItems(node, record)}`
    case "snapshot":
      return group.length > 1 ? `Nodes ${formatIds(group)} take snapshots` : `Node ${node} takes a snapshot`
    case "transferLeadership":
    case "addLearner":
    case "addVoter":
    case "changeVoters":
    case "removeVoter":
      if (event.catchUp) return `Node ${target} gets time to catch up, and node ${node} is asked to add it as a voter`
      return `Node ${node} is asked to ${describeRequest(event)}`
    case "customStep":
      return `Node ${node} takes the step ${name}${target === undefined ? "" : ` for node ${target}`}`
    case "hold":
      return `Node ${node}'s ${queue} queue stalls`
    case "release":
      return describeRelease(event, record)
    case "recover":
      return describeRecovery(event, record, before.length)
  }
}

/** A run ends at its violation, so the last event names its last message. */
function describeTraffic(event: NodeEvent, record: EventRecord, isLast: boolean): readonly string[] {
  const { op, hops } = event
  if (record.stall) return [describeStall(record)]
  const messages = record.deliveries.filter((one) => !isLate(event, one)).map(({ message }) => message)
  const names = messages.map(({ label, from, to }) => `${label} ${from}→${to}`)
  if (names.length === 0) return []
  if (op === "recover") return [`The last messages: ${names.slice(-listedMax).join(", ")}`]
  if (names.length < listedMax) return [`Delivered: ${names.join(", ")}`]
  const ends = formatIds(messages.flatMap(({ from, to }) => [from, to]))
  return [`Nodes ${ends} exchange messages${hops === undefined && !isLast ? "" : `, up to ${names.at(-1)}`}`]
}

function describeOutcomes(
  { op, node }: NodeEvent,
  { winners, finished, statuses }: EventRecord,
  before: readonly NodeStatus[],
): readonly string[] {
  const others = winners.filter((one) => one.node !== node || (op !== "elect" && op !== "timeout"))
  const describeMembers = (field: "voters" | "learners", otherwise: string): readonly string[] => {
    const format = (status: NodeStatus | undefined): string => formatIds(status?.[field] ?? [])
    const changed = [...before.keys()].filter((at) => format(statuses[at]) !== format(before[at]))
    return [...groupBy(changed, (at) => format(statuses[at]))].map(
      ([ids, some]) =>
        `At node${some.length > 1 ? "s" : ""} ${formatIds(some.map((at) => at + 1))}, the ${field} are now ${ids || otherwise}`,
    )
  }
  return [
    ...summarise(
      others.map((one) => `Node ${one.node} wins epoch ${one.epoch}`),
      "elections",
    ),
    ...describeMembers("voters", "unknown"),
    ...describeMembers("learners", "none"),
    ...statuses.flatMap(({ recovering = false }, at) =>
      recovering === (before[at]?.recovering ?? false)
        ? []
        : [`Node ${at + 1} ${recovering ? "is recovering" : "has recovered"}`],
    ),
    ...summarise(finished.map(describeResponse), "responses"),
  ]
}

const summarise = (sentences: readonly string[], plural: string): readonly string[] =>
  sentences.length <= listedMax
    ? sentences
    : [...sentences.slice(0, 1), `${sentences.length - 1} more ${plural} follow`]

function describeResponse({ id, op, result }: ClientRequest): string {
  const name = `${op === "write" ? "Write" : "Read"} ${id}`
  if (typeof result === "object") return `${name} returns ${formatValues(result)}`
  return result === "unknown" ? `${name} has an unknown result` : `${name} is ${result}`
}

const valuesInCellMax = 4
const sentenceWidthMin = 50

function formatCell({ role, epoch, committed, recovering }: NodeStatus): string {
  const values = committed.length > valuesInCellMax ? `…${committed.slice(1 - valuesInCellMax)}` : committed
  return `${role.charAt(0).toUpperCase()}${epoch}${recovering ? "*" : ""} [${values}]`
}

export function formatNodeTimeline(timeline: readonly NodeTimelineRow[], width: number): readonly string[] {
  const heads = (timeline.at(-1)?.nodes ?? []).map((_, at) => `node ${at + 1}`)
  const [head = "", ...statuses] = alignColumns([heads, ...timeline.map(({ nodes }) => nodes.map(formatCell))])
  const sentenceWidth = Math.max(sentenceWidthMin, width - widest([head, ...statuses]))
  const events = timeline.map(({ event }, row) => {
    const number = `${row === timeline.length - 1 ? "✗" : " "} ${row || ""}`
    return wrapText(event, sentenceWidth).map((line, at) =>
      at === 0 ? [number, line, statuses[row] ?? ""] : ["", line],
    )
  })
  const [headLine = "", ...lines] = alignColumns([["", "", head], ...events.flat()])
  // The texts of the nodes run below the columns, so they do not widen the table.
  const indent = " ".repeat(`✗ ${timeline.length - 1}`.length + 4)
  const body = events.flatMap(({ length }, row) => [
    ...lines.splice(0, length),
    ...listTextChanges(timeline, row).map((line) => indent + line),
  ])
  const hasRecovering = timeline.some(({ nodes }) => nodes.some(({ recovering }) => recovering))
  return [
    headLine,
    ...body,
    "  L, C, F: leader, candidate, follower, with its epoch and [committed values]. Other messages are delayed or lost.",
    ...(hasRecovering ? ["  *: the node is recovering its state from its peers."] : []),
  ]
}
