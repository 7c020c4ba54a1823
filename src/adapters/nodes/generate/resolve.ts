// Turns a draw, which has roles such as "the former leader", into an event at the nodes that have those roles now.

import { hashName, mixHash } from "../../../engine/index.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import { isMemberOperation } from "../../protocol/steps.ts"
import { findRequiredRole } from "../simulate/events.ts"
import { listMemberRequests, type MemberRequest } from "../simulate/members.ts"
import type { SentMessage } from "../simulate/moving-messages.ts"
import type { Simulation } from "../simulate/simulation.ts"
import { isSureMajority, toVoterChange } from "../simulate/voters.ts"
import { eventTypes } from "./event-types.ts"
import type { Focus } from "./focus.ts"
import { hasAskedForVoters, pickBareMajority, pickCut, pickFinishes } from "./recoveries.ts"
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

/** Undefined lets the messages run their course. The others leave a request, a vote or a commit half done. */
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
  readonly seen: SeenSituations
  readonly focus: Focus
  readonly runSeed: number
  /** Whether the messages of rare types are late in most events. */
  readonly delaysRareTypes: boolean
  /** The node that is down. It gets no step, and its peers cannot tell that from a crash. */
  readonly down: number | undefined
}

/** More held queues would stop most of a run. */
const heldQueuesMax = 2

/** What happens, and where. */
export function locateDraw(context: DrawContext, draw: EventDraw): Pick<NodeEvent, "op" | "node" | "name" | "queue"> {
  const { simulation, focus, down } = context
  const { nodes, queues, settings } = simulation
  if (draw.node !== undefined) return { op: draw.op, node: draw.node }
  const pick = newPicker(draw.seed + 1)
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

export function resolveDraw(context: DrawContext, draw: EventDraw, id: number): NodeEvent {
  const { simulation, focus, runSeed, delaysRareTypes, down } = context
  const { seed } = draw
  const { electionTicks } = simulation.settings
  const pick = newPicker(seed)
  const located = locateDraw(context, draw)
  const { op, node } = located
  // Half of a run's events of one type have the same reach, so some runs replicate little for a long time.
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
  // Until the first commit, the common types are not known.
  const mayBeSlow = hasTiming && draw.peers === undefined && !(draw.isCalm && op === "wait")
  const isSlow = delaysRareTypes && mayBeSlow && simulation.history.committed.length > 0
  const partner =
    reach === "one" && draw.peers === undefined
      ? pick(focus.involved.filter((one) => one !== node && one !== down))
      : undefined
  // A new node hears of its addition as far as the others do.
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

/** Once the voters may have changed, a group that was drawn by its size is seldom a sure majority. */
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
  }
}

function chooseOldMessages(
  { simulation, seen }: DrawContext,
  draw: EventDraw,
  node: number,
  pick: Picker,
): readonly SentMessage[] {
  if (draw.role === "awaiting") return listSlowMessages(simulation, node)
  if (draw.repeats) return pickExchange(simulation, node, (events) => events.at(-1))
  for (let tries = 1; ; tries += 1) {
    const messages = pickOldMessages(simulation, node, pick)
    if (seen.addDeliveries(node, messages) || tries === deliveryTries) return messages
  }
}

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
