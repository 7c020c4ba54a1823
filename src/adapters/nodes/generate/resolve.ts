// Turns a draw, which has roles such as "the former leader", into an event at the nodes that have those roles now.
//
// `locateDraw` chooses only the event's type and node. The generator also calls it on its own, to compare candidate
// draws. `resolveDraw` then adds the peers and the timing. Both depend only on the draw's seed and the state of the
// run, so they agree. A field that a script or a suspicion has set on the draw takes the place of the random choice.

import { hashName, mixHash } from "../../../engine/index.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import { isMemberOperation, toVoterChange } from "../../protocol/steps.ts"
import { findRequiredRole } from "../simulate/events.ts"
import { listMemberRequests, type MemberRequest } from "../simulate/members.ts"
import type { SentMessage } from "../simulate/moving-messages.ts"
import type { Simulation } from "../simulate/simulation.ts"
import { isSureMajority } from "../simulate/voters.ts"
import { eventTypes } from "./event-types.ts"
import type { Focus } from "./focus.ts"
import { hasAskedForVoters, pickBareMajority, pickCut, pickFinishes, pickSlowClock } from "./recoveries.ts"
import {
  findNewMajority,
  findNode,
  findPeers,
  listSlowMessages,
  newPicker,
  type Picker,
  pickExchange,
  pickOldMessages,
} from "./roles.ts"
import type { EventDraw } from "./scripts.ts"
import type { SeenSituations } from "./situations.ts"

/**
 * The choices for an event's `hops`. Undefined lets the messages run their course, and a number leaves a request or a
 * commit half done. For `elect`, the hops count from the win.
 */
const hopLimits = {
  elect: [0, 0, 0, 1, 3, undefined, undefined],
  members: [1, 1, 2, 2, 3, 4, undefined, undefined, undefined],
  other: [1, 1, 2, 3, undefined, undefined, undefined],
} as const

const pickHops = (op: NodeEvent["op"], pick: Picker): number | undefined =>
  pick(hopLimits[op === "elect" ? op : isMemberOperation(op) ? "members" : "other"])

/** One event in so many has jitter. */
const jitterOdds = 6

/** How many sets of old messages are tried for one with a new situation. */
const deliveryTries = 4

export interface DrawContext {
  readonly simulation: Simulation
  /** What this run has tried already, so that `deliver` can prefer old messages that make a new situation. */
  readonly seen: SeenSituations
  /**
   * Its `involved` lists the nodes of a recent event in the run's focus, or with a new feature in their status. Events
   * prefer those nodes, so that several faults hit the same ones.
   */
  readonly focus: Focus
  readonly runSeed: number
  /** Whether the messages of rare types are late in most events. */
  readonly delaysRareTypes: boolean
  /** The node that is down. It gets no step, and its peers cannot tell that from a crash. */
  readonly down: number | undefined
}

/** More held queues would stop most of a run. */
const heldQueuesMax = 2

/**
 * The type of the event and its node. The type can differ from the draw's, so that the draw is not wasted: an event
 * that needs a leader becomes `elect` if there is none, `release` becomes `hold` if no queue is held, and `hold`
 * becomes `release` if too many are.
 */
export function locateDraw(context: DrawContext, draw: EventDraw): Pick<NodeEvent, "op" | "node" | "name" | "queue"> {
  const { simulation, focus, down } = context
  const { nodes, queues, settings } = simulation
  // `resolveDraw` picks with `draw.seed`, so another seed keeps the picks here independent of those.
  const pick = newPicker(draw.seed + 1)
  if (draw.node !== undefined) {
    const queue = draw.op === "hold" ? pick(settings.queues ?? []) : draw.queue
    return { op: draw.op, node: draw.node, ...(queue !== undefined && { queue }) }
  }
  const held = queues.listHeld()
  if (draw.op === "release" || draw.op === "hold") {
    const one = draw.op === "release" || held.length >= heldQueuesMax ? pick(held) : undefined
    if (one !== undefined) return { op: "release", node: one.node, queue: one.name }
  }
  const required = findRequiredRole(simulation, draw)
  const lacksLeader = (draw.op === "write" || required === "leader") && simulation.listLeaders().length === 0
  const op = lacksLeader ? "elect" : draw.op === "release" ? "hold" : draw.op
  const isInvolved = focus.involved.length > 0 && pick([true, false])
  const role = draw.role ?? (isInvolved ? "involved" : pick(eventTypes[op].roles))
  const up = nodes.filter(({ id }) => id !== down)
  const fitting = up.filter(({ status }) => lacksLeader || required === "any" || status.role === required)
  const preferred = [
    findNode(simulation, role, pick, focus.involved),
    required === "leader" && simulation.listLeaders()[0]?.id,
  ]
  const node =
    preferred.find((id): id is number => fitting.some((one) => one.id === id)) ?? (pick(fitting) ?? pick(up)).id
  return {
    op,
    node,
    ...(op === "customStep" && { name: draw.name }),
    ...(op === "hold" && { queue: pick(settings.queues ?? []) }),
  }
}

/**
 * The complete event. A draw with `isCalm` is meant to succeed: it gets no random hop limit, a `wait` lasts a whole
 * election timeout, and a new voter gets time to catch up.
 */
export function resolveDraw(context: DrawContext, draw: EventDraw, id: number): NodeEvent {
  const { simulation, focus, runSeed, delaysRareTypes, down } = context
  const { seed } = draw
  const { electionTicks } = simulation.settings
  const pick = newPicker(seed)
  const located = locateDraw(context, draw)
  const { op, node } = located
  // The reach comes either from the picker of this draw, or from one that is the same for all events of this type in the
  // run. So half of those events have the same reach, and some runs replicate little for a long time.
  const reach = draw.reach ?? pick([pick, newPicker(mixHash(runSeed, hashName(op)))])(eventTypes[op].reaches)
  const targets = drawTargets(context, located, pick)
  const peers =
    draw.peers ??
    (reach === "newMajority"
      ? findNewMajority(simulation, node, toVoterChange({ op, ...targets }), pick)
      : findPeers(simulation, node, reach, pick, down))
  if (op === "recover") return resolveRecovery(context, { id, op, node, peers, idle: true }, { ...draw, reach }, pick)
  const isCrash = op === "crash" || op === "powerLoss"
  const hasTiming = !isCrash && op !== "snapshot" && op !== "disconnect" && op !== "hold"
  const messages = op === "deliver" ? chooseOldMessages(context, draw, node, pick) : undefined
  // Two kinds of draws need all their messages: those with exact `peers`, which come from a script or a suspicion, and a
  // calm wait, which lets a voter change settle.
  const mayBeSlow = hasTiming && draw.peers === undefined && !(draw.isCalm && op === "wait")
  // A slow event delivers only the common message types. Until the first commit, those are not known.
  const isSlow = delaysRareTypes && mayBeSlow && simulation.history.committed.length > 0
  // If the event reaches only one peer, that is an involved node where possible.
  const partner =
    reach === "one" && draw.peers === undefined
      ? pick(focus.involved.filter((one) => one !== node && one !== down))
      : undefined
  // The peers were chosen before the new nodes start. So an event that reaches all nodes gets the new ones as further peers.
  const added = reach === "all" ? (targets.add ?? (op === "addLearner" ? [targets.target ?? node] : [])) : []
  return {
    id,
    ...located,
    peers: [...new Set([...(partner === undefined ? peers : [partner]), ...added])].filter((one) => one !== node),
    hops: draw.hops ?? (hasTiming && !draw.isCalm ? pickHops(op, pick) : undefined),
    jitter: hasTiming && seed % jitterOdds === 0 ? seed : undefined,
    only: isSlow ? simulation.network.listCommonTypes() : undefined,
    ...targets,
    count: draw.count ?? (op === "wait" && draw.isCalm ? electionTicks : drawCount(op, electionTicks, pick)),
    messages: messages?.map((one) => simulation.network.nameOf(one)),
    beforeSending: isCrash ? pick([true, undefined]) : undefined,
    catchUp: op === "addVoter" ? draw.isCalm || pick([true, true, true, false]) : undefined,
    expiresLeases: op === "elect" || undefined,
  }
}

/**
 * Chooses the group of a recovery, the links that stay cut, and the requests to finish. A run skips a partial recovery
 * whose group is no sure majority. After a voter change the drawn group seldom is one, so a bare majority usually
 * replaces it.
 */
function resolveRecovery(
  { simulation, down }: DrawContext,
  drawn: NodeEvent,
  { reach, cutsLinks }: EventDraw,
  pick: Picker,
): NodeEvent {
  const own = [drawn.node, ...drawn.peers]
  const staysAsDrawn =
    reach === "all" || !hasAskedForVoters(simulation) || (isSureMajority(simulation, own) && pick([true, false]))
  const group = staysAsDrawn ? own : pickBareMajority(simulation, pick, down)
  const [node = drawn.node, ...peers] = group
  const partition =
    down === undefined && (cutsLinks ?? pick([true, false, false, false])) ? pickCut(simulation, group, pick) : {}
  return {
    ...drawn,
    node,
    peers,
    ...partition,
    ...(pick([true, false]) && pickFinishes(simulation, false, pick)),
    slowClock: "cut" in partition ? undefined : pickSlowClock(simulation, group, pick),
  }
}

/**
 * The earlier messages that a `deliver` event brings to `node`. A script sets the role `awaiting` for the node with the
 * most slow messages, which then all arrive. It sets `repeats` to deliver what the node was sent in the latest earlier
 * event of the same type as the last one. Otherwise the messages are random.
 */
function chooseOldMessages(
  { simulation, seen }: DrawContext,
  draw: EventDraw,
  node: number,
  pick: Picker,
): readonly SentMessage[] {
  if (draw.messages !== undefined) return draw.messages
  if (draw.role === "awaiting") return listSlowMessages(simulation, node)
  if (draw.repeats) return pickExchange(simulation, node, (events) => events.at(-1))
  for (let tries = 1; ; tries += 1) {
    const messages = pickOldMessages(simulation, node, pick)
    if (seen.addDeliveries(node, messages) || tries === deliveryTries) return messages
  }
}

/** The other nodes that an event is about: the members to add or remove, the new leader, or a custom step's target. */
function drawTargets(
  { simulation, focus }: DrawContext,
  { op, node, name = "" }: Pick<NodeEvent, "op" | "node" | "name">,
  pick: Picker,
): Pick<NodeEvent, "target" | "add" | "remove"> {
  if (isMemberOperation(op)) {
    const { target, add, remove } = pickMemberRequest(listMemberRequests(simulation, op, node), pick) ?? {}
    return { target, add, remove }
  }
  if (op !== "transferLeadership" && !(op === "customStep" && simulation.settings.customSteps?.[name]?.hasTarget))
    return {}
  const all = simulation.nodes.map(({ id }) => id)
  const { voters = all } = simulation.node(node).status
  const others = (op === "customStep" ? all : voters).filter((id) => id !== node)
  const involved = others.filter((id) => focus.involved.includes(id))
  return { target: pick(pick([others, involved.length > 0 ? involved : others])) }
}

/**
 * The `count` of an event: the ticks of `wait`, the queue items that `release` lets through, the writes of `write`, or
 * the rounds of messages of `elect` and `timeout`.
 */
function drawCount(op: NodeEvent["op"], electionTicks: number, pick: Picker): number | undefined {
  if (op === "wait") return Math.ceil(electionTicks * pick([0.2, 0.5, 1]))
  if (op === "release") return pick([undefined, 1, 1, 2])
  return op === "write" || op === "elect" || op === "timeout" ? pick([undefined, undefined, 2, 4]) : undefined
}

/** A leader that removes itself takes paths of its own, so that is more likely than by chance. */
function pickMemberRequest(requests: readonly MemberRequest[], pick: Picker): MemberRequest | undefined {
  const ofLeader = requests.filter((request) => toVoterChange(request).remove.includes(request.node))
  return pick(pick([requests, requests, requests, ofLeader.length > 0 ? ofLeader : requests]))
}
