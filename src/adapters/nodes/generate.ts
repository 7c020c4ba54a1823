// Random events. fast-check generates them with roles, such as "the former leader", and the run then says which node has that role.
// Each run has a mix of its own (swarm testing), because one bug needs many elections, and another many late messages.

import fc from "fast-check"
import { hashName, mixHash } from "../../engine/index.ts"
import { sampleValues } from "../sample.ts"
import { isOptionalOperation } from "./protocol.ts"
import { findNode, findPeers, type NodeRole, type Picker, pickOldMessages, type Reach } from "./roles.ts"
import type { Simulation } from "./simulation.ts"
import type { NodeEvent } from "./types.ts"

interface EventType {
  readonly weight: number
  /** Every run has it. */
  readonly isEssential?: true
  readonly roles: readonly NodeRole[]
  readonly reaches: readonly Reach[]
}

const anyReach = ["none", "one", "majority", "outsiders", "all"] as const
const atLeader = { roles: ["leader"], reaches: anyReach } as const
const crashing = { roles: ["active", "active", "leader", "any"], reaches: ["none"] } as const

const eventTypes: Readonly<Record<NodeEvent["op"], EventType>> = {
  elect: {
    weight: 10,
    isEssential: true,
    roles: ["outsider", "outsider", "formerLeader", "formerLeader", "any"],
    reaches: ["majority", "outsiders", "outsiders", "all"],
  },
  write: {
    weight: 10,
    isEssential: true,
    roles: ["leader", "leader", "leader", "leader", "staleLeader", "any"],
    reaches: ["none", "one", ...anyReach],
  },
  timeout: { weight: 5, roles: ["leader", "leader", "staleLeader", "candidate", "outsider", "any"], reaches: anyReach },
  deliver: {
    weight: 8,
    roles: ["leader", "leader", "staleLeader", "candidate", "active", "any"],
    reaches: ["none", "all"],
  },
  flush: { weight: 2, roles: ["leader", "active", "any"], reaches: ["one", "one", "majority", "all"] },
  disconnect: { weight: 8, roles: ["leader", "leader", "active", "any"], reaches: ["one", "all", "all"] },
  wait: { weight: 1, roles: ["leader", "any"], reaches: anyReach },
  read: { weight: 4, roles: ["leader", "staleLeader", "staleLeader", "any"], reaches: anyReach },
  crash: { weight: 3, ...crashing },
  powerLoss: { weight: 3, ...crashing },
  snapshot: { weight: 3, roles: ["leader", "leader", "any"], reaches: ["none"] },
  transferLeadership: { weight: 1, ...atLeader },
  addVoter: { weight: 2, ...atLeader },
  removeVoter: { weight: 2, ...atLeader },
  recover: { weight: 0.3, roles: ["any"], reaches: ["majority", "outsiders", "all"] },
}

/** What a run may multiply a weight by. */
const factors = { essential: [1, 1, 2, 2], other: [0, 0, 1, 3] } as const

/** Undefined lets the messages run their course. The others leave a request, a vote or a commit half done. */
const hopLimits = {
  elect: [0, 0, 0, 1, 3, undefined, undefined],
  other: [1, 1, 2, 3, undefined, undefined, undefined],
} as const

/** One event in so many has jitter. */
const jitterOdds = 6

/** An event before it meets a run. `seed` decides its details. */
interface EventDraw {
  readonly op: NodeEvent["op"]
  readonly seed: number
  readonly role?: NodeRole
  readonly reach?: Reach
  /** Its messages run their course, and a wait lasts a whole election timeout. */
  readonly isCalm?: true
}

/** Events that take the place of the next random ones. */
type FollowUps = readonly Partial<EventDraw>[]

/** A leader among the other nodes shows whether a commit came too early. */
const replaceLeader = (reach: Reach): FollowUps => [
  { op: "elect", role: "outsider", reach: "outsiders" },
  { op: "write", role: "leader", reach },
]

/** A node that has just confirmed a write must not forget it. */
const crashPeer = ({ has }: Simulation): FollowUps => [{ op: has("powerLoss") ? "powerLoss" : "crash", role: "peer" }]

/** A node that waits for responses may mistake old ones for them. */
const deliverOldMessages = ({ timing }: Simulation): FollowUps => [
  timing.orderedLinks ? { op: "flush", role: "same", reach: "one" } : { op: "deliver", role: "same", reach: "none" },
]

/** A leader with an unfinished write is replaced, returns, and writes in the same way. What is left of its first epoch may now fit again. */
const bringLeaderBack = (simulation: Simulation, write: EventDraw, pick: Picker): FollowUps => [
  ...replaceLeader(pick(["none", "all", "all"])),
  { op: "elect", role: "formerLeader", reach: pick(["majority", "all"]) },
  write,
  ...deliverOldMessages(simulation),
]

/** The leader is lost during a change of the voters. The others must go on, and its successor may begin another change. */
const interruptChange = (pick: Picker): FollowUps =>
  pick<FollowUps>([
    [{ op: "recover", role: "outsider", reach: "allButLeader" }],
    [
      { op: "elect", role: pick(["peer", "outsider"]), reach: "allButLeader" },
      { op: pick(["addVoter", "removeVoter"]), reach: pick(["one", "majority"]) },
      { op: "write", role: "leader", reach: "majority" },
      ...replaceLeader("majority"),
    ],
  ])

/** A change that has settled is in effect, so the next recovery may need a new voter, or do without a removed one. */
const settleChange = (pick: Picker): FollowUps => [
  { op: "wait", role: "leader", reach: "all", isCalm: true },
  { op: "wait", role: "leader", reach: "all", isCalm: true },
  pick<Partial<EventDraw>>([
    { op: "addVoter", reach: "all", isCalm: true },
    { op: "recover", role: "newest", reach: "majority" },
  ]),
]

/** Each run picks for each type of follow-up how many of four chances it takes. */
const followUpRates = [0, 1, 2, 4] as const

/** Each event is chosen once the one before it has run. Some are impossible. */
export function* generateEvents(simulation: Simulation, runSeed: number, count: number): Iterable<NodeEvent> {
  const seed = mixHash(runSeed, simulation.nodes.length)
  const pick = newPicker(seed)
  const rates = {
    request: pick(followUpRates),
    commit: pick(followUpRates) / 2,
    comeback: pick(followUpRates),
    change: pick(followUpRates),
  }
  const takes = (rate: number): boolean => pick([0, 1, 2, 3]) < rate
  let followUps: FollowUps = []
  for (const [at, random] of generateDraws(simulation, seed, count).entries()) {
    const [followUp, ...later] = followUps
    const draw = followUp ? { ...random, ...followUp } : random
    const event = resolveDraw(simulation, draw, at + 1, seed)
    const { committed } = simulation.history
    yield event
    const hasCommitted = simulation.history.committed !== committed
    const isMinority = 2 * (event.peers.length + 1) <= simulation.nodes.length
    followUps = later
    // A commit without a fresh majority is the likeliest to be wrong.
    if (hasCommitted && (isMinority || event.op === "deliver" || (!followUp && takes(rates.commit))))
      followUps = [...pick([[], crashPeer(simulation)]), ...replaceLeader("majority")]
    if (hasCommitted || later.length > 0) continue
    if (event.op.endsWith("Voter") && takes(rates.change))
      followUps = pick([interruptChange, interruptChange, settleChange])(pick)
    else if (event.op === "write" && isMinority && takes(rates.comeback))
      followUps = bringLeaderBack(simulation, draw, pick)
    else if (["write", "read", "timeout"].includes(event.op) && takes(rates.request))
      followUps = deliverOldMessages(simulation)
  }
}

function generateDraws({ has, timing }: Simulation, seed: number, count: number): readonly EventDraw[] {
  const impossible = timing.orderedLinks ? "deliver" : "disconnect"
  const ops = (Object.keys(eventTypes) as NodeEvent["op"][]).filter(
    (op) => op !== impossible && (has(op) || !isOptionalOperation(op)),
  )
  const mix = sampleValues(fc.nat(factors.other.length - 1), seed, ops.length)
  const weighted = ops.map((op, at) => {
    const { weight, isEssential } = eventTypes[op]
    const factor = factors[isEssential ? "essential" : "other"][mix[at] as number] as number
    return { weight: Math.round(10 * weight * factor), arbitrary: fc.integer().map((detail) => ({ op, seed: detail })) }
  })
  return sampleValues(fc.array(fc.oneof(...weighted), { minLength: count, maxLength: count }), seed + 1, 1).flat()
}

function newPicker(seed: number): Picker {
  let state = seed
  return (items) => {
    state = mixHash(state, 1)
    return items[(state >>> 0) % items.length] as (typeof items)[number]
  }
}

function resolveDraw(simulation: Simulation, draw: EventDraw, id: number, runSeed: number): NodeEvent {
  const { seed } = draw
  const { electionTicks } = simulation.timing
  const pick = newPicker(seed)
  const ids = simulation.nodes.map((one) => one.id)
  const op = draw.op === "write" && simulation.listLeaders().length === 0 ? "elect" : draw.op
  const { roles, reaches } = eventTypes[op]
  const node = findNode(simulation, draw.role ?? pick(roles), pick) ?? pick(ids)
  // Half of a run's events of one type have the same reach, so some runs replicate little for a long time.
  const reach = draw.reach ?? pick([pick, newPicker(mixHash(runSeed, hashName(op)))])(reaches)
  const isCrash = op === "crash" || op === "powerLoss"
  const hasTiming = !isCrash && op !== "snapshot" && op !== "disconnect" && op !== "recover"
  return {
    id,
    op,
    node,
    peers: findPeers(simulation, node, reach, pick),
    hops: hasTiming && !draw.isCalm ? pick(hopLimits[op === "elect" ? op : "other"]) : undefined,
    jitter: hasTiming && seed % jitterOdds === 0 ? seed : undefined,
    target: drawTarget(op, ids, pick),
    count: op === "wait" && draw.isCalm ? electionTicks : drawCount(op, electionTicks, pick),
    messages:
      op === "deliver"
        ? pickOldMessages(simulation, node, pick).map((one) => simulation.network.nameOf(one))
        : undefined,
    beforeSending: isCrash ? pick([true, undefined]) : undefined,
    catchUp: op === "addVoter" ? draw.isCalm || pick([true, true, true, false]) : undefined,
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
