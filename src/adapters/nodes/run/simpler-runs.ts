// What the shrinker tries besides removing events: a smaller cluster, and events that are easier to read.

import { upTo } from "../../../model/up-to.ts"
import type { NodeEvent, NodeRun } from "../../protocol/node-types.ts"
import type { EventRecord } from "../simulate/simulation.ts"

/** Runs with one node less, or with one simpler event. `records` has what each event of the run has led to. */
export function* listSimplerRuns(run: NodeRun, records: readonly EventRecord[]): Iterable<NodeRun> {
  if (run.nodes > 3) for (const node of upTo(run.nodes)) yield withoutNode(run, node)
  for (const [at, event] of run.events.entries())
    for (const simpler of listSimplerEvents(event, records[at] as EventRecord))
      yield { ...run, events: run.events.with(at, simpler) }
}

function* listSimplerEvents(event: NodeEvent, { winners }: EventRecord): Iterable<NodeEvent> {
  const { id, op, node, peers, hops, jitter, messages = [], count: times = 1, beforeSending } = event
  const moveTo = (other: number): Pick<NodeEvent, "node" | "peers"> => ({
    node: other,
    peers: [node, ...peers].filter((one) => one !== other),
  })
  const winner = winners.at(-1)?.node
  // An event in which a node happened to win becomes an `elect` at that node, which still has that winner once other events
  // are removed.
  if (winner !== undefined && op !== "elect")
    for (const after of [undefined, 0]) yield { id, op: "elect", ...moveTo(winner), hops: after, expiresLeases: true }
  // A recovery may matter only for its write, so a plain write at each of its nodes is tried.
  if (op === "recover") for (const other of [node, ...peers]) yield { id, op: "write", ...moveTo(other) }
  if (op === "recover" && event.count !== undefined) yield { ...event, count: undefined }
  if (op === "recover") yield* listSimplerRecoveries(event)
  if (op === "changeVoters") yield* listSmallerChanges(event)
  if (op === "release" && event.count !== undefined) yield { ...event, count: undefined }
  if (op === "powerLoss") yield { ...event, op: "crash" }
  if (jitter !== undefined) yield { ...event, jitter: undefined }
  if (event.only) yield { ...event, only: undefined }
  if (beforeSending) yield { ...event, beforeSending: undefined }
  if (times > 1) yield { ...event, count: Math.floor((2 * times) / 3) }
  if (messages.length > 1) for (const at of messages.keys()) yield { ...event, messages: messages.toSpliced(at, 1) }
  if (op === "recover" || peers.length === 0) return
  if (hops !== undefined) yield { ...event, hops: undefined }
  if (peers.length > 1) yield { ...event, peers: [] }
  for (const at of peers.keys()) yield { ...event, peers: peers.toSpliced(at, 1) }
}

function* listSimplerRecoveries(event: NodeEvent): Iterable<NodeEvent> {
  const { cut = [], finishes = [] } = event
  if (event.slowClock !== undefined) yield { ...event, slowClock: undefined }
  if (event.reordersReads) yield { ...event, reordersReads: undefined }
  for (const at of finishes.keys())
    yield { ...event, finishes: finishes.length > 1 ? finishes.toSpliced(at, 1) : undefined }
  if (cut.length > 0) yield { ...event, cut: undefined }
  if (cut.length > 1) for (const at of cut.keys()) yield { ...event, cut: cut.toSpliced(at, 1) }
}

function* listSmallerChanges({ add = [], remove = [], ...event }: NodeEvent): Iterable<NodeEvent> {
  // `changeVoters` gives a new node no time to catch up. Without `catchUp: false`, a replay might add that time.
  for (const target of add) yield { ...event, op: "addVoter", target, catchUp: false }
  for (const target of remove) yield { ...event, op: "removeVoter", target }
  if (add.length > 1) for (const id of add) yield { ...event, add: [id], remove }
  if (remove.length > 1) for (const id of remove) yield { ...event, add, remove: [id] }
}

function withoutNode(run: NodeRun, removed: number): NodeRun {
  const rename = (id: number): number => (id > removed ? id - 1 : id)
  const renameAll = (ids: readonly number[]): number[] => ids.filter((id) => id !== removed).map(rename)
  const renameLinks = (cut: NonNullable<NodeEvent["cut"]>): NodeEvent["cut"] => {
    const left = cut.filter((link) => !link.includes(removed))
    return left.length === 0 ? undefined : left.map(([from, to]) => [rename(from), rename(to)])
  }
  const events = run.events
    .filter(({ op, node, target }) => op === "recover" || (node !== removed && target !== removed))
    .map((event) => ({
      ...event,
      node: rename(event.node),
      peers: renameAll(event.peers),
      add: event.add && renameAll(event.add),
      remove: event.remove && renameAll(event.remove),
      cut: event.cut && renameLinks(event.cut),
      target: event.target && rename(event.target),
      slowClock: event.slowClock === removed ? undefined : event.slowClock && rename(event.slowClock),
      messages: event.messages
        ?.filter(({ from }) => from !== removed)
        .map((name) => ({ ...name, from: rename(name.from) })),
    }))
  return { ...run, nodes: run.nodes - 1, events }
}
