// Other endings for a run that stalls. A node that has forgotten a write often just blocks its leader, and the loss shows only
// where such nodes are a majority on their own.

import type { NodeEvent, NodeRun } from "../../protocol/node-types.ts"
import type { Simulation } from "../simulate/simulation.ts"
import { listBareMajorities } from "../simulate/voters.ts"

/** At how many of its last events with an acknowledgement the run is cut off. */
const acknowledgementsMax = 3

/**
 * First the run with its stalled recovery replaced by that of each bare majority, and of all nodes. Then the same
 * endings after the run is cut off at an acknowledgement and all nodes have crashed.
 */
export function* listLossProbes(simulation: Simulation, run: NodeRun): Iterable<NodeRun> {
  const { events } = run
  const { records, nodes, history } = simulation
  if (history.acknowledged.length === 0) return
  const nextId = Math.max(...events.map(({ id }) => id)) + 1
  const majorities = listBareMajorities(simulation)
  function* endEach(start: readonly NodeEvent[]): Iterable<NodeRun> {
    for (const [node = 1, ...peers] of [...majorities, nodes.map(({ id }) => id)])
      yield { ...run, events: [...start, { id: nextId, op: "recover", node, peers, idle: true }] }
  }

  yield* endEach(events.slice(0, -1))
  // All nodes fail right after the acknowledgement, because a later step might sync a write that was confirmed too early.
  // The fault is of a kind that the run has had.
  const op = (["powerLoss", "crash"] as const).find((fault) => events.some((event) => event.op === fault))
  if (op === undefined) return
  const faults = nodes.map(({ id }): NodeEvent => ({ id: nextId + id, op, node: id, peers: [] }))
  // `records[0]` is the start, so `records[length]` belongs to the last of the first `length` events.
  const lengths = [...events.keys()].filter((length) =>
    records[length]?.finished.some(({ result }) => result === "acknowledged"),
  )
  for (const length of lengths.slice(-acknowledgementsMax)) yield* endEach([...events.slice(0, length), ...faults])
}
