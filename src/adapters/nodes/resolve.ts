// Turns a draw, which has roles such as "the former leader", into an event at the nodes that have those roles now.

import { hashName, mixHash } from "../../engine/index.ts"
import { eventTypes } from "./event-types.ts"
import type { SentMessage } from "./network.ts"
import { findNode, findPeers, newPicker, type Picker, pickExchange, pickOldMessages } from "./roles.ts"
import type { EventDraw } from "./scripts.ts"
import type { Simulation } from "./simulation.ts"
import type { SeenSituations } from "./situations.ts"
import type { NodeEvent } from "./types.ts"

/** Undefined lets the messages run their course. The others leave a request, a vote or a commit half done. */
const hopLimits = {
  elect: [0, 0, 0, 1, 3, undefined, undefined],
  other: [1, 1, 2, 3, undefined, undefined, undefined],
} as const

/** One event in so many has jitter. */
const jitterOdds = 6

/** How many sets of old messages are tried for one with a new situation. */
const deliveryTries = 4

export interface DrawContext {
  readonly simulation: Simulation
  readonly seen: SeenSituations
  readonly runSeed: number
  /** The node that is down. It gets no step, and its peers cannot tell that from a crash. */
  readonly down: number | undefined
}

/** What happens, and where. */
export function locateDraw({ simulation, down }: DrawContext, draw: EventDraw): Pick<NodeEvent, "op" | "node"> {
  const pick = newPicker(draw.seed + 1)
  const op = draw.op === "write" && simulation.listLeaders().length === 0 ? "elect" : draw.op
  const node = findNode(simulation, draw.role ?? pick(eventTypes[op].roles), pick)
  const others = simulation.nodes.filter(({ id }) => id !== down)
  return { op, node: node !== undefined && node !== down ? node : pick(others).id }
}

export function resolveDraw(context: DrawContext, draw: EventDraw, id: number): NodeEvent {
  const { simulation, runSeed, down } = context
  const { seed } = draw
  const { electionTicks } = simulation.timing
  const pick = newPicker(seed)
  const { op, node } = locateDraw(context, draw)
  // Half of a run's events of one type have the same reach, so some runs replicate little for a long time.
  const reach = draw.reach ?? pick([pick, newPicker(mixHash(runSeed, hashName(op)))])(eventTypes[op].reaches)
  const isCrash = op === "crash" || op === "powerLoss"
  const hasTiming = !isCrash && op !== "snapshot" && op !== "disconnect" && op !== "recover"
  const messages = op === "deliver" ? chooseOldMessages(context, draw, node, pick) : undefined
  return {
    id,
    op,
    node,
    peers: findPeers(simulation, node, reach, pick, down),
    hops: hasTiming && !draw.isCalm ? pick(hopLimits[op === "elect" ? op : "other"]) : undefined,
    jitter: hasTiming && seed % jitterOdds === 0 ? seed : undefined,
    target: drawTarget(
      op,
      simulation.nodes.map((one) => one.id),
      pick,
    ),
    count: draw.count ?? (op === "wait" && draw.isCalm ? electionTicks : drawCount(op, electionTicks, pick)),
    messages: messages?.map((one) => simulation.network.nameOf(one)),
    beforeSending: isCrash ? pick([true, undefined]) : undefined,
    catchUp: op === "addVoter" ? draw.isCalm || pick([true, true, true, false]) : undefined,
    expiresLeases: op === "elect" || undefined,
    idle: op === "recover" || undefined,
  }
}

function chooseOldMessages(
  { simulation, seen }: DrawContext,
  draw: EventDraw,
  node: number,
  pick: Picker,
): readonly SentMessage[] {
  if (draw.repeats) return pickExchange(simulation, node, (events) => events.at(-1))
  for (let tries = 1; ; tries += 1) {
    const messages = pickOldMessages(simulation, node, pick)
    if (seen.addDeliveries(node, messages) || tries === deliveryTries) return messages
  }
}

function drawTarget(op: NodeEvent["op"], ids: readonly number[], pick: Picker): number | undefined {
  if (op === "addVoter") return ids.length + pick([0, 1, 1])
  return op === "removeVoter" || op === "transferLeadership" ? pick(ids) : undefined
}

function drawCount(op: NodeEvent["op"], electionTicks: number, pick: Picker): number | undefined {
  if (op === "wait") return Math.ceil(electionTicks * pick([0.2, 0.5, 1]))
  return op === "write" || op === "elect" || op === "timeout" ? pick([undefined, undefined, 2, 4]) : undefined
}
